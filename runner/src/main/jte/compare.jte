@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.runner.report.compare.ComparisonPage
@import dev.glomers.runner.report.compare.ComparisonReport
@import dev.glomers.runner.report.compare.Conclusion
@import dev.glomers.runner.report.compare.RunComparison
@import dev.glomers.runner.report.Assets
@param ComparisonPage page
!{ComparisonReport report = page.report();}
@template.page(assets = Assets.COMPARISON, title = report.title(), content = @`
<header><p><b>Glomers</b> @if(!page.index().isEmpty())<a href="${page.index()}">all runs</a> <span class="quiet">/</span> @endif${report.title()}</p></header>
<main>
$unsafe{Chart.shapes()}
@for(int place = 0; place < report.runs().size(); place++)
!{RunComparison run = report.runs().get(place);}
!{var picture = report.picture(place);}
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
@if(picture != null)
@template.figure(figure = picture)
@endif
@if(!conclusion.advice().isEmpty())
<p>${conclusion.advice()}</p>
@endif
@if(!conclusion.command().isEmpty())
<pre><code>${conclusion.shellCommandFromAnywhere()}</code></pre>
@endif
@if(!run.changedVerdicts().isEmpty())
<h2>Verdicts that changed</h2>
@template.compareTable(page = page, run = run, rows = run.changedVerdicts())
@endif
@if(!run.overallFigures().isEmpty())
<h2>Over all settings</h2>
@template.compareTable(page = page, run = run, rows = run.overallFigures())
@endif
@if(!run.changedFigures().isEmpty())
<h2>Single settings</h2>
@template.compareTable(page = page, run = run, rows = run.changedFigures())
@endif
<p class="quiet">${report.explanation(run)}</p>
@if(!run.allFigures().isEmpty())
<details>
<summary>All metrics of each setting</summary>
@template.compareTable(page = page, run = run, rows = run.allFigures())
</details>
@endif
<h2>What was compared</h2>
<ul class="quiet">
<li><b>${report.baseName()}</b> ${report.base()}</li>
<li><b>run</b> ${run.describe()}</li>
@for(String note : run.notes())
<li>${note}</li>
@endfor
<li>${run.summary()}</li>
</ul>
</section>
@endfor
</main>`)
