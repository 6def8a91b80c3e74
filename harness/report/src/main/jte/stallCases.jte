<%-- Some runs of the sleep stall, each with a chart of its nodes' indexes. --%>
@import static dev.labrys.harness.report.StallPage.ROW
@import static dev.labrys.harness.report.StallPage.WIDTH
@import java.util.List
@param String title
@param List<StallPage.Case> cases
<section class="card"><h2>${title}</h2><div class="cases">
@for(StallPage.Case each : cases)
<article><h3>${each.title()}@if(each.isStalled()) <span class="pill invalid">stalled</span>@endif</h3>
@if(each.chart().isPresent())
!{StallPage.Chart chart = each.chart().get(); int bottom = ROW * chart.nodes().size();}
!{long left = chart.x(chart.stall().fromNanos()); long right = chart.x(chart.stall().toNanos());}
<svg role="img" aria-label="Log indexes over time" viewBox="0 0 ${WIDTH} ${bottom + 22}">
@for(StallPage.Row node : chart.nodes())
<g class="${chart.isStuck(node) ? "stuck" : ""}" transform="translate(0 ${ROW * chart.nodes().indexOf(node)})">
<path d="M0 ${ROW}H${WIDTH}"/>
@if(node.name().equals(chart.stalledNode()))
<rect class="stall" x="${left}" y="4" width="${right - left}" height="${ROW - 4}"/>
@endif
<path class="commit" d="${chart.path(node.committed())}"/>
<path class="last" d="${chart.path(node.last())}"/>
@for(RunReport.Point election : node.elections())
<path class="event" d="M${chart.x(election.nanos())} 6V${ROW}"/>
@endfor
@if(!node.elections().isEmpty())
<text x="${chart.x(node.elections().getLast().nanos()) + 4}" y="16" text-anchor="start">elected in term ${node.elections().getLast().value()}</text>
@endif
<text x="0" y="${ROW / 2 + 8}" text-anchor="start">${node.name()}</text>
<text x="${WIDTH}" y="16" text-anchor="end">${node.describeIndexes()}</text>
</g>
@endfor
<text x="${left}" y="${bottom + 16}" text-anchor="middle">0 s</text>
<text x="${right}" y="${bottom + 16}" text-anchor="start">${Seconds.format(chart.stall().nanos(), 1)}</text>
<text x="${WIDTH}" y="${bottom + 16}" text-anchor="end">${Seconds.format(chart.time().toNanos() - chart.stall().fromNanos(), 1)}: the clients return</text>
</svg>
@endif
<p>${each.outcome()} <a href="${each.report()}">Report of this run</a></p></article>
@endfor
</div></section>
