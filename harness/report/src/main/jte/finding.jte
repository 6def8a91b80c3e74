<%-- A finding with its story, its runs and the commands for it. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import static dev.labrys.harness.report.SummaryPage.shown
@param SummaryPage page
@param String id
@param Summary.Item finding
!{Story story = finding.story();}
<details class="finding" open="${finding.novelty().fails() && finding.novelty() != Summary.Novelty.AGAIN}">
<summary><h3>@template.novelty(finding.novelty()) ${shown(finding.heading())}</h3></summary>
<div id="${id}-finding">
<p><b>${sentence(story.violation().headline(), 300)}</b>@if(story.isWithoutFaults()) ${StoryText.NO_FAULT}@endif</p>
<p>${sentence(story.violation().describeBelowHeadline(), 1000)}</p>
@for(String hint : story.hints())
<p><b>Hint:</b> ${shown(hint)}</p>
@endfor
@if(!story.steps().isEmpty())
<p class="rule"><b>Rule:</b> ${shown(story.rule())}</p>
@template.story(id, story)
@endif
@for(String detail : finding.details())
<p>${shown(detail)}</p>
@endfor
<p>
@for(int i = 0; i < finding.directories().size(); i++)
${i == 0 ? "" : "· "}<a href="${page.href(finding.directories().get(i).resolve("report.html"))}">${i == 0 ? "Run report" : "Shrunk run"}</a>
@endfor
</p>
@for(Summary.Suggestion step : finding.steps())
<p>To ${shown(step.purpose())} it: <code>${shown(step.command())}</code></p>
@endfor
</div></details>
