@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.format.Numbers
@import dev.glomers.runner.report.format.ProvenanceLines
@import dev.glomers.runner.report.index.ListedRun
@import dev.glomers.runner.report.index.RunSeries
@import dev.glomers.runner.report.index.Trend
@param RunSeries series
<h3>${series.heading()} <span class="quiet">${ArchiveReport.date(series.runs().get(0).summary().start())} to ${ArchiveReport.date(series.newest().summary().start())}</span></h3>
<div class="long" tabindex="0" role="region" aria-label="${series.heading()}">
<dl class="trends">
@for(RunSeries.Row row : series.shown())
<dt>${row.label()}</dt>
@for(Trend trend : row.trends())
<dd>
<svg viewBox="-40 -6 ${Trend.WIDTH + 44} ${Trend.HEIGHT + 12}" width="${Trend.WIDTH + 44}" role="img" aria-label="${trend.words()}">
<path d="M0 0H${Trend.WIDTH}M0 ${Trend.HEIGHT}H${Trend.WIDTH}"></path><text x="-6" y="4">${Numbers.figure(trend.metric(), trend.top())}</text><text x="-6" y="${Trend.HEIGHT + 4}">0</text><polyline points="${trend.line()}"></polyline>
@for(Trend.Point point : trend.points())
!{ListedRun run = series.runs().get(point.run());}
<a href="${run.link().isEmpty() ? null : run.link()}" tabindex="-1"><circle cx="${trend.x(point)}" cy="${trend.y(point.value())}" r="2"><title>${trend.text(point)}, ${ArchiveReport.date(run.summary().start())} ${ProvenanceLines.version(run.summary().provenance())}</title></circle></a>
@endfor
</svg>
<span><b>${trend.text(trend.points().get(trend.points().size() - 1))}</b> <small>${trend.metric().words()}</small></span>
</dd>
@endfor
@endfor
</dl>
</div>
<p class="quiet">A dot is the mean of a run's valid tests, without faults if it has such tests. The line moves only at a clear change.@if(series.shown().size() < series.rows().size()) These are ${series.shown().size()} of ${series.rows().size()} rows.@endif</p>
