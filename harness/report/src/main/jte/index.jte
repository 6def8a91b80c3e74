<%-- The list of all tests in a directory. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.Status
@import java.time.Instant
@import java.util.Locale
@param HtmlFile file
@param IndexPage page
@template.layout(file = file, title = "Labrys: all tests", bodyClass = "run results", isIndex = true, content = @`
<header class="verdict">
<p class="origin"><span class="brand">Labrys</span></p>
<h1 class="reason">Runs, hunts and nights</h1>
</header>
<main>
<section class="card" id="index" aria-label="Tests">
<form id="filter" role="search">
<input name="text" type="search" placeholder="Filter by system, finding or seed" aria-label="Text">
<select name="kind" aria-label="Kind"><option value="">Any kind</option><option>run</option><option>hunt</option><option>night</option><option>test</option><option>repro</option></select>
<select name="verdict" aria-label="Verdict"><option value="">Any verdict</option><option>valid</option><option>invalid</option><option>inconclusive</option><option>running</option></select>
<output id="count"></output>
</form>
<div class="scroll"><table>
<thead><tr><th scope="col">Verdict</th><th scope="col">Kind</th><th scope="col">Test</th><th scope="col">Result</th><th scope="col">Started</th><th scope="col" class="number">Took</th></tr></thead>
<tbody>
@for(var row : page.listings().entrySet())
!{IndexListing listing = row.getValue(); String kind = listing.kind().name().toLowerCase(Locale.ROOT);}
!{String verdict = listing.isRunning() ? "running" : listing.verdict().orElse(Status.INCONCLUSIVE).word();}
!{long seconds = (listing.updatedMillis() - listing.startedMillis()) / 1000;}
<tr data-kind="${kind}" data-verdict="${verdict}" data-updated="${listing.updatedMillis()}">
<td><span class="pill ${verdict}">${verdict}</span></td><td>${kind}</td>
<th scope="row">@template.link(listing.title(), page.directory(), row.getKey().resolve(listing.kind().page()))</th>
<td>
@for(String line : listing.lines())
<div>${text(line, 400)}</div>
@endfor
@for(IndexListing.SavedRun run : listing.findings())
<div>@template.link(run.title(), page.directory(), page.directory().resolve(run.path()).resolve(IndexListing.Kind.RUN.page()))</div>
@endfor
</td>
<td><time>${Instant.ofEpochSecond(listing.startedMillis() / 1000).toString()}</time></td>
<td class="number">${seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min"}</td></tr>
@endfor
</tbody>
</table></div>
</section>
</main>
`)
