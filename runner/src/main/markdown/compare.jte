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
@for(var table : run.tables().summary())
$unsafe{table.markdown()}

@endfor
$unsafe{ComparisonReport.EXPLANATION}

## What was compared

- ${page.baseName() + ": " + page.base()}
- ${"run: " + run.describe()}
@for(String note : run.notes())
- ${note}
@endfor


${run.summary()}

@endfor
