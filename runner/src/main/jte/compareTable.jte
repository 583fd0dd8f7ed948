@import dev.glomers.runner.report.compare.ChangeColumn
@import dev.glomers.runner.report.compare.ChangedMetric
@import dev.glomers.runner.report.compare.ComparisonPage
@import dev.glomers.runner.report.compare.RunComparison
@import java.util.List
@param ComparisonPage page
@param RunComparison run
@param List<ChangedMetric> rows
!{List<ChangeColumn> columns = ChangeColumn.of(rows);}
<div class="scroll" tabindex="0" role="region" aria-label="what changed">
<table>
<thead><tr>
@for(ChangeColumn column : columns)
<th scope="col" class="${column.isNumber() ? "number" : null}">@if(column == ChangeColumn.SIGN)<span class="hidden">direction</span>@else${column.title(run, rows)}@endif</th>
@endfor
</tr></thead>
<tbody>
@for(ChangedMetric row : rows)
<tr class="${row.judgement().label()}">
@for(ChangeColumn column : columns)
!{String link = page.link(run, row, column);}
@if(column == ChangeColumn.CELL)
<th scope="row">@for(String part : row.cell().split("(?<=,)"))${part}@if(part.endsWith(","))<wbr>@endif@endfor</th>
@else
<td class="${column.label()}${column.isNumber() ? " number" : ""}">@if(link.isEmpty())${column.text(row)}@else<a href="${link}" title="the cell in the ${column.title()}">${column.text(row)}</a>@endif</td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
