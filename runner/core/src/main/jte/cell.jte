@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.archive.CellDetail
@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.runner.archive.HarnessKind
@import dev.glomers.runner.report.CellPage
@import dev.glomers.runner.report.ServiceTable
@import dev.glomers.runner.report.chart.Figure
@import dev.glomers.runner.report.format.CheckedExpectation
@import dev.glomers.runner.report.format.SafeText
@import dev.glomers.runner.report.command.FailureHints
@import dev.glomers.runner.report.command.RerunCommands
@import dev.glomers.runner.report.command.TestHints
@import dev.glomers.runner.report.CellFiles
@import dev.glomers.runner.report.chart.TimeSeriesPicture
@import dev.glomers.runner.archive.Archive
@import dev.glomers.runner.report.format.StatusMark
@import dev.glomers.runner.archive.RunManifest
@import dev.glomers.runner.archive.CellRecord
@import dev.glomers.runner.archive.Metric
@import dev.glomers.runner.report.format.Numbers
@import dev.glomers.runner.archive.EngineNames
@param CellPage page
!{CellRecord cell = page.cell();}
!{RunManifest manifest = page.run().manifest();}
!{StatusMark mark = StatusMark.of(cell);}
!{var charts = TimeSeriesPicture.of(page.detail().courseInForce());}
!{var drawings = CellFiles.drawings(Archive.cellFolder(page.run().directory(), page.cell().id()));}
!{var plots = CellFiles.plots(Archive.cellFolder(page.run().directory(), page.cell().id()));}
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self' file: 'unsafe-inline'; script-src 'self' file:; img-src 'self' file: data:; frame-src 'self' file:">
<meta name="color-scheme" content="light dark">
<title>${page.label()}: ${manifest.experiment()} ${manifest.runId()}</title>
<link rel="stylesheet" href="../../report-files/cell.css">
</head>
<body class="cell">
<a class="skip" href="#verdict">Skip to the verdict</a>
<header class="bar">
<p><b>Glomers</b> <a href="../../../../index.html">all runs</a> <span class="quiet">/</span> <a href="${page.report()}">${manifest.experiment()}</a> <span class="quiet">${manifest.runId()}</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
<nav class="neighbours" aria-label="other tests">
@if(page.previous() != null)
<a rel="prev" href="${page.previous().href()}">‹ ${page.previous().label()}</a>
@endif
@if(page.next() != null)
<a rel="next" href="${page.next().href()}">${page.next().label()} ›</a>
@endif
</nav>
<section class="answer" id="verdict">
<h1><b class="sign ${mark.label()}">${mark.sign()}</b> ${page.label()}</h1>
@if(cell.reusedFrom() != null)
<p class="quiet" id="reused">This test did not run again, because nothing had changed. Its result is that of <a href="${page.origin()}">${cell.reusedFrom()}</a>.</p>
@endif
@if(page.beginsWithCause())
!{String cause = page.explanation().lines().findFirst().orElse("");}
<p class="trouble cause"><b>${cause}</b>${page.explanation().substring(cause.length())}</p>
@endif
@if(!drawings.isEmpty())
<div id="wrong">
<figure class="drawing">
<a href="${drawings.get(0).page()}"><img src="${drawings.get(0).picture()}" alt="${drawings.get(0).meaning()}"></a>
</figure>
<ul>
@for(CellFiles.Drawing drawing : drawings)
<li><a href="${drawing.page()}">${drawing.meaning()}</a></li>
@endfor
</ul>
</div>
@elseif(page.picture() != null)
<iframe class="messages" src="${page.picture()}" sandbox="allow-scripts" title="The messages around the failure"></iframe>
@endif
@if(page.picture() != null)
<p><a href="${page.picture()}" target="_blank" rel="noopener">Open the diagram in a window of its own</a></p>
@endif
@for(CellFiles.Link log : page.logsOfFailure())
<p><a href="${log.path()}">${log.meaning()}</a></p>
@endfor
<p class="${page.beginsWithCause() ? null : "headline"}">${CellPage.verdict(cell)}</p>
@if(cell.basis() != null)
<p>${cell.basisInWords()}</p>
@endif
@if(!page.beginsWithCause() && !page.explanation().isEmpty())
<p class="trouble">${page.explanation()}</p>
@endif
@if(!page.listing().isEmpty())
<pre>${page.listing()}</pre>
@endif
@for(String warning : page.warnings())
<p class="trouble">warning: ${warning}</p>
@endfor
@if(!cell.expectations().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="expectations">
<table class="plain">
<thead><tr><th scope="col">expected</th><th scope="col">found</th><th scope="col"></th></tr></thead>
<tbody>
@for(CellRecord.ExpectationResult expectation : cell.expectations())
!{CheckedExpectation held = CheckedExpectation.of(cell, expectation);}
<tr class="${held.met() ? "met" : "missed"}"><th scope="row">${held.metric()} ${held.expected()}</th><td class="found">${held.found()}${held.distance().isEmpty() ? "" : ", " + held.distance()}</td><td><b>${held.met() ? "✓ met" : "✗ missed"}</b></td></tr>
@endfor
</tbody>
</table>
</div>
@endif
</section>

@if(!page.detail().lastWords().isEmpty())
<section id="last-words">
<h2>Last log lines of the affected nodes</h2>
@for(CellDetail.LastWords said : page.detail().lastWords())
<h3>${said.node()}, to stderr</h3>
<pre>${page.text(said)}</pre>
@endfor
</section>
@endif

!{var replays = RerunCommands.of(page.cell(), manifest, page.run().directory());}
@if(!replays.isEmpty())
<section id="again">
<h2>Run it again</h2>
@if(cell.replay() != null)
<p class="${cell.replay().isReproduced() ? "quiet" : "trouble"}">${SafeText.visible(cell.replay().inWords())}</p>
@endif
@template.rerun(ways = replays, seeds = RerunCommands.aboutSeeds(manifest, cell))
</section>
@endif

!{var hints = FailureHints.of(page.cell(), page.run().directory());}
@if(!hints.isEmpty())
<section id="inside">
<h2>Look into the failure</h2>
@if(replays.isEmpty())
<p class="quiet">${TestHints.whereToRun()}</p>
@endif
@for(FailureHints.Hint hint : hints)
<h3>${hint.purpose()}</h3>
<pre class="command">${hint.command()}</pre>
@endfor
</section>
@endif

@if(!charts.isEmpty())
<section id="charts">
$unsafe{Chart.shapes()}
@for(Figure figure : charts)
@template.figure(figure = figure)
@endfor
</section>
@endif

@if(!plots.isEmpty())
<section id="plots">
<h2>Jepsen's plots</h2>
@for(CellFiles.Link plot : plots)
<figure class="drawing">
<a href="${plot.path()}"><img src="${plot.path()}" alt="${plot.meaning()}"></a>
</figure>
@endfor
</section>
@endif
@if(!page.detail().impacts().isEmpty() || !cell.faultEffects().isEmpty())
<section id="faults">
<h2>Faults</h2>
@for(var effect : cell.faultEffects())
<p>${effect.sentence()}</p>
@endfor
@if(!page.detail().impacts().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="faults">
<table class="plain">
<thead><tr><th scope="col">fault</th><th scope="col">time</th>@if(page.knowsVictims())<th scope="col">nodes hit</th>@endif<th scope="col">connected majority</th><th scope="col">without service</th></tr></thead>
<tbody>
@for(var impact : page.detail().impacts())
<tr><th scope="row">${impact.kind()}</th><td>${UnitFormat.threeDigits(impact.from())}–${UnitFormat.threeDigits(impact.to())} s</td>@if(page.knowsVictims())<td class="victims">${impact.nodes().isEmpty() ? Numbers.NOTHING : String.join(", ", impact.nodes())}</td>@endif<td>${impact.majorityInWords()}</td><td>${impact.downtime() == 0 ? Numbers.NOTHING : UnitFormat.threeDigits(impact.downtime()) + " s"}${impact.isShared() ? ", with other faults" : ""}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(page.keptAllRoutes())
<p>The partitions cut direct links, but all nodes could still reach each other through other nodes.</p>
@endif
</section>
@endif

<section id="parameters">
<h2>Parameters</h2>
<dl class="facts">
@for(var entry : cell.parameters().entrySet())
<div><dt>${entry.getKey()}</dt><dd>${entry.getValue()}</dd></div>
@endfor
</dl>
</section>

@if(!cell.metrics().isEmpty() || !page.detail().byFunction().isEmpty() || !page.detail().network().isEmpty())
<section id="figures">
<h2>Metrics</h2>
<dl class="facts">
@for(Metric metric : Metric.values())
@if(cell.metric(metric) != null)
<div><dt title="${metric.label()}">${metric.words()}</dt><dd>${Numbers.withUnitOf(cell, metric)}</dd></div>
@endif
@endfor
</dl>
@if(!page.detail().byFunction().isEmpty())
<h3>Ops by function</h3>
<div class="scroll" tabindex="0" role="region" aria-label="ops by function">
<table class="plain figures">
<thead><tr><th scope="col">f</th><th scope="col">ended</th><th scope="col">ok</th><th scope="col">fail</th><th scope="col">info</th></tr></thead>
<tbody>
@for(CellDetail.OpCounts it : page.detail().byFunction())
<tr><th scope="row">${it.f()}</th><td>${UnitFormat.count(it.count())}</td><td>${UnitFormat.count(it.ok())}</td><td>${UnitFormat.count(it.fail())}</td><td>${UnitFormat.count(it.info())}</td></tr>
@endfor
</tbody>
</table>
</div>
<p class="quiet">An op that ended with ok succeeded. With fail, it had no effect. With info, it is indeterminate: it may or may not have taken effect.</p>
@endif
@if(!page.detail().network().isEmpty())
<h3>Messages</h3>
<div class="scroll" tabindex="0" role="region" aria-label="messages">
<table class="plain figures">
<thead><tr><th scope="col">among</th><th scope="col">sent</th><th scope="col">received</th><th scope="col">messages</th><th scope="col">per op</th></tr></thead>
<tbody>
@for(CellDetail.Traffic it : page.detail().network())
<tr><th scope="row">${it.among()}</th><td>${UnitFormat.count(it.sent())}</td><td>${UnitFormat.count(it.received())}</td><td>${UnitFormat.count(it.messages())}</td><td>${it.perOp() == null ? "–" : UnitFormat.threeDigits(it.perOp())}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(!page.detail().services().isEmpty())
!{ServiceTable services = new ServiceTable(page.detail().services());}
<h3>Requests to services</h3>
<div class="scroll" tabindex="0" role="region" aria-label="requests to services">
<table class="plain figures">
<thead><tr><th scope="col">request</th><th scope="col">answered</th>@for(String outcome : services.outcomes())<th scope="col">${outcome}</th>@endfor</tr></thead>
<tbody>
@for(ServiceTable.Row row : services.rows())
<tr><th scope="row">${row.service()} ${row.type()}</th><td>${UnitFormat.count(services.total(row))}</td>@for(String outcome : services.outcomes())<td>${services.text(row, outcome)}</td>@endfor</tr>
@endfor
</tbody>
</table>
</div>
@endif
</section>
@endif

<section id="files">
<h2>Files</h2>
<ul>
@for(CellFiles.Link file : page.files())
<li><a href="${page.address(file.path())}">${file.path()}</a>@if(!file.meaning().isEmpty()) <span class="quiet">${file.meaning()}</span>@endif</li>
@endfor
</ul>
@if(!page.logs().isEmpty())
<p id="logs">The log of each node:@for(CellFiles.Link log : page.logs()) <a href="${log.path()}">${log.meaning()}</a>@endfor</p>
@endif
@if(!page.logsCommand().isEmpty())
<p class="quiet">This command prints the logs, ops and faults with their times:</p>
<pre class="command">${page.logsCommand()}</pre>
@endif
@if(!page.unpacking().isEmpty())
<p class="quiet">Files with the ending .gz are packed. glomers serve shows them unpacked, and this command unpacks them:</p>
<pre class="command">${page.unpacking()}</pre>
@endif
</section>

<section id="provenance">
<h2>Provenance</h2>
<dl class="facts">
<div><dt>engine</dt><dd>${EngineNames.shown(cell.engine(), cell.harness())}</dd></div>
<div><dt>ran on</dt><dd>${HarnessKind.shown(cell.harness())}</dd></div>
@if(cell.maelstromVerdict() != null)
<div><dt>Maelstrom's verdict</dt><dd>${cell.maelstromVerdict().label()}</dd></div>
@endif
<div><dt>the test's seed</dt><dd>${cell.seed() == null ? "–" : cell.seed().toString()}</dd></div>
<div><dt>exit code</dt><dd>${cell.exitCode() == null ? "–" : cell.exitCode().toString()}</dd></div>
<div><dt>started</dt><dd>${cell.knownStart().map(time -> time.truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString()).orElse("–")}</dd></div>
<div><dt>took</dt><dd>${cell.measuredDuration().map(Numbers::duration).orElse("–")}</dd></div>
<div><dt>test</dt><dd>${cell.id()}</dd></div>
</dl>
</section>
</main>
<script src="../../report-files/cell.js"></script>
</body>
</html>
