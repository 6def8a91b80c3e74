<%-- The page of a history that was checked for a level. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.LevelVerdict
@param HtmlFile file
@param LevelReport report
!{LevelVerdict verdict = report.verdict(); String word = verdict.status().word();}
@template.layout(file = file, title = word + ": " + text(report.source(), 300), verdict = word, content = @`
<header class="verdict">
@template.verdict(report.source(), verdict.required().toString(), verdict.status(), verdict.reason())
</header>
<main>
@template.levels(verdict, verdict.witnesses(), report.faults())
</main>
`)
