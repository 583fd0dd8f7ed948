@import dev.glomers.runner.archive.Metric
@import dev.glomers.runner.report.answer.AnswerTable
@import dev.glomers.runner.report.CellAddresses
@param AnswerTable table
@param Metric metric
@param CellAddresses addresses
!{double largest = table.largest();}
@for(var part : table.parts())
<table class="shaded">
<caption>${table.headings().get(0)}</caption>
@if(table.subheadings().size() > 1)
<thead><tr><td></td>@for(int column : part)<th scope="col">@for(String value : table.subheadings().get(column).split("(?<=, )", -1))<div>${value}</div>@endfor</th>@endfor</tr></thead>
@endif
<tbody>
@for(AnswerTable.Row row : table.rows())
<tr><th scope="row" class="${row.mark().label()}">${row.text()}</th>
@for(int column : part)!{AnswerTable.Entry entry = row.entries().get(column);}<td class="${entry.mark().label()}" data-value="${entry.number()}" style="--shade:${entry.shade(largest, metric)}%"><span>@if(entry.example().isPresent())<a href="${addresses.of(entry.example().get())}">${entry.text()}</a>@else${entry.text()}@endif</span>@if(!entry.remark().isEmpty()) <small>${entry.remark()}</small>@endif</td>@endfor
</tr>
@endfor
</tbody>
</table>
@endfor
@if(!table.note().isEmpty())
<p class="quiet">${table.note()}</p>
@endif
