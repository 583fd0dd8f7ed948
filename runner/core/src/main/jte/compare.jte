@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.runner.report.compare.ComparisonPage
@import dev.glomers.runner.report.compare.ComparisonReport
@import dev.glomers.runner.report.compare.Conclusion
@import dev.glomers.runner.report.compare.RunComparison
@import dev.glomers.runner.report.Assets
@param ComparisonPage page
!{ComparisonReport report = page.report();}
@template.page(assets = Assets.COMPARISON, title = report.title(), content = @`
<header class="bar">
<p><b>Glomers</b> @if(!page.index().isEmpty())<a href="${page.index()}">all runs</a> <span class="quiet">/</span> @endif${report.title()}</p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
$unsafe{Chart.shapes()}
@for(int index = 0; index < report.runs().size(); index++)
!{RunComparison run = report.runs().get(index);}
!{String picture = page.picture(index);}
!{Conclusion conclusion = report.conclusion(run);}
<section>
<div class="conclusion ${conclusion.overall().label()}">
<h1>${conclusion.headline()}</h1>
@if(!conclusion.findings().isEmpty())
<ul>
@for(String finding : conclusion.findings())
<li>${finding}</li>
@endfor
</ul>
@endif
</div>
@if(!picture.isEmpty())
<figure id="changes-${index}" class="chart">
$unsafe{picture}
<figcaption class="quiet">A dot is a configuration, and opens its tests.</figcaption>
</figure>
@endif
@if(!run.differences().isEmpty())
@template.differences(run = run, rows = run.differences(), saysWhere = true)
@endif
<p>${run.unclear()} ${conclusion.advice()}</p>
@if(!conclusion.command().isEmpty())
<pre class="command">${conclusion.shellCommandFromAnywhere()}</pre>
@endif
<details>
<summary>All metrics of each configuration, with links to its tests</summary>
<div class="tables">
@for(ComparisonPage.Configuration configuration : page.configurations(index))
<div id="${configuration.anchor()}"><h2>${configuration.name()}</h2>
@template.runLinks(runs = configuration.tests())
@template.differences(run = run, rows = configuration.rows(), saysWhere = false)
</div>
@endfor
</div>
</details>
<h2>What was compared</h2>
@template.runLinks(runs = page.files(run))
<ul class="quiet">
<li><b>${report.baseName()}</b> ${report.base()}</li>
<li><b>run</b> ${run.describe()}</li>
@for(String note : run.notes())
<li>${note}</li>
@endfor
</ul>
</section>
@endfor
</main>`)
