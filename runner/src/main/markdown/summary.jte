@import dev.glomers.checkers.text.Plural
@import dev.glomers.runner.archive.CellRecord
@import dev.glomers.runner.report.MarkdownTables
@import dev.glomers.runner.report.Page
@import java.util.List
@param Page page
!{var manifest = page.run().manifest();}
!{int most = page.nodes() == null ? 50 : 15;}
!{List<CellRecord> cells = MarkdownTables.summarized(page);}
### ${(page.isGood() ? "✓ " : "✗ ") + manifest.experiment() + ": " + page.answer().headline()}

${manifest.question()}

@if(page.nodes() != null)
@template.nodes(nodes = page.nodes(), mostRows = 50, isLinked = false)
@endif
@if(!cells.isEmpty())
$unsafe{MarkdownTables.summary(page, cells.subList(0, Math.min(most, cells.size())))}

@endif
@if(cells.size() > most)
And ${Plural.of(cells.size() - most, "cell")} more, in the report.

@endif
${page.measuredOn() + " Run " + manifest.runId() + ", engine " + manifest.engine() + "."}
