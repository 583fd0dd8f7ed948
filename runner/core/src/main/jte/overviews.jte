@import dev.glomers.runner.report.Page
@param Page page
@if(page.grid() != null)
@template.verdictGrid(grid = page.grid(), page = page)
@endif
