@import dev.glomers.runner.archive.Metric
@import dev.glomers.runner.report.ChartSection
@import dev.glomers.runner.report.chart.DotChart
@param ChartSection section
@param String worstFault
@param boolean isFirst
<div class="chart tests">
<header>
@if(!section.heading().isEmpty())
<h2>${section.heading()} <span class="quiet">${section.ownSetup()}</span></h2>
@endif
<p class="keys">
@for(DotChart.Key key : section.keys())
<span data-s="${key.isOfSeries() ? String.valueOf(key.series()) : null}"><svg class="drawn">$unsafe{key.symbol(7, 8)}</svg>${key.name()}</span>
@endfor
@if(isFirst)
<i>A dot is one test, and opens it. Lines mark the means of valid tests.</i>
@endif
</p>
</header>
<div class="metrics of-${section.entries().size()}">
@for(ChartSection.Entry entry : section.entries())
!{DotChart chart = entry.chart();}
<figure>
<h3>${chart.title()}</h3>
<div class="panels" role="group" aria-label="${chart.title()}" data-figures="${chart.metric().label()}"><div class="panel">
<svg class="drawn plot" role="img" aria-label="${chart.title()}" height="${chart.plot().height()}" style="--left:${chart.plot().left()}px">
$unsafe{chart.plot().markup().toString()}</svg>
</div></div>
@if(chart.metric() == Metric.DOWNTIME && !worstFault.isEmpty())
<p>Fault with the longest outage<br><a href="#faults">${worstFault}</a></p>
@endif
@if(!entry.sentences().isEmpty())
<figcaption>@for(String sentence : entry.sentences())<p>${sentence}</p>@endfor</figcaption>
@endif
</figure>
@endfor
</div>
@if(section.listsSetups())
<details>
<summary>The set-up of each case</summary>
<dl class="facts">
@for(var setup : section.setups().entrySet())
<div><dt>${setup.getKey()}</dt><dd>${setup.getValue()}</dd></div>
@endfor
</dl>
</details>
@endif
</div>
