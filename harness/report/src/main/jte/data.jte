<%-- JSON for the page's script. HtmlFile has encoded it so that it can't close its element. --%>
@param String id
@param HtmlFile.Data data
<script type="application/json" id="${id}" data-encoding="${data.encoding()}">$unsafe{data.text()}</script>
