<%-- A command with a button that copies it, if there is such a command. --%>
@import static dev.labrys.harness.report.DisplayText.*
@param boolean isTopLevel
@param String id
@param String title
@param String command
@if(!command.isEmpty())
@if(isTopLevel)<h2 id="${id}title">${title}</h2>@else<h3 id="${id}title">${title}</h3>@endif
<div class="replay"><pre id="${id}" tabindex="0" aria-labelledby="${id}title">${String.join("\n", command.lines().map(line -> text(line, 4000)).toList())}</pre><button type="button" class="copy" hidden>Copy</button></div>
@endif
