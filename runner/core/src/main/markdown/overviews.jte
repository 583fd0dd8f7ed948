@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.analysis.VerdictGrid
@import dev.glomers.runner.report.format.Numbers
@param Page page
@if(page.grid() != null)
!{VerdictGrid grid = page.grid();}
## ${VerdictGrid.HEADING_OF_FAULTS}

${page.setupOf(grid)}

| design |@for(String fault : grid.columns()) ${fault} |@endfor
| --- |@for(int i = 0; i < grid.columns().size(); i++) --- |@endfor
@for(VerdictGrid.Row row : grid.rows())
| **${row.value()}**<br>${page.programOf(row)} |@for(VerdictGrid.Slot slot : row.slots()) $unsafe{slot.cells().isEmpty() ? Numbers.NOTHING : slot.mark().sign() + " " + page.linked(slot.verdict(), slot.example())} |@endfor
@endfor


$unsafe{page.legend()}

@endif
