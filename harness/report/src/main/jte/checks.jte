<%-- The table of a run's checks. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.result.CheckResult
@import java.util.List
@param List<CheckResult> results
@if(results.isEmpty())
<p class="hint">No checkers were run.</p>
@else
<div class="scroll"><table id="checktable">
<thead><tr><th scope="col">Checker</th><th scope="col">Verdict</th><th scope="col">Reason</th>
<th scope="col" class="number">Cost</th><th scope="col" class="number">Time</th></tr></thead>
<tbody>
@for(CheckResult result : first(1000, results))
<tr><th scope="row">${text(result.checker(), 300)}</th><td><span class="pill ${result.label()}">${result.label()}</span></td>
<td>${sentence(RunPage.reason(result), 2000)}</td><td class="number">${RunPage.cost(result)}</td>
<td class="number">${result.nanos() == 0 ? "–" : time(result.nanos())}</td></tr>
@endfor
</tbody></table></div>
@endif
