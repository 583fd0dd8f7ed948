@import dev.glomers.runner.report.ArchiveReport
@param ArchiveReport.Histories section
<h3>When did it change?</h3>
<div class="steps long" tabindex="0" role="region" aria-label="changes of ${section.name()}">
@for(var chart : section.histories())
@if(chart.steps().isEmpty())
<p>No change was found in ${chart.history().heading()}.</p>
@endif
@for(var changes : chart.changes())
!{var run = chart.history().runs().get(changes.run());}
<div class="changes"><a href="${run.listed().link().isEmpty() ? null : run.listed().link()}">${run.label()}</a> <span class="quiet">on ${run.listed().harness()}</span>
@if(!run.listed().summary().note().isEmpty())
<span class="note">Note: ${run.listed().summary().note()}</span>
@endif
@if(changes.options().isPresent())
<span class="step">${changes.options().get()}</span>
@endif
@for(var step : changes.leading())
<span class="${step.isWorse() ? "step worse" : "step"}">${step.text()}</span>
@endfor
@if(!changes.others().isEmpty())
<details><summary>${changes.summaryOfOthers()}</summary>
@for(var step : changes.others())
<span class="${step.isWorse() ? "step worse" : "step"}">${step.text()}</span>
@endfor
</details>
@endif
</div>
@endfor
@endfor
</div>
<div class="explorer" data-of="${section.name()}"><script type="application/json">$unsafe{section.explorerData()}</script></div>
