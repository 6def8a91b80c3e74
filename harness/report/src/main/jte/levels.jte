<%-- Some witnesses, and the result for each level. --%>
@import dev.labrys.checker.isolation.LevelFinding
@import dev.labrys.checker.LevelVerdict
@import dev.labrys.checker.isolation.Witness
@import dev.labrys.history.FaultInterval
@import java.util.List
@param LevelVerdict verdict
@param List<Witness> witnesses
@param List<FaultInterval> faults
@for(Witness witness : witnesses)
@template.witness(witness, new WitnessFigure(witness, verdict.omissions(), faults))
@endfor
<section class="card">
<h2>Levels</h2>
<div class="scroll" tabindex="0" role="group" aria-label="Levels"><table>
<thead><tr><th scope="col">Level</th><th scope="col">Result</th><th scope="col">Rule</th></tr></thead>
<tbody>
@for(var each : verdict.findings().entrySet())
!{boolean isRequired = each.getKey() == verdict.required();}
<tr class="${isRequired && each.getValue() instanceof LevelFinding.Violated ? "culprit" : ""}">
<th scope="row">${each.getKey().toString()}@if(isRequired) <strong>(required)</strong>@endif</th>
<td>${LevelReport.describe(each.getValue())}</td><td>${each.getKey().rule()}</td>
</tr>
@endfor
</tbody></table></div>
</section>
