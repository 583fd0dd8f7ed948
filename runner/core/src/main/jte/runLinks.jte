@param java.util.List<dev.glomers.runner.report.compare.ComparisonPage.RunLinks> runs
@for(var run : runs)
<p class="links"><b>${run.title()}</b>@for(var link : run.links()) · <a href="${link.address()}">${link.text()}</a>@endfor</p>
@endfor
