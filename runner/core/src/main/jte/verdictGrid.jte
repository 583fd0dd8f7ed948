@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.analysis.VerdictGrid
@import dev.glomers.runner.report.format.StatusMark
@import java.util.List
@param VerdictGrid grid
@param Page page
<section id="verdicts">
@if(grid.isOfFaults())
<h2>${VerdictGrid.HEADING_OF_FAULTS} <span class="quiet">${page.setupOf(grid)}</span></h2>
@else
<h2>Verdicts</h2>
<div class="controls" id="axes" hidden></div>
@endif
<div class="scroll" tabindex="0" role="region" aria-label="verdict grid">
<table class="grid${grid.columns().size() > 10 ? " many" : ""}${grid.isOfFaults() ? " of-faults" : ""}" id="grid">
<thead>
@for(int depth = 0; depth < grid.columnParameters().size(); depth++)
<tr>
@if(depth == 0)
<th rowspan="${grid.columnParameters().size()}" class="corner">${grid.rowParameter()}</th>
@endif
@for(VerdictGrid.Heading heading : grid.headings(depth))
<th colspan="${heading.span()}" scope="col"><small>${grid.columnParameters().get(depth)}</small> ${heading.value()}</th>
@endfor
</tr>
@endfor
</thead>
<tbody>
@for(VerdictGrid.Row row : grid.rows())
<tr><th scope="row">${row.value()}@if(grid.isOfFaults()) <small>${page.programOf(row)}</small>@endif</th>
@for(VerdictGrid.Slot slot : row.slots())
<td class="${slot.chips().size() > 6 && !grid.isOfFaults() ? "dense" : ""}">
@if(grid.isOfFaults() && !slot.chips().isEmpty())
<a class="chip ${slot.mark().label()}" href="${page.link(slot.example())}"><b>${slot.mark().sign()}</b> <span>${slot.verdict()}</span></a>
@elseif(slot.isCrowded())
!{List<VerdictGrid.Chip> others = slot.others();}
<span class="chip sum ${slot.mark().label()}"><b>${slot.mark().sign()}</b> <i>${slot.words()}</i></span>
@for(VerdictGrid.Chip chip : others.subList(0, Math.min(12, others.size())))
<a class="chip ${chip.mark().label()}" href="${page.link(chip.cell())}" data-cell="${chip.index()}"><b>${chip.mark().sign()}</b> <span>${chip.text()}</span></a>
@endfor
@if(others.size() > 12)
<small>and ${others.size() - 12} more, in the table</small>
@endif
@else
@for(VerdictGrid.Chip chip : slot.chips())
<a class="chip ${chip.mark().label()}" href="${page.link(chip.cell())}" data-cell="${chip.index()}"><b>${chip.mark().sign()}</b> <span>${chip.text()}</span></a>
@endfor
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
@if(!grid.isOfFaults())
<span id="figures">numbers: messages between servers per operation</span>
@endif
</p>
</section>
