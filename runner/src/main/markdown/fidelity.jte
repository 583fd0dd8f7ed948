@import dev.glomers.runner.report.compare.FidelityReport
@param FidelityReport page
- Maelstrom: ${page.runs().get(0)}
- Simulator: ${page.runs().get(1)}

**Verdicts: ${page.verdicts()}.**

@for(var table : page.tables())
$unsafe{table.markdown()}

@endfor
