<%-- The page of a checked history. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.Verdict
@import dev.labrys.checker.result.CheckedHistory
@import java.util.Map
@param HtmlFile file
@param CheckedHistory checked
@param Excerpt excerpt
!{Verdict.Effort effort = checked.verdict().effort(); String word = checked.status().word();}
@template.layout(file = file, title = word + ": " + text(checked.source(), 200), verdict = word, content = @`
<a class="skip" href="#timeline">Skip to the timeline</a>
<header class="verdict">
@template.verdict(checked.source(), checked.checker(), checked.status(), VerdictPage.reason(checked.verdict()).orElse("The history is linearizable."))
@if(checked.verdict() instanceof Verdict.Undecided undecided)
<p class="next">Progress: ${VerdictText.describeProgress(undecided)}. Next: ${VerdictText.ADVICE}.</p>
@endif
<dl class="facts">
@if(checked.verdict() instanceof Verdict.Invalid invalid && !invalid.counterexample().key().isNil())
<div><dt>Key</dt><dd><code>${text(invalid.counterexample().key().toString(), 200)}</code></dd></div>
@endif
@if(!VerdictPage.procedures(checked.verdict()).isEmpty())
@template.fact("Decided by", String.join(", ", VerdictPage.procedures(checked.verdict())))
@endif
@template.fact("Operations", number(effort.operations()))
@template.fact("Independent parts", number(effort.partitions()))
@template.fact("Configurations", number(effort.configurations()))
@template.fact("Check time", time(effort.nanos()))
</dl>
@if(!excerpt.isComplete())
<p class="next">The history is too long for one page: showing ${number(excerpt.operations().size())} of ${number(excerpt.total())} operations ${checked.verdict() instanceof Verdict.Invalid ? "around the culprit, including all that the explanation refers to" : "from the start"}.</p>
@endif
</header>
<main>
<noscript><p class="card">The timeline needs JavaScript. The results on this page are shown without it.</p></noscript>
<p id="failure" class="card" role="alert" hidden></p>
@template.stage(title = @`<h2 id="stagetitle" class="unseen">Timeline</h2>`)
@template.counterexample(checked, excerpt)
<section id="steps" class="card" aria-labelledby="stepstitle" hidden>
<h2 id="stepstitle">Order</h2>
<ol id="steplist" class="steplist"></ol>
</section>
</main>
@template.data("data", HtmlFile.data(json -> TimelineDataWriter.write(json, checked, excerpt, Map.of())))
`)
