@import dev.glomers.checkers.text.Plural
@import dev.glomers.runner.archive.CellRecord
@import dev.glomers.runner.report.MarkdownTables
@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.RunConclusion
@import dev.glomers.runner.report.RunWarnings
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Finding
@import dev.glomers.runner.report.format.Markdown
@import java.util.List
@param Page page
!{var manifest = page.run().manifest();}
!{int most = page.nodes() == null ? 50 : 15;}
!{int mostWarnings = 20;}
!{List<CellRecord> cells = MarkdownTables.summarized(page);}
### ${page.sign() + " " + manifest.experiment() + ": " + page.answer().headline()}

${manifest.question()}

!{String metNothing = RunConclusion.faultsThatMetNothing(page.variation().cells()).orElse("");}
@if(!metNothing.isEmpty())
${metNothing}

@endif
@for(Answer answer : page.answers().stream().limit(3).toList())
@if(!answer.name().isEmpty())
#### ${answer.name()}

@endif
@if(!answer.failures().isEmpty() || answer.choice().isPresent())
@template.answer(answer = answer)

@endif
@for(Finding finding : answer.findings())
@template.finding(finding = finding)

@template.table(table = finding.textTable())

@endfor
@endfor
@if(page.nodes() != null)
@template.nodes(nodes = page.nodes(), mostRows = 50, isLinked = false)
@endif
@if(!cells.isEmpty())
$unsafe{MarkdownTables.summary(page, cells.subList(0, Math.min(most, cells.size())))}

@endif
@if(cells.size() > most)
And ${Plural.of(cells.size() - most, "test")} more, in the report.

@endif
!{RunWarnings warnings = page.warnings();}
@if(!warnings.all().isEmpty())
${warnings.heading()}:

@for(RunWarnings.Warning warning : warnings.all().stream().limit(mostWarnings).toList())
- **${page.variation().label(warning.cells().get(0)) + warning.others()}**: ${warning.text()}
@endfor


@if(warnings.all().size() > mostWarnings)
And ${Plural.of(warnings.all().size() - mostWarnings, "warning")} more, in the report.

@endif
@endif
${page.setup() + " · run " + manifest.runId()}
