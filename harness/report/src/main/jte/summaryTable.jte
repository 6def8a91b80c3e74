<%-- A table of a summary, if it has rows. --%>
@import static dev.labrys.harness.report.DisplayText.*
@import static dev.labrys.harness.report.SummaryPage.shown
@import dev.labrys.checker.Status
@import java.util.List
@param SummaryPage page
@param Summary.Table table
@if(!table.rows().isEmpty())
<details id="${table.id()}" class="card" open="${table.isOpen()}">
<summary><h2>${shown(table.title())}</h2></summary>
<p class="hint">${shown(table.hint())}</p>
<div class="scroll"><table>
<thead><tr>
@for(int column = 0; column < table.columns().size(); column++)
<%-- The text of a fault has no spaces at which to wrap. --%>
!{List<String> parts = List.of(shown(table.columns().get(column)).split("(?<=[:,=])(?! )", 0));}
<th scope="col" class="${table.rows().getFirst().get(column) instanceof Summary.Count ? "number" : ""}">${parts.getFirst()}@for(String part : parts.subList(1, parts.size()))<wbr>${part}@endfor</th>
@endfor
</tr></thead>
<tbody>
@for(List<Summary.Cell> row : table.rows())
<tr>
@for(int column = 0; column < table.columns().size(); column++)
!{Summary.Cell cell = row.get(column);}
@if(cell instanceof Summary.Text words && column == 0)
<th scope="row">${shown(words.text())}</th>
@elseif(cell instanceof Summary.Text words)
<td>${shown(words.text())}@if(!words.gap().isEmpty()) <span class="gap">${shown(words.gap())}</span>@endif</td>
@elseif(cell instanceof Summary.Count amount)
<td class="number">${number(amount.value())}</td>
@elseif(cell instanceof Summary.Badge badge)
<td data-column="${shown(table.columns().get(column))}"><a class="pill ${badge.status().word()}" href="${badge.page().map(page::href).orElse("")}">${shown(badge.label())}</a><br><small>${shown(badge.details())}</small></td>
@elseif(cell instanceof Summary.Sparkline line)
<%-- One bar for each night, on a scale that starts at zero. --%>
!{double max = line.values().stream().reduce(Double.MIN_VALUE, Math::max);}
<td class="trend"><svg width="${4 * line.values().size()}" height="20" aria-hidden="true">
@for(int i = 0; i < line.values().size(); i++)
!{long height = Math.max(1, Math.round(20 * line.values().get(i) / max));}
<rect x="${4 * i}" y="${20 - height}" width="3" height="${height}"/>
@endfor
</svg> ${shown(line.latest())}@if(line.isRegression()) <span class="pill invalid">regression</span>@endif</td>
@elseif(cell instanceof Summary.Marks nights)
<td><span class="marks">@for(Summary.Mark mark : nights.marks())<a class="${mark.status().map(Status::word).orElse("none")}" title="${shown(mark.description())}" aria-label="${shown(mark.description())}" href="${page.href(mark.page())}"></a>@endfor</span></td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table></div>
</details>
@endif
