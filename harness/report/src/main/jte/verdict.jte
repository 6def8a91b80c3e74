<%-- The first lines of the page of a history or a run. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import dev.labrys.checker.Status
@import java.util.Locale
@param String source
@param String detail
@param Status status
@param String reason
<button type="button" id="theme" class="quiet">Dark mode</button>
<p class="origin"><span class="brand">Labrys</span> <b>${text(source, 300)}</b> <span>${text(detail, 200)}</span></p>
<h1><span class="mark" aria-hidden="true">${status == Status.VALID ? "✓" : status == Status.INVALID ? "✗" : "?"}</span> ${status.word().substring(0, 1).toUpperCase(Locale.ROOT)}${status.word().substring(1)}</h1>
<p class="reason">${sentence(reason, 4000)}</p>
