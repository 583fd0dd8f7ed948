@import dev.glomers.runner.report.format.Markdown
@import dev.glomers.runner.report.hunt.HuntReport
@param HuntReport page
@param int maxNamed
!{var checklist = page.checklist();}
@for(var caveat : page.caveats(maxNamed))
- ${(caveat.isGap() ? "? " : "") + caveat.text()}
@if(!caveat.yaml().isEmpty())
$unsafe{Markdown.block("yaml", caveat.yaml()).indent(2).stripTrailing()}
@endif
@endfor
@if(checklist.advice().isPresent())
- Next: ${checklist.advice().get()}
@endif
- ${checklist.counts()}
@if(checklist.control().isPresent())
- ${checklist.control().get().describe()}
@endif
@if(page.injections() != null && page.hunt().news().isEmpty())
@for(String line : page.injections().describe())
- ${line}
@endfor
@endif
@for(String warning : page.warnings())
- Warning: ${warning}
@endfor
