@import dev.glomers.runner.report.sidebyside.Entry
@import dev.glomers.runner.report.sidebyside.SideBySide
@param SideBySide table
<div class="scroll" tabindex="0" role="region" aria-label="side by side: ${table.title()}">
<table class="side-by-side">
@if(!table.title().isEmpty())
<caption>${table.title()}</caption>
@endif
<thead><tr><td></td>
@for(SideBySide.Heading column : table.columns())
<th scope="col">@template.sideBySideHeading(heading = column)</th>
@endfor
</tr></thead>
<tbody>
@for(SideBySide.Row row : table.rows())
<tr><th scope="row">@template.sideBySideHeading(heading = row.heading())</th>
@for(Entry entry : row.entries())
<td><b>${entry.value()}</b>@if(!entry.comparison().isEmpty()) <span class="${entry.style()}">${entry.comparison()}</span>@endif@if(!entry.interval().isEmpty()) <small>${entry.interval()}</small>@endif</td>
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
