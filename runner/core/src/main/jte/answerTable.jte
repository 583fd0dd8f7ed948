@import dev.glomers.runner.report.answer.AnswerTable
@param AnswerTable table
@for(AnswerTable part : table.parts())
<div class="scroll" tabindex="0" role="region" aria-label="${String.join(", ", part.headings())}">
<table class="side-by-side${part.columns().size() > 4 ? " crowded" : ""}">
<thead><tr><td rowspan="${part.hasSubheadings() ? 2 : 1}"></td>
@for(String heading : part.headings())
<th scope="col" colspan="${part.subheadings().size()}">${heading}</th>
@endfor
</tr>
@if(part.hasSubheadings())
<tr>@for(String heading : part.headings())@for(String below : part.subheadings())<th scope="col">${below}</th>@endfor@endfor</tr>
@endif
</thead>
<tbody>
@for(AnswerTable.Row row : part.rows())
<tr><th scope="row" class="${row.mark().label()}"><div>${row.text()}</div></th>
@for(AnswerTable.Entry entry : row.entries())
<td class="${entry.isBest() ? "best" : entry.mark().label()}"><span>${entry.text()}</span>@if(!entry.ratio().isEmpty()) <small>${entry.ratio()}</small>@endif</td>
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
@endfor
<p class="quiet">${table.noteWithBold()}</p>
