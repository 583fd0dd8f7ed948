@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.analysis.VerdictGrid
@import dev.glomers.runner.report.format.StatusMark
@param VerdictGrid grid
@param Page page
<section id="verdicts">
<h2>${VerdictGrid.HEADING_OF_FAULTS} <span class="quiet">${page.setupOf(grid)}</span></h2>
<div class="scroll" tabindex="0" role="region" aria-label="verdict grid">
<table class="grid${grid.columns().size() > 10 ? " many" : ""} of-faults" id="grid">
<thead>
<tr><th class="corner">design</th>@for(String fault : grid.columns())<th scope="col">${fault}</th>@endfor</tr>
</thead>
<tbody>
@for(VerdictGrid.Row row : grid.rows())
<tr><th scope="row">${row.value()} <small>${page.programOf(row)}</small></th>
@for(VerdictGrid.Slot slot : row.slots())
<td>
@if(!slot.cells().isEmpty())
<a class="chip ${slot.mark().label()}" href="${page.link(slot.example())}"><b>${slot.mark().sign()}</b> <span>${slot.verdict()}</span></a>
@endif
</td>
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
<p class="legend quiet">
@for(StatusMark mark : page.answer().marks().keySet())
<span><b class="sign ${mark.label()}">${mark.sign()}</b> ${mark.meaning()}</span>
@endfor
</p>
</section>
