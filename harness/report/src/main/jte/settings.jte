<%-- A table of settings, if there are any. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import java.util.List
@param String title
@param List<RunReport.Setting> settings
@if(!settings.isEmpty())
<div><h3>${title}</h3>
<table class="settings"><tbody>
@for(RunReport.Setting setting : first(2000, settings))
<tr><th scope="row">${text(setting.key(), 300)}</th><td><code>${text(setting.value(), 4000)}</code></td></tr>
@endfor
</tbody></table></div>
@endif
