@import dev.glomers.runner.report.compare.ComparisonReport
@import dev.glomers.runner.report.compare.Conclusion
@import dev.glomers.runner.report.compare.RunComparison
@import dev.glomers.runner.report.format.Markdown
@param ComparisonReport page
# ${page.title()}

@for(RunComparison run : page.runs())
!{Conclusion conclusion = page.conclusion(run);}
**${conclusion.headline()}**

@if(!conclusion.findings().isEmpty())
@for(String finding : conclusion.findings())
- ${finding}
@endfor


@endif
@if(!conclusion.advice().isEmpty())
${conclusion.advice()}

@endif
@if(!conclusion.command().isEmpty())
$unsafe{Markdown.block("sh", conclusion.shellCommand())}

@endif
@if(!run.changedVerdicts().isEmpty())
@template.changes(title = "Verdicts that changed", run = run, rows = run.changedVerdicts())
@endif
@if(!run.overallFigures().isEmpty())
@template.changes(title = "Over all settings", run = run, rows = run.overallFigures())
@endif
@if(!run.changedFigures().isEmpty())
@template.changes(title = "Single settings", run = run, rows = run.changedFigures())
@endif
$unsafe{page.explanation(run)}

## What was compared

- ${page.baseName() + ": " + page.base()}
- ${"run: " + run.describe()}
@for(String note : run.notes())
- ${note}
@endfor


${run.summary()}

@endfor
