<%-- The page of a hunt, a night or a regression test. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import static dev.labrys.harness.report.SummaryPage.shown
@param HtmlFile file
@param SummaryPage page
!{Summary summary = page.summary(); String verdict = page.isRunning() ? "running" : summary.status().word();}
@template.layout(file = file, title = shown(summary.title() + ": " + verdict), verdict = summary.status().word(), bodyClass = "run results", reloads = page.isRunning(), content = @`
<header class="verdict">
<p class="origin"><span class="brand">Labrys</span><span>${shown(summary.title())}</span><a href="${page.href(page.index())}">All tests</a></p>
<h1>${verdict}</h1>
<p class="reason">${sentence(summary.headline(), 1000)}</p>
@if(!page.isRunning())
@template.sentences("problems", shown(summary.problems()))
@endif
@for(var attachment : page.attachments().entrySet())
<p><a href="${page.href(attachment.getValue())}">${shown(attachment.getKey())}</a></p>
@endfor
</header>
<main>
@if(!summary.matrix().isEmpty() && !(summary.findings().isEmpty() && summary.changes().isEmpty()))
<section id="changes" class="card">
<h2>What changed</h2>
@for(int i = 0; i < summary.findings().size(); i++)
<p>@template.novelty(summary.findings().get(i).novelty()) <a href="#story${i}-finding">${shown(summary.findings().get(i).heading())}</a></p>
@endfor
@template.sentences("changes", shown(summary.changes()))
</section>
@endif
@for(Summary.Table table : summary.matrix())
@template.summaryTable(page, table)
@endfor
@if(!summary.findings().isEmpty())
<section id="findings" class="card">
<h2>Findings</h2>
@for(int i = 0; i < summary.findings().size(); i++)
@template.finding(page, "story" + i, summary.findings().get(i))
@endfor
</section>
@endif
@for(Summary.Table table : summary.tables())
@template.summaryTable(page, table)
@endfor
@if(!summary.notes().isEmpty())
<section id="notes" class="card">
<h2>Limits of this result</h2>
@template.sentences("limits", shown(summary.notes()))
</section>
@endif
</main>
`)
