@import dev.glomers.runner.report.CellAddresses
@import dev.glomers.runner.report.FaultTable
@param FaultTable table
@param CellAddresses addresses
@if(!table.rows().isEmpty())
<section id="faults">
<h2>${FaultTable.HEADING}</h2>
<div class="scroll" tabindex="0" role="region" aria-label="faults that stopped the service">
<table class="plain">
<thead><tr><th scope="col">fault</th><th scope="col">connected majority</th>
@for(String column : table.columns())
<th scope="col">${column}</th>
@endfor
</tr></thead>
<tbody>
@for(FaultTable.Row row : table.rows())
@if(!row.system().isEmpty())
<tr><th class="system" colspan="${2 + table.columns().size()}">${row.system()}</th></tr>
@endif
<tr><th scope="row">${row.kind()}</th><td>${row.majority()}</td>
@for(FaultTable.Count count : row.counts())
@if(count.link(addresses).isEmpty())
<td class="quiet">${count.words()}</td>
@else
<td class="stopped" style="--part:${count.percent()}%"><a href="${count.link(addresses)}">${count.words()}</a></td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
<p class="quiet">${FaultTable.NOTE}</p>
</section>
@endif
@template.faultSchedules(schedules = table.schedules(), addresses = addresses)
