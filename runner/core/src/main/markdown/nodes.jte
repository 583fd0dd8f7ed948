@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.report.ChallengeResult
@import dev.glomers.runner.report.format.Markdown
@import dev.glomers.runner.report.NodeTable
@import dev.glomers.runner.support.DisplayWidth
@param NodeTable nodes
@param int mostRows
@param boolean isLinked
| node | passed |@for(NodeTable.Challenge challenge : nodes.challenges()) ${challenge.name()} |@endfor
| --- | --- |@for(NodeTable.Challenge challenge : nodes.challenges()) --- |@endfor
@for(NodeTable.Row row : nodes.rows().subList(0, Math.min(mostRows, nodes.rows().size())))
| **${DisplayWidth.clipped(row.node(), 80)}** | ${row.rate().isEmpty() ? "–" : row.rate().ofTotal()} |@for(ChallengeResult result : row.slots()) $unsafe{result.markdown(isLinked)} |@endfor
@endfor
| all nodes | ${nodes.perfect()}/${nodes.rows().size()} |@for(int column = 0; column < nodes.challenges().size(); column++) ${nodes.rate(column).isEmpty() ? "–" : nodes.rate(column).ofTotal()} |@endfor
@if(nodes.rows().size() > mostRows)


And ${UnitFormat.count(nodes.rows().size() - mostRows)} more nodes, in the report.
@endif
@if(!nodes.figures().isEmpty())


Metrics: ${String.join("; ", nodes.figures())}.
@endif
