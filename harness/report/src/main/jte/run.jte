<%-- The page of a run. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.result.CheckResult
@import dev.labrys.history.FaultInterval
@import java.util.Optional
@param HtmlFile file
@param RunPage page
!{RunReport report = page.report(); RunReport.Header run = report.run(); String word = report.conclusion().status().word();}
!{RunReport.Availability availability = report.availability(); Optional<Story> story = report.stories().stream().findFirst();}
@template.layout(file = file, title = word + ": " + text(run.name(), 200), verdict = word, bodyClass = "run", content = @`
<a class="skip" href="#board">Skip to the charts</a>
<header class="verdict">
@template.verdict(run.name(), page.started(), report.conclusion().status(), page.headline())
@if(page.violation().isPresent())
<p class="proof">${sentence(page.violation().get().describeBelowHeadline(), 4000)}@if(story.isPresent() && story.get().isWithoutFaults()) <b>${StoryText.NO_FAULT}</b>@endif</p>
@endif
@if(story.isPresent())
@if(!page.evidence().isEmpty())
<pre class="evidence">${page.evidence()}</pre>
@endif
<p class="rule"><b>Rule:</b> ${text(story.get().rule(), 300)}</p>
@endif
@template.sentences("reasons", RunPage.sentences(report.conclusion().reasons().stream().skip(1).toList(), "reason"))
<dl class="facts">
@template.fact("System", page.system())
@template.fact("Cluster", count(run.nodes(), "node") + ", " + run.deployment())
@template.fact("Workload", run.workload())
@template.fact("Faults", run.faults().isEmpty() ? "none" : run.faults())
@template.fact("Seed", run.seed())
@template.fact("Duration", time(run.durationNanos()))
@template.fact("Operations", page.operations())
</dl>
</header>
<main>
<noscript><p class="card">Charts, timeline and logs need JavaScript. The results on this page are shown without it.</p></noscript>
<p id="failure" class="card" role="alert" hidden></p>
@if(story.isPresent())
@if(!story.get().steps().isEmpty())
<section class="card" aria-label="Events leading to the violation">
@template.story("story", story.get())
</section>
@endif
<section class="card columns" aria-label="Commands">
<div>
@template.command(true, "shrink", "Shrink the run", run.shrink())
</div>
<div>
@template.command(true, "replay", "Replay the run", run.replay())
@template.command(true, "refault", "Replay the same faults", run.replayFaults())
</div>
</section>
@endif
@for(CheckResult.Leveled leveled : page.levels(true))
@template.levels(leveled.verdict(), leveled.verdict().witness().stream().toList(), FaultInterval.of(report.history()))
@endfor
@if(page.leadsWithOperations())
@template.operations(page)
@endif
<section id="charts" class="card" aria-labelledby="chartstitle">
<div class="heading">
<h2 id="chartstitle">Overview</h2>
<div id="boardcontrols" class="controls" hidden>
<label id="functions">Function <select id="function"></select></label>
<div class="segments" role="group" aria-label="Outcomes shown">
<button type="button" id="show-ok" aria-pressed="true"><span class="dot ok"></span>ok</button>
<button type="button" id="show-unknown" aria-pressed="true"><span class="dot unknown"></span>unknown</button>
<button type="button" id="show-failed" aria-pressed="true"><span class="dot failed"></span>failed</button>
</div>
<output id="span"></output>
<button type="button" id="whole" disabled>Whole run</button>
</div>
</div>
<dl class="facts">
@template.fact("Longest outage", page.longestOutage())
@if(availability.slowestRecovery().isPresent())
!{RunReport.Recovery slowest = availability.slowestRecovery().get();}
<div><dt>Slowest recovery</dt><dd>${RunPage.describe(slowest)}@if(slowest.fault() >= 0 && slowest.fault() < report.faults().size()) after <code>${text(report.faults().get(slowest.fault()).text(), 300)}</code>@endif</dd></div>
@else
@template.fact("Slowest recovery", "not measured")
@endif
@if(availability.boundNanos() == RunReport.NEVER)
@template.fact("Recovery bound", "not known")
@elseif(report.violations().stream().anyMatch(violation -> violation.kind().isLiveness()))
<div><dt>Recovery bound</dt><dd>${time(availability.boundNanos())} <span class="pill invalid">exceeded</span></dd></div>
@else
@template.fact("Recovery bound", time(availability.boundNanos()) + ", applied to " + Seconds.format(availability.judgedNanos(), 1) + " of the run")
@endif
@template.fact("Host stalls", page.stalls())
</dl>
<div id="board" class="board" tabindex="0" role="application" aria-roledescription="charts" aria-label="Latency, throughput, leaders and availability over time" aria-describedby="boardhelp" hidden>
<div class="frame"><canvas id="boardcanvas" aria-hidden="true"></canvas></div>
<div id="readout" class="tooltip" aria-hidden="true" hidden></div>
</div>
<ul id="boardlegend" class="legend" aria-label="Legend" hidden>
<li><span class="stroke"></span>median</li>
<li><span class="stroke dashed"></span>99th percentile</li>
<li><span class="stroke leads"></span>leader</li>
<li><span class="swatch serves"></span>serving</li>
<li><span class="swatch silent"></span>unresponsive</li>
<li><span class="swatch paused"></span>paused</li>
<li><span class="swatch down"></span>down</li>
<li><span class="swatch outage"></span>outage: no write succeeds</li>
<li><span class="swatch faulty"></span>fault active</li>
<li>window: a healthy majority is undisturbed; it is judged if it lasts for the bound</li>
</ul>
<details class="keys"><summary>Keyboard and mouse</summary>
<p id="boardhelp">Drag to zoom in on a time range, double-click to show the whole run, click to jump to the logs at that time. Left and right arrows: move the cursor; with Shift, pan. Plus, minus, zero: zoom in, zoom out, fit. Enter: show the logs at the cursor. Escape: clear the cursor.</p>
</details>
<p id="boardlive" class="unseen" role="status" aria-live="polite"></p>
</section>
@if(!page.leadsWithOperations())
@template.operations(page)
@endif
@for(CheckResult.Leveled leveled : page.levels(false))
@template.levels(leveled.verdict(), leveled.verdict().witness().stream().toList(), FaultInterval.of(report.history()))
@endfor
<section class="card" aria-labelledby="checkstitle">
<h2 id="checkstitle">Checkers</h2>
@template.checks(report.checkResults())
</section>
<section class="card" aria-labelledby="faultstitle">
<h2 id="faultstitle">Faults</h2>
@template.faults(report)
</section>
<section class="card" aria-labelledby="latencytitle">
<h2 id="latencytitle">Latency of successful operations</h2>
<p class="hint">With a fixed request rate, latencies are corrected for coordinated omission.</p>
@template.latencies(report.latencies().functions())
</section>
<section id="logs" class="card" aria-labelledby="logstitle" hidden>
<div class="heading">
<h2 id="logstitle">Node logs</h2>
<div class="controls">
<div id="lognodes" class="segments" role="group" aria-label="Nodes shown"></div>
<label>Level <select id="loglevel">
<option value="0">errors</option>
<option value="1">warnings and above</option>
<option value="2">info and above</option>
<option value="3" selected>all</option>
</select></label>
<label class="unseen" for="logsearch">Search logs</label>
<input id="logsearch" type="search" placeholder='Search, e.g. vote "term 5"' autocomplete="off" spellcheck="false">
<label class="check"><input id="logspan" type="checkbox" checked> only the visible time range</label>
</div>
</div>
<p class="hint"><output id="logcount"></output> <span id="logleftout"></span></p>
<div id="loglist" class="loglist" tabindex="0" role="listbox" aria-label="Log lines" aria-describedby="loghelp"><div id="logspace" class="logspace"></div></div>
<p id="logline" class="logline" hidden></p>
<p id="loghelp" class="unseen">Up and down arrows: previous and next line; the charts show when it was written.</p>
</section>
<section class="card" aria-labelledby="setuptitle">
<h2 id="setuptitle">Setup</h2>
@if(!report.setup().allRemarks().isEmpty())
<h3>Notes</h3>
@template.sentences("remarks", RunPage.sentences(report.setup().allRemarks(), "note"))
@endif
@if(story.isEmpty())
@template.command(false, "replay", "Replay the run", run.replay())
@template.command(false, "refault", "Replay the same faults", run.replayFaults())
@endif
<div class="columns">
@template.settings("Configuration", report.setup().configuration())
@template.settings("Versions", report.setup().versions())
</div>
</section>
</main>
@template.data("run", HtmlFile.data(json -> ChartData.write(json, report)))
`)
