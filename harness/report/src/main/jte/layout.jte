<%-- The frame of every page. Only its own style and script are inserted without escaping. --%>
@import gg.jte.Content
@param HtmlFile file
@param String title
@param String verdict = ""
@param String bodyClass = ""
@param boolean isIndex = false
@param boolean reloads = false
@param Content content
!{String style = file.style(); String script = file.script();}
<!DOCTYPE html>
<html lang="en" class="${verdict}" data-labrys-index="${isIndex}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="$unsafe{HtmlFile.policy(script, style)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
@if(reloads)
<meta http-equiv="refresh" content="10">
@endif
<link rel="icon" href="data:,">
<title>${title}</title>
<style>$unsafe{style}</style>
</head>
<body class="${bodyClass}">
${content}
@if(!file.scripts().isEmpty())
<script>$unsafe{script}</script>
@endif
</body>
</html>
