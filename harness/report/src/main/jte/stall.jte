<%-- The page of the sleep stall. --%>
@param HtmlFile file
@param StallPage page
@template.layout(file = file, title = "Sleep stall: " + page.verdict(), verdict = page.status().word(), bodyClass = "run", content = @`
<header class="verdict">
<p class="origin"><span class="brand">Labrys</span> <span>the sleep stall</span></p>
<h1>${page.verdict()}</h1>
<p class="reason">${page.conclusion().lines().findFirst().orElse("")}</p>
<p>${String.join(" ", page.conclusion().lines().skip(1).toList())}</p>
<p class="hint">For each node, the solid line is its commit index. The dashed line is the last index of its log, if the node reports it.
The shaded time is the stall, and a red result means that a command stayed uncommitted. Only the last few entries are in range.</p>
</header>
<main>
@template.stallCases("The stall", page.stalls())
@if(!page.fixes().isEmpty())
@template.stallCases("The first stall again, with each fix", page.fixes())
@endif
</main>
`)
