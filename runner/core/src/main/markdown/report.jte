@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.archive.CellRecord
@import dev.glomers.runner.archive.RunManifest
@import dev.glomers.runner.archive.RunManifest.PublishedRecord
@import dev.glomers.runner.report.format.CheckedExpectation
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Finding
@import dev.glomers.runner.report.FailedTests
@import dev.glomers.runner.report.RunConclusion
@import dev.glomers.runner.report.format.Markdown
@import dev.glomers.runner.report.RunWarnings
@import dev.glomers.runner.report.format.Numbers
@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.format.ProvenanceLines
@import dev.glomers.runner.report.PublishedComparison
@import dev.glomers.runner.report.RunConclusion.MissedExpectation
@import dev.glomers.runner.report.format.StatusMark
@import java.util.List
@param Page page
!{RunManifest manifest = page.run().manifest();}
!{List<MissedExpectation> misses = page.answer().misses();}
!{RunWarnings warnings = page.warnings();}
# ${manifest.question()}

**${page.answer().mark().sign()} ${page.answer().headline()}**@for(String sentence : page.answer().sentences()) ${sentence}@endfor

@if(!ProvenanceLines.annotations(manifest.provenance()).isEmpty())
${String.join(". ", ProvenanceLines.annotations(manifest.provenance()))}

@endif
!{String setup = (page.setup() + ". " + page.faultCaveat()).strip();}
@if(page.answers().isEmpty())
${setup}

@endif
@for(FailedTests failed : page.answer().firstFailures())
${failed.mark().sign()} **${failed.label()}**: ${failed.words()}

@endfor
@if(!page.answer().furtherFailures().isEmpty())
${page.answer().furtherFailures()}

@endif
@if(!misses.isEmpty() && !page.areMissesInAnswer())
Missed:

@for(MissedExpectation miss : misses.subList(0, Math.min(RunConclusion.MAX_LINES, misses.size())))
- **${page.variation().label(miss.cell())}**: ${miss.words()}
@endfor


@if(misses.size() > RunConclusion.MAX_LINES)
And ${UnitFormat.count(misses.size() - RunConclusion.MAX_LINES)} more, in [cells.csv](cells.csv).

@endif
@endif
@if(!page.experimentWarnings().isEmpty())
Warnings about the experiment:

@for(String warning : page.experimentWarnings())
- ${warning}
@endfor


@endif
@for(Answer answer : page.answers())
@if(!answer.name().isEmpty())
## ${answer.name()}

@endif
@if(!answer.failures().isEmpty() || answer.choice().isPresent())
@template.answer(answer = answer)

@endif
@for(Finding finding : answer.findings())
@template.finding(finding = finding)

![${Page.chart(finding).title()}]($unsafe{page.chartFile(finding)})

@template.table(table = finding.textTable())

@if(!finding.notes().isEmpty())
$unsafe{Markdown.prose(String.join(" ", finding.notes()))}

@endif
@endfor
@if(!answer.name().isEmpty())
Setup: ${page.setupOf(answer)}

@endif
@endfor
@if(!page.answers().isEmpty())
## Setup

${setup}

@endif
@if(page.nodes() != null)
## Nodes

@template.nodes(nodes = page.nodes(), mostRows = Integer.MAX_VALUE, isLinked = page.addresses().hasPages())
$unsafe{page.legend()}

For a spreadsheet: [grades.csv](grades.csv). [report.html](report.html) can sort the table, and links to a page for the author of each node.

@elseif(!page.cases().isEmpty())
## Cases

| case | workload | status | expectations |
| --- | --- | --- | --- |
@for(CellRecord cell : page.cases())
| **$unsafe{page.linked(cell)}** | ${cell.parameters().getOrDefault("workload", "–")} | $unsafe{StatusMark.of(cell).sign()} $unsafe{cell.status().label()} | @for(int i = 0; i < cell.expectations().size(); i++)!{CheckedExpectation held = CheckedExpectation.of(cell, cell.expectations().get(i));}@if(i > 0)<br>@endif${held.met() ? "✓" : "✗"} ${held.metric() + " " + held.expected() + (held.foundInWords().isEmpty() ? "" : ": " + held.foundInWords())}@endfor@if(cell.expectations().isEmpty())–@endif |
@endfor


$unsafe{page.legend()}

@endif
@if(!page.comparisons().isEmpty())
## Compared with published results

| case | metric | published | here | ratio | published by |
| --- | --- | --- | --- | --- | --- |
@for(PublishedComparison it : page.comparisons())
!{PublishedRecord published = it.published();}
| **${page.variation().label(it.cell())}** | $unsafe{it.metric().label()} | ${Numbers.withUnit(it.metric(), it.published().value())} | ${it.found()} | ${it.ratio()} | @if(published.source().isEmpty())${published.by()}@else$unsafe{Markdown.link(Markdown.escape(published.by()), published.source())}@endif@if(!published.note().isEmpty()): ${published.note()}@endif |
@endfor


@endif
@if(!warnings.all().isEmpty())
## ${warnings.heading()}

@for(RunWarnings.Warning warning : warnings.all().stream().limit(3).toList())
- **$unsafe{page.linked(warning.cells().get(0))}**$unsafe{warning.others()}: ${warning.text()}
@endfor


@endif
## Data

- [cells.csv](cells.csv) has each test with its verdict, metrics and warnings.
@if(page.isRepeated())
- [groups.csv](groups.csv) has the pass rate and the spread of each configuration.
@endif
@if(!page.effects().isEmpty())
- [effects.csv](effects.csv) has each effect with its interval.
@endif
- [report.html](report.html) has all tables, and the versions and the machine of this run.
- The command was $unsafe{Markdown.code(ProvenanceLines.command(manifest))}, and the seed was ${manifest.seed()}.
