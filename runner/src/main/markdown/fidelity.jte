@import dev.glomers.runner.report.compare.FidelityReport
@import java.util.List
@param FidelityReport page
- Maelstrom: ${page.runs().get(0)}
- Simulator: ${page.runs().get(1)}

**Verdicts: ${page.verdicts()}.**

@for(var table : page.tables().entrySet())
### ${table.getKey()}

| cell | Maelstrom | simulator | difference | why |
| --- | --- | --- | --- | --- |
@for(List<String> row : table.getValue())
|@for(String value : row) ${value} |@endfor
@endfor


@endfor
