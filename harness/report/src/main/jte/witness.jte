<%-- The drawing of a witness, and the sentences that explain it. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.isolation.Witness
@import dev.labrys.history.Operation
@param Witness witness
@param WitnessFigure figure
<section class="card witness">
<h2>${witness.name()}: ${witness.description()}</h2>
<p class="hint">This violates ${witness.level().toString()}, and every level that implies it.</p>
@for(Witness.Case each : WitnessFigure.limit(witness.cases()))
!{WitnessFigure.Drawing drawing = figure.draw(each);}
@if(each.condition().isPresent())
<h3>${each.condition().get()}</h3>
@endif
<div class="scroll" tabindex="0" role="group" aria-label="Drawing">
<svg viewBox="0 0 ${WitnessFigure.WIDTH} ${drawing.height()}" role="img" aria-label="The operations, and the edges that are listed below">
@for(WitnessFigure.Bar bar : drawing.bars())
<text class="name" x="${WitnessFigure.ARROWS_END + 8}" y="${bar.y() + 5}">${bar.name()}</text>
<g><title>${bar.tooltip()}</title>
<rect class="${bar.kind()}" x="${bar.fromX()}" y="${bar.y() + 4}" width="${Math.max(4, bar.toX() - bar.fromX())}" height="14" rx="4"/>
<text x="${WitnessFigure.BARS_START}" y="${bar.y() - 3}">${bar.label()}</text></g>
@endfor
@for(WitnessFigure.Arrow arrow : drawing.arrows())
!{int end = WitnessFigure.ARROWS_END; int turn = end - arrow.reach() * 4 / 3;}
<path class="edge" d="M${end} ${arrow.fromY()} C${turn} ${arrow.fromY()} ${turn} ${arrow.toY()} ${end - 8} ${arrow.toY()}"/>
<path class="head" d="M${end} ${arrow.toY()} l-9 -5 v10 z"/>
<text class="number" x="${end - arrow.reach()}" y="${(arrow.fromY() + arrow.toY()) / 2 + 4}">${arrow.label()}</text>
@endfor
</svg></div>
<ol>
@for(Witness.Edge edge : WitnessFigure.limit(each.edges()))
<li>${sentence(edge.reason(), 300)}</li>
@endfor
</ol>
@endfor
<p>${WitnessFigure.conclusion(witness)}</p>
@for(Operation reader : WitnessFigure.limit(witness.evidence()))
<p class="hint">${Witness.label(reader.index())} (${figure.describe(reader)})</p>
@endfor
</section>
