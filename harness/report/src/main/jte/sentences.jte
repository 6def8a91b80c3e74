<%-- A list of sentences, if there are any. --%>
@import java.util.List
@param String kind
@param List<String> items
@if(!items.isEmpty())
<ul class="${kind}">
@for(String item : items)
<li>${item}</li>
@endfor
</ul>
@endif
