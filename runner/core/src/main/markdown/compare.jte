@import dev.glomers.runner.report.compare.ComparisonReport
@import dev.glomers.runner.report.compare.Conclusion
@import dev.glomers.runner.report.compare.RunComparison
@import dev.glomers.runner.report.format.Markdown
@param ComparisonReport.Illustrated illustrated
!{ComparisonReport page = illustrated.report();}
# ${page.title()}

@for(int index = 0; index < page.runs().size(); index++)
!{RunComparison run = page.runs().get(index);}
!{Conclusion conclusion = page.conclusion(run);}
**${conclusion.headline()}**

@if(!conclusion.findings().isEmpty())
@for(String finding : conclusion.findings())
- ${finding}
@endfor


@endif
@if(illustrated.pictures().containsKey(index))
$unsafe{"!" + Markdown.linkToFile("A dot for each configuration, against the diagonal", illustrated.pictures().get(index))}

@endif
@if(!run.differences().isEmpty())
| | what | where | ${run.baseTitle()} | ${run.runTitle()} | ratio | |
| --- | --- | --- | --: | --: | --: | --- |
@for(var row : run.differences())
| ${row.judgement().marked()} | ${row.what()} | ${row.where()} | ${row.before()} | ${row.after()} | ${row.ratio()} | ${row.remark()} |
@endfor


@endif
@if(!(run.unclear() + conclusion.advice()).isEmpty())
${run.unclear() + " " + conclusion.advice()}

@endif
@if(!conclusion.command().isEmpty())
$unsafe{Markdown.block("sh", conclusion.shellCommand())}

@endif
## What was compared

- ${page.baseName() + ": " + page.base()}
- ${"run: " + run.describe()}
@for(String note : run.notes())
- ${note}
@endfor


@endfor
