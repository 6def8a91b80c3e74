<%-- The table of the minimal counterexample, if there is one. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.Verdict
@import dev.labrys.checker.result.CheckedHistory
@import dev.labrys.history.Operation
@param CheckedHistory checked
@param Excerpt excerpt
@if(checked.verdict() instanceof Verdict.Invalid invalid)
!{Verdict.Counterexample example = invalid.counterexample();}
<section class="card" aria-labelledby="contradiction">
<h2 id="contradiction">Counterexample with ${count(example.minimal().size(), "operation")}</h2>
@if(example.attempts().isEmpty())
<p class="hint">The operations involved; the rest of the history is omitted.</p>
@else
<p class="hint">${example.minimal().size() == 1 ? "This operation is impossible" : "These operations conflict"}, regardless of the rest of the history.</p>
@endif
<div class="scroll" tabindex="0" role="region" aria-label="Counterexample operations">
<table id="minimal">
<thead><tr><th scope="col">Operation</th><th scope="col">Process</th><th scope="col">Request</th><th scope="col">Response</th>
<th scope="col" class="number">Invoked</th><th scope="col" class="number">Returned</th><th scope="col">Role</th></tr></thead>
<tbody>
@for(Verdict.Contribution part : example.minimal())
!{Operation operation = part.operation(); boolean isCulprit = operation.index() == example.culprit().index();}
<tr class="${isCulprit ? "culprit" : ""}" data-place="${excerpt.indexOf(operation)}">
<th scope="row">${operation.index()}</th><td>${operation.process()}</td>
<td><code>${request(operation, 200)}</code></td><td><code>${response(operation, 200)}</code></td>
<td class="number">${operation.isTimed() ? timestamp(operation.callTime()) : "no time recorded"}</td>
<td class="number">${operation.isTimed() ? timestamp(operation.returnTime()) : "no time recorded"}</td>
<td>@if(isCulprit)<strong>culprit: its response proves the violation</strong><%--
--%>@elseif(!operation.mayHaveHappened())had no effect<%--
--%>@elseif(part.required())took effect before it returned<%--
--%>@else<%-- --%>cannot resolve the conflict, whenever it took effect@endif<%--
--%>${part.evidence().isEmpty() ? "" : "; " + text(part.evidence(), 200)}</td>
</tr>
@endfor
</tbody>
</table>
</div>
</section>
@endif
