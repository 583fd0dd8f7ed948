@import dev.glomers.runner.archive.CellGroup
@import dev.glomers.runner.archive.Metric
@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.runner.report.format.Numbers
@import dev.glomers.runner.report.PublishedComparison
@import dev.glomers.runner.report.FailedTests
@import dev.glomers.runner.report.RunConclusion
@import dev.glomers.runner.report.format.CheckedExpectation
@import dev.glomers.runner.report.format.StatusMark
@import dev.glomers.runner.report.RunConclusion.MissedExpectation
@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.RunWarnings
@import dev.glomers.runner.archive.CellRecord
@import dev.glomers.runner.archive.RunClock
@import dev.glomers.runner.archive.RunManifest
@import dev.glomers.runner.report.format.ProvenanceLines
@import dev.glomers.runner.report.Assets
@param Page page
!{RunManifest manifest = page.run().manifest();}
@template.page(assets = Assets.REPORT, title = manifest.experiment() + " " + manifest.runId() + ": " + page.answer().headline(), content = @`
<a class="skip" href="#tests">Skip to the table of tests</a>
<header class="bar">
<p><b>Glomers</b> <a href="../../index.html">all runs</a> <span class="quiet">/</span> <span>${manifest.experiment()}</span> <span class="quiet">${manifest.runId()} ${ProvenanceLines.inWords(manifest.provenance())}</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
$unsafe{Chart.shapes()}
<section class="answer${page.findings().isEmpty() ? "" : " before-findings"}">
<h1>${manifest.question()}</h1>
<div class="verdict">
<p class="headline"><b class="sign ${page.answer().mark().label()}">${page.answer().mark().sign()}</b> ${page.answer().headline()}</p>
<nav aria-label="parts of the report"><a href="#tests">All tests</a> <a href="../../index.html#of-${manifest.experiment()}">History</a> <a href="cells.csv">cells.csv</a>@if(!page.effects().isEmpty()) <a href="effects.csv">effects.csv</a>@endif</nav>
</div>
@for(String annotation : ProvenanceLines.annotations(manifest.provenance()))
<p class="remark note">${annotation}</p>
@endfor
<p class="setup quiet">${page.setup()}</p>
@if(!page.faultCaveat().isEmpty())
<p class="remark">${page.faultCaveat()}</p>
@endif
@for(String sentence : page.answer().sentences())
<p class="remark">${sentence}</p>
@endfor
@if(!page.answer().failures().isEmpty())
<ul class="failures">
@for(FailedTests failed : page.answer().firstFailures())
<li><b class="sign ${failed.mark().label()}">${failed.mark().sign()}</b> <a href="${page.link(failed.first())}">${failed.label()}</a>: ${failed.words()}</li>
@endfor
@if(!page.answer().furtherFailures().isEmpty())
<li>${page.answer().furtherFailures()}</li>
@endif
</ul>
@endif
@if(!page.contents().isEmpty())
<ol class="contents" aria-label="findings">
@for(Page.Entry entry : page.contents())
<li><a href="#${entry.anchor()}">${entry.title()}</a>: ${entry.sentence()}</li>
@endfor
</ol>
@endif
@if(!page.answer().misses().isEmpty())
<details class="misses" open="${!page.areMissesInAnswer() && page.answer().misses().size() + page.answer().failures().size() <= RunConclusion.MAX_LINES}">
<summary>Missed expectations: ${page.answer().misses().size()}</summary>
<ul>
@for(MissedExpectation miss : page.answer().misses())
<li><a href="${page.link(miss.cell())}">${page.variation().label(miss.cell())}</a>: ${miss.words()}</li>
@endfor
</ul>
</details>
@endif
@if(!page.experimentWarnings().isEmpty())
<div class="warnings">
<h2>Warnings about the experiment</h2>
<ul>
@for(String warning : page.experimentWarnings())
<li>${warning}</li>
@endfor
</ul>
</div>
@endif
!{RunWarnings warnings = page.warnings();}
@if(!warnings.all().isEmpty())
<details class="warnings" id="warnings" open="${warnings.all().size() == 1}">
<summary>${warnings.heading()}</summary>
<ul>
@for(RunWarnings.Warning warning : warnings.listed())
<li><a href="${page.link(warning.cells().get(0))}">${page.variation().label(warning.cells().get(0))}</a>${warning.others()}: ${warning.text()}</li>
@endfor
@if(warnings.listed().size() < warnings.all().size())
<li>cells.csv has the other warnings.</li>
@endif
</ul>
</details>
@endif
</section>

@if(!page.answers().isEmpty())
@template.comparison(page = page)
@endif

@if(page.nodes() != null)
@template.nodeTable(nodes = page.nodes(), addresses = page.addresses(), legend = page.answer().marks().keySet())
@else
!{var cards = page.cards();}
@if(!cards.isEmpty())
<section id="verdicts">
<h2>${cards.size() < page.run().cells().size() ? "Other cases" : page.variation().named() ? "Cases" : "Verdicts"}</h2>
<ol class="cases">
@for(CellRecord cell : cards)
!{StatusMark mark = StatusMark.of(cell);}
<li class="${mark.label()}">
<a href="${page.link(cell)}"><b class="sign ${mark.label()}">${mark.sign()}</b> <strong>${page.variation().label(cell)}</strong> <span>${cell.parameters().getOrDefault("workload", "–")}</span> <em>${cell.status().label()}${mark == StatusMark.EXPECTED ? ", as expected" : ""}</em></a>
@if(!cell.expectations().isEmpty())
<ul>
@for(CellRecord.ExpectationResult expectation : cell.expectations())
!{CheckedExpectation held = CheckedExpectation.of(cell, expectation);}
<li class="${held.met() ? "met" : "missed"}"><b>${held.met() ? "✓" : "✗"}</b> <span>${held.metric()} ${held.expected()}</span> <span class="found">${held.foundInWords()}</span>
</li>
@endfor
</ul>
@endif
</li>
@endfor
</ol>
</section>
@endif
@endif

@template.programs(run = page.run())
@if(!page.comparisons().isEmpty())
<section id="records">
<h2>Compared with published results</h2>
<table class="records">
<thead><tr><th scope="col">case</th><th scope="col">metric</th><th scope="col">published</th><th scope="col">here</th><th scope="col">ratio</th><th scope="col">published by</th></tr></thead>
<tbody>
@for(PublishedComparison it : page.comparisons())
<tr class="${it.isBetter() ? "better" : ""}">
<th scope="row"><a href="${page.link(it.cell())}">${page.variation().label(it.cell())}</a></th>
<td class="figure">${it.metric().words()}</td>
<td class="published">${Numbers.withUnit(it.metric(), it.published().value())}</td>
<td class="here">${it.found()}</td>
<td class="distance">${it.ratio()}</td>
<td class="by">@if(it.published().source().isEmpty())${it.published().by()}@else<a href="${it.published().source()}" rel="noreferrer">${it.published().by()}</a>@endif@if(!it.published().note().isEmpty()) <span class="quiet">${it.published().note()}</span>@endif</td>
</tr>
@endfor
</tbody>
</table>
</section>
@endif

@if(page.hasOnlyExplorer())
@template.comparison(page = page)
@endif

<section id="tests">
@if(page.nodes() == null)
<h2>Tests</h2>
<p class="quiet">${CellRecord.DEFINITION} ${CellGroup.DEFINITION}</p>
@template.cellTable()
@else
<details>
<summary>All ${page.run().cells().size()} tests, with all metrics</summary>
@template.cellTable()
</details>
@endif
</section>

<section id="provenance">
<h2>Provenance</h2>
<details>
<summary>The command, the versions and the machine</summary>
<dl class="facts">
@for(var fact : ProvenanceLines.of(manifest).entrySet())
<div><dt>${fact.getKey()}</dt><dd>${fact.getValue()}</dd></div>
@endfor
</dl>
</details>
<details>
<summary>The experiment file</summary>
<pre>${manifest.publishedSource()}</pre>
</details>
<details>
<summary>What the metrics measure</summary>
<dl class="facts">
<%-- A backtick itself would end the page. --%>
@for(Metric metric : Metric.reported())
<div><dt>${metric.label()}</dt><dd>${metric.help().replace("\u0060", "")}@if(!metric.path().isEmpty()) (:${String.join(" :", metric.path())} in results.edn)@endif</dd></div>
@endfor
</dl>
</details>
@if(RunClock.of(manifest) == RunClock.VIRTUAL)
<p class="quiet">All times are virtual, except how long a test took.</p>
@endif
</section>
</main>
<dialog id="detail" aria-labelledby="detail-title"></dialog>
<script type="application/json" id="run">$unsafe{page.data()}</script>`)
