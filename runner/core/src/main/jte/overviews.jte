@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.analysis.ScalingSeries
@param Page page
@if(page.hasGridOfFaults())
@template.verdictGrid(grid = page.grid(), page = page)
@endif
@if(!page.scaled().isEmpty())
<section id="reaches">
<h2>Scaling limits</h2>
<table class="records">
<thead><tr><th scope="col">case</th><th scope="col">parameter</th><th scope="col">works up to</th><th scope="col">limit reached at</th><th scope="col">why</th></tr></thead>
<tbody>
@for(ScalingSeries it : page.scaled())
<tr>
<th scope="row"><a href="${page.link(it.cell())}">${it.name()}</a></th>
<td class="figure">${it.parameter()}</td>
<td class="published">${it.worksUpTo()}</td>
<td class="here">${it.limitAt()}</td>
<td class="by">${it.why()}</td>
</tr>
@endfor
</tbody>
</table>
</section>
@endif
