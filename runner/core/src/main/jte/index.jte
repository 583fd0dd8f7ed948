@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.archive.HarnessKind
@import dev.glomers.runner.archive.HuntManifest.HuntOutcome
@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.Assets
@import dev.glomers.runner.report.format.ProvenanceLines
@import dev.glomers.runner.report.format.StatusMark
@import dev.glomers.runner.archive.EngineNames
@param ArchiveReport page
@template.page(assets = Assets.INDEX, title = "Glomers: all runs", content = @`
<header class="bar">
<p><b>Glomers</b> <span>all runs</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
$unsafe{Chart.shapes()}
<section class="answer">
<h1>${page.title().isEmpty() ? "No runs yet" : page.title()}</h1>
<p class="about">Glomers runs experiments on solutions to the Gossip Glomers challenges. These are the results of each experiment.</p>
@if(page.title().isEmpty())
<p>glomers run EXPERIMENT makes one.</p>
@endif
@if(page.experiments().size() > 1)
<nav aria-label="experiments">
@for(ArchiveReport.Section section : page.experiments())
!{StatusMark mark = section.answers().get(0).mark();}
<span><b class="sign ${mark.label()}">${mark.sign()}</b> <a href="#of-${section.name()}">${section.name()}</a></span>
@endfor
</nav>
@endif
!{var saved = page.comparisonsIn(page.archive().folder());}
@if(!saved.isEmpty())
<p class="compared quiet">Comparisons: @for(var link : saved)<span><a href="${link.href()}">${link.text()}</a> </span>@endfor</p>
@endif
@for(String problem : page.problems())
<p class="trouble">${problem}</p>
@endfor
</section>
@for(ArchiveReport.Section section : page.experiments())
<section class="experiment" id="of-${section.name()}">
<h2>${section.question()} <span class="quiet">${section.name()}</span></h2>
@for(ArchiveReport.Answer answer : section.answers())
<p><b class="sign ${answer.mark().label()}">${answer.mark().sign()}</b> @if(answer.link().isEmpty())${answer.verdict()}@else<a href="${answer.link()}">${answer.verdict()}</a>@endif <span class="quiet">${answer.origin()}</span></p>
@endfor
@if(section.highlight().isPresent())
@template.highlight(highlight = section.highlight().get())
@endif
@if(!section.histories().isEmpty())
@template.runHistory(section = section)
@endif
@if(!section.rows().isEmpty())
!{boolean isCompared = section.rows().stream().anyMatch(row -> !row.comparisons().isEmpty());}
<div class="long" tabindex="0" role="region" aria-label="runs of ${section.name()}">
<table class="runs">
<thead><tr><th scope="col">began (UTC)</th><th scope="col">as expected</th><th scope="col">ran on</th><th scope="col">version</th>@if(isCompared)<th scope="col">compared</th>@endif<th scope="col"><span class="hidden">remark</span></th></tr></thead>
<tbody>
@for(ArchiveReport.Row row : section.rows())
<tr data-run="${row.name()}">
<th scope="row">@if(row.link().isEmpty())${ArchiveReport.date(row.summary().start())}@else<a href="${row.link()}">${ArchiveReport.date(row.summary().start())}</a>@endif</th>
<td class="${row.mark().label()}"><b>${row.mark().sign()}</b> ${row.grade()}</td>
<td>${EngineNames.withHarness(row.summary().engine(), row.summary().harness())}</td>
<td class="commit">${ProvenanceLines.version(row.summary().provenance())}</td>
@if(isCompared)
<td class="compared">@for(var link : row.comparisons())<span><a href="${link.href()}">${link.text()}</a> </span>@endfor</td>
@endif
<td class="quiet">@if(row.summary().isQuick())<span class="quick" title="--quick shortened the tests of this run">quick</span> @endif${row.remark()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(section.older() > 0)
<p class="quiet">and ${section.older()} older; glomers list shows them all</p>
@endif
@if(!section.hunts().isEmpty())
<table class="runs hunts">
<thead><tr><th scope="col">hunts (UTC)</th><th scope="col">found</th><th scope="col">tests</th><th scope="col">ran on</th><th scope="col">version</th><th scope="col"><span class="hidden">remark</span></th></tr></thead>
<tbody>
@for(ArchiveReport.HuntRow hunt : section.hunts())
!{HuntOutcome outcome = hunt.hunt().outcome();}
!{StatusMark mark = hunt.mark();}
<tr>
<th scope="row">@if(hunt.link().isEmpty())${ArchiveReport.date(hunt.hunt().run().start())}@else<a href="${hunt.link()}">${ArchiveReport.date(hunt.hunt().run().start())}</a>@endif</th>
<td class="${mark.label()}"><b>${mark.sign()}</b> ${outcome == null ? "" : outcome.describe()}</td>
<td>${outcome == null ? "" : UnitFormat.count(outcome.played()) + " tests"}</td>
<td>${HarnessKind.shown(hunt.hunt().run().harness())}</td>
<td class="commit">${ProvenanceLines.version(hunt.hunt().run().provenance())}</td>
<td class="quiet">${outcome == null ? "incomplete" : ""}</td>
</tr>
@endfor
</tbody>
</table>
@endif
</section>
@endfor
<div id="picked" role="status" data-served="${String.valueOf(page.isLive())}" hidden></div>
</main>`)
