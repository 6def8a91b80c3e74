<%-- The table of a run's faults. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import java.util.List
@import java.util.Locale
@import java.util.Optional
@param RunReport report
@if(report.faults().isEmpty())
<p class="hint">No faults were injected.</p>
@else
!{List<RunReport.Fault> shown = first(1000, report.faults());}
<div class="scroll"><table id="faulttable">
<thead><tr><th scope="col">Fault</th><th scope="col" class="number">Started</th><th scope="col" class="number">Active</th>
<th scope="col" class="number">Healing</th><th scope="col" class="number">Healed</th>
<th scope="col" class="number">Recovery</th><th scope="col">Status</th></tr></thead>
<tbody>
@for(int index = 0; index < shown.size(); index++)
!{RunReport.Fault fault = shown.get(index); Optional<RunReport.Recovery> recovery = report.availability().recoveryFrom(index);}
<tr data-fault="${index}"><th scope="row"><code>${text(fault.text(), 300)}</code></th>
@for(long nanos : List.of(fault.startNanos(), fault.activeNanos(), fault.healingNanos(), fault.healedNanos()))
<td class="number" data-sort="${nanos}">${nanos == RunReport.NEVER ? "–" : Seconds.format(nanos, 3)}</td>
@endfor
<td class="number" data-sort="${recovery.map(each -> Long.toString(each.nanos())).orElse("")}">${recovery.map(RunPage::describe).orElse("")}</td>
!{boolean wasApplied = fault.outcome() == RunReport.FaultOutcome.HEALED || fault.outcome() == RunReport.FaultOutcome.LASTED;}
<td><span class="${wasApplied ? "outcome" : "outcome trouble"}">${fault.outcome().name().toLowerCase(Locale.ROOT)}</span>${fault.reason().isEmpty() ? "" : ": " + text(fault.reason(), 300)}</td></tr>
@endfor
</tbody></table></div>
@if(shown.size() < report.faults().size())
<p class="hint">${count(report.faults().size() - shown.size(), "more fault")} not shown.</p>
@endif
@endif
