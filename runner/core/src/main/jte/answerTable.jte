@import dev.glomers.runner.report.answer.AnswerTable
@import java.util.Map
@param AnswerTable table
@param Map<String, String> colours = java.util.Map.of()
@for(AnswerTable part : table.parts())
<div class="scroll" tabindex="0" role="region" aria-label="${String.join(", ", part.headings())}">
<table class="side-by-side${part.columns().size() > 4 ? " crowded" : ""}">
<thead><tr><td rowspan="${part.hasSubheadings() ? 2 : 1}">${part.title()}</td>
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
@if(!row.block().isEmpty())
<tr><th class="block" colspan="${1 + row.entries().size()}">${row.block()}</th></tr>
@endif
<tr><th scope="row" class="${row.mark().label()}"><div>@if(colours.containsKey(row.name()))<i class="swatch" style="background:${colours.get(row.name())}"></i> @endif${row.text()}</div></th>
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
