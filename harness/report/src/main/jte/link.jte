<%-- A link to a page below `directory`, or only its text if that page has been deleted. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import java.nio.file.Files
@import java.nio.file.Path
@param String title
@param Path directory
@param Path page
@if(Files.exists(page))<a href="./${directory.relativize(page).toString()}">${text(title, 400)}</a>@else${text(title, 400)}@endif
