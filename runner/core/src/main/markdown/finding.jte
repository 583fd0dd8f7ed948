@import dev.glomers.runner.report.answer.Finding
@import dev.glomers.runner.report.format.Markdown
@param Finding finding
!{String more = (finding.qualifications() + " " + finding.evidence()).strip();}
**$unsafe{Markdown.prose(finding.sentence())}**$unsafe{more.isEmpty() ? "" : " " + Markdown.prose(more)}@if(finding.map().isPresent())

@template.table(table = finding.map().get())@endif