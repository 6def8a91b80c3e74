<%-- The timeline of a run's operations, and their order. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.result.CheckedHistory
@param RunPage page
@if(page.timeline().isPresent())
!{CheckedHistory checked = page.timeline().get(); Excerpt excerpt = Excerpt.of(checked, RunPage.MAX_OPERATIONS);}
@template.stage(title = @`
<h2 id="stagetitle">${RunPage.timelineTitle(checked.verdict())}</h2>
<p class="hint">${sentence(checked.checker() + VerdictPage.reason(checked.verdict()).map(reason -> ": " + reason).orElse(""), 4000)}
@if(!excerpt.isComplete())Showing ${number(excerpt.operations().size())} of ${number(excerpt.total())} operations.@endif</p>
`)
@template.counterexample(checked, excerpt)
@template.data("data", HtmlFile.data(json -> TimelineDataWriter.write(json, checked, excerpt, page.faultLabels())))
@endif
<details id="steps" class="card fold" hidden>
<summary id="stepstitle">Order</summary>
<ol id="steplist" class="steplist"></ol>
</details>
