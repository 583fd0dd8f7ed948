@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.answer.AnswerTable
@import dev.glomers.runner.report.answer.Finding
@import dev.glomers.runner.report.CellAddresses
@param Finding finding
@param CellAddresses addresses
!{AnswerTable table = finding.table();}
!{var notes = finding.notes();}
<article class="finding">
<p class="claim">@template.claim(sentence = finding.sentence())</p>
<p>${finding.qualifications()} <span class="quiet">${finding.evidence()}</span></p>
@if(finding.map().isPresent())
@template.settingMap(map = finding.map().get())
@endif
<div class="figures">
<div class="chart">$unsafe{Page.chart(finding).html()}</div>
<div class="numbers">
@if(table.isLarge())
@template.answerTable(table = finding.briefTable(), metric = finding.metric(), addresses = addresses)
@else
@template.answerTable(table = table, metric = finding.metric(), addresses = addresses)
@endif
</div>
</div>
@if(table.isLarge())
<details><summary>All ${finding.contests().size()} settings</summary>
@template.answerTable(table = table, metric = finding.metric(), addresses = addresses)
</details>
@endif
<footer>
<a href="${Page.explorerLink(finding)}">Explore</a>
@if(!notes.isEmpty())
<details><summary>Notes</summary><p>${String.join(" ", notes)}</p></details>
@endif
</footer>
</article>
