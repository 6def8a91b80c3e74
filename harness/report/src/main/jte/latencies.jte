<%-- The table of a run's latencies. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import java.util.List
@param List<Latencies.FunctionStats> functions
@if(functions.isEmpty())
<p class="hint">No operations were recorded.</p>
@else
<div class="scroll"><table id="latencytable">
<thead><tr><th scope="col">Function</th>
@for(String title : List.of("ok", "failed", "unknown", "p50", "p90", "p99", "p99.9", "max"))
<th scope="col" class="number">${title}</th>
@endfor
</tr></thead>
<tbody>
@for(Latencies.FunctionStats each : first(1000, functions))
<tr><th scope="row"><code>${text(each.function(), 300)}</code></th>
@for(int amount : List.of(each.ok(), each.failed(), each.unknown()))
<td class="number">${number(amount)}</td>
@endfor
@for(long nanos : List.of(each.p50Nanos(), each.p90Nanos(), each.p99Nanos(), each.p999Nanos(), each.maxNanos()))
<td class="number">${each.ok() == 0 ? "–" : time(nanos)}</td>
@endfor
</tr>
@endfor
</tbody></table></div>
@endif
