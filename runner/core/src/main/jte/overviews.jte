@import dev.glomers.runner.report.Page
@param Page page
@if(page.hasGridOfFaults())
@template.verdictGrid(grid = page.grid(), page = page)
@endif
