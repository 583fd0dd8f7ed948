@import dev.glomers.runner.report.chart.Figure
@param Figure figure
<figure id="${figure.id()}">
<h2>${figure.heading()}</h2>
<div class="chart">
$unsafe{figure.chart().html()}
<p class="quiet">${figure.caption()}</p>
</div>
</figure>
