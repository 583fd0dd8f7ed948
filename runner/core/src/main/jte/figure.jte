@import dev.glomers.runner.report.chart.Figure
@param Figure figure
<figure id="${figure.id()}">
<h2>${figure.heading()}</h2>
<div class="controls" data-label="${figure.control()}" hidden></div>
!{String first = figure.choices().keySet().iterator().next();}
@for(var choice : figure.choices().entrySet())
<div class="chart" data-name="${choice.getKey()}" hidden="${!choice.getKey().equals(first)}">
$unsafe{choice.getValue().chart().html()}
<p class="quiet">${choice.getValue().caption()}</p>
</div>
@endfor
</figure>
