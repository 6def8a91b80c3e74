<%-- The timeline of operations. --%>
@import gg.jte.Content
@param Content title
<section id="stage" class="card stage" aria-labelledby="stagetitle" hidden>
${title}
<div class="controls">
<div id="views" class="segments" role="group" aria-label="View">
<button type="button" id="view-minimal" aria-pressed="true">Counterexample <span id="minimalcount" class="count"></span></button>
<button type="button" id="view-whole" aria-pressed="false">Whole history <span id="wholecount" class="count"></span></button>
</div>
<label id="keys">Key <select id="key"></select></label>
<label id="orders">Order <select id="order"></select></label>
<div class="search" role="search">
<label class="unseen" for="search">Search operations</label>
<input id="search" type="search" placeholder="Search, e.g. write 3 p2" autocomplete="off" spellcheck="false">
<button type="button" id="found-previous" aria-label="Previous match">‹</button>
<button type="button" id="found-next" aria-label="Next match">›</button>
<output id="found" for="search"></output>
</div>
<div class="segments" id="axes" role="group" aria-label="Axis">
<button type="button" id="axis-time" aria-pressed="true">Time</button>
<button type="button" id="axis-even" aria-pressed="false">Evenly spaced</button>
</div>
<div class="segments" role="group" aria-label="Zoom">
<button type="button" id="zoom-out" aria-label="Zoom out">−</button>
<button type="button" id="zoom-in" aria-label="Zoom in">+</button>
<button type="button" id="zoom-fit">Fit</button>
</div>
<button type="button" id="culprit" class="alarm">✗ Culprit</button>
</div>
<div class="picture">
<div>
<div id="timeline" class="timeline" tabindex="0" role="application" aria-roledescription="timeline" aria-label="Timeline of operations, one row per process" aria-describedby="keyhelp">
<div class="frame"><canvas id="canvas" aria-hidden="true"></canvas></div>
<p id="crowded" class="crowded" hidden>Zoom in to see the order.</p>
<div id="tooltip" class="tooltip" aria-hidden="true" hidden></div>
</div>
<div id="strip" class="strip"><canvas id="overview" aria-hidden="true"></canvas></div>
<ul class="legend" aria-label="Legend">
<li><span class="swatch ok"></span>ok</li>
<li><span class="swatch unknown"></span>unknown: may take effect later, or never</li>
<li><span class="swatch failed"></span>failed: no effect</li>
<li class="when-invalid"><span class="swatch minimal"></span>in the counterexample</li>
<li class="when-invalid"><span class="swatch culprit">✗</span>culprit</li>
<li><span class="swatch point">1</span>linearization point in the order shown</li>
</ul>
</div>
<section id="details" class="details" aria-label="Operation"></section>
</div>
<details class="keys"><summary>Keyboard and mouse</summary>
<p id="keyhelp">Left and right arrows: previous and next operation of the process. Up and down arrows: the process above and below. Square brackets: previous and next step of the order. C: the culprit. Plus, minus, zero: zoom in, zoom out, fit. Shift and arrows: pan. Home and End: first and last operation. Slash: search. Escape: clear the selection. Mouse: drag to pan, wheel to zoom, click for details.</p>
</details>
<p id="live" class="unseen" role="status" aria-live="polite"></p>
</section>
