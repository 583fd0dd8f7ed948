@import dev.glomers.runner.report.hunt.HuntReport
@import dev.glomers.runner.report.hunt.ReportedFailure
@param HuntReport page
!{var run = page.hunt().manifest().run();}
### ${page.sign() + " " + run.experiment() + ": " + page.headline()}

${run.question()}

@for(String gap : page.hunt().verdict().describeGaps())
- ? ${gap}
@endfor
@for(String warning : page.hunt().describeWarnings())
- Warning: ${warning}
@endfor
@if(page.strikes() != null && page.hunt().news().isEmpty())
@for(String line : page.strikes().describe())
- ${line}
@endfor
@endif
@for(ReportedFailure find : page.finds())
- ${(find.find().known() == null ? "✗ " : "known: ") + find.title() + ". " + find.met()}.
@endfor
