@import dev.glomers.runner.report.hunt.ChecklistText
@import dev.glomers.runner.report.hunt.HuntReport
@import dev.glomers.runner.report.hunt.ReportedFailure
@param HuntReport page
!{var run = page.hunt().manifest().run();}
### ${page.sign() + " " + run.experiment() + ": " + page.headline()}

${run.question()}

@for(ReportedFailure find : page.finds())
!{String sign = find.find().known() == null ? "✗ " : "known: ";}
- ${sign + find.title() + ". " + find.met()}.
@for(ReportedFailure other : find.others())
- ${sign + other.title()}. Found in the same test.
@endfor
@endfor
@template.huntBasis(page = page, maxNamed = ChecklistText.MAX_NAMED)
