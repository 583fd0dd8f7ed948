@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.RunWarnings
@import java.util.List
@param Page page
@param List<RunWarnings.Warning> warnings
<ul>
@for(RunWarnings.Warning warning : warnings)
<li><a href="${page.link(warning.cells().get(0))}">${page.variation().label(warning.cells().get(0))}</a>${warning.others()}: ${warning.text()}</li>
@endfor
</ul>
