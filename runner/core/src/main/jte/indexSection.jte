@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.archive.HarnessKind
@import dev.glomers.runner.archive.HuntManifest.HuntOutcome
@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.format.ProvenanceLines
@import dev.glomers.runner.report.format.StatusMark
@import dev.glomers.runner.archive.EngineNames
@param ArchiveReport.Section section
<section class="experiment" id="of-${section.name()}">
<h2>${section.question()} <span class="quiet">${section.title()}</span></h2>
@for(ArchiveReport.Answer answer : section.answers())
<p><b class="sign ${answer.mark().label()}">${answer.mark().sign()}</b> @if(answer.link().isEmpty())${answer.verdict()}@else<a href="${answer.link()}">${answer.verdict()}</a>@endif <span class="quiet">${answer.origin()}</span></p>
@endfor
@if(section.highlight().isPresent())
@template.highlight(highlight = section.highlight().get())
@endif
$unsafe{section.history()}
@if(!section.rows().isEmpty())
!{boolean isCompared = section.rows().stream().anyMatch(row -> !row.comparisons().isEmpty());}
<div class="long" tabindex="0" role="region" aria-label="runs of ${section.title()}">
<table class="runs">
<thead><tr><th scope="col">began (UTC)</th><th scope="col">as expected</th><th scope="col">ran on</th><th scope="col">version</th>@if(isCompared)<th scope="col">compared</th>@endif<th scope="col"><span class="hidden">remark</span></th></tr></thead>
<tbody>
@for(ArchiveReport.Row row : section.rows())
<tr data-run="${row.name()}" data-configurations="${row.configurations()}">
<th scope="row">@if(row.link().isEmpty())${ArchiveReport.date(row.summary().start())}@else<a href="${row.link()}">${ArchiveReport.date(row.summary().start())}</a>@endif</th>
<td class="${row.mark().label()}"><b>${row.mark().sign()}</b> ${row.grade()}</td>
<td>${EngineNames.withHarness(row.summary().engine(), row.summary().harness())}</td>
<td class="commit">${ProvenanceLines.version(row.summary().provenance())}</td>
@if(isCompared)
<td class="compared">@for(var link : row.comparisons())<span><a href="${link.href()}">${link.text()}</a> </span>@endfor</td>
@endif
<td class="quiet">@if(row.summary().isQuick())<span class="quick" title="--quick shortened the tests of this run">quick</span> @endif${row.remark()}@if(!row.summary().note().isEmpty()) <span class="note">${row.summary().note()}</span>@endif</td>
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
