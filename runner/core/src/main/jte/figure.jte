@import dev.glomers.runner.report.chart.Figure
@param Figure figure
<figure id="${figure.id()}">
<h2>${figure.picture().heading()}</h2>
<div class="chart">
$unsafe{figure.picture().chart().html()}
<p class="quiet">${figure.picture().caption()}</p>
</div>
</figure>
