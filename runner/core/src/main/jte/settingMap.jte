<%-- A word for each setting, such as its winner. --%>
@import dev.glomers.runner.report.answer.AnswerTable
@param AnswerTable map
<div class="numbers map">
<table class="shaded">
<caption>${map.headings().get(0)}</caption>
@if(map.subheadings().size() > 1)
<thead><tr><td></td>@for(String column : map.subheadings())<th scope="col">${column}</th>@endfor</tr></thead>
@endif
<tbody>
@for(AnswerTable.Row row : map.rows())
<tr><th scope="row">${row.name()}</th>@for(AnswerTable.Entry entry : row.entries())<td style="--shade:0%"><span>${entry.text()}</span></td>@endfor</tr>
@endfor
</tbody>
</table>
@if(!map.note().isEmpty())
<p class="quiet">${map.note()}</p>
@endif
</div>
