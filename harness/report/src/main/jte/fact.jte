<%-- An entry of a description list. --%>
@import static dev.labrys.harness.report.DisplayText.*
@param String name
@param String value
<div><dt>${name}</dt><dd>${text(value, 300)}</dd></div>
