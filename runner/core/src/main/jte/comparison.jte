@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Finding
@param Page page
!{Answer first = page.answers().stream().findFirst().orElse(null);}
<section id="overview" data-metrics="${first == null ? null : String.join(" ", first.summary().choice().metrics())}">
@for(Answer answer : page.answers())
@if(!answer.name().isEmpty())
<h2>${answer.name()} <span class="quiet">${page.setupOf(answer)}</span></h2>
@endif
@if(!answer.failures().isEmpty())
<p class="claim failure">${String.join(" ", answer.failures())}</p>
@endif
@if(answer.choice().isPresent())
<div id="${page.anchorOfChoice(answer)}">
@template.choice(choice = answer.choice().get())
</div>
@endif
@for(Finding finding : answer.findings())
<div id="${page.anchor(finding)}" data-csv-name="${Page.csvName(finding)}">
@template.finding(finding = finding, addresses = page.addresses())
</div>
@endfor
@endfor
@if(first != null && !first.summary().isChosen() && first.choice().isEmpty())
<p class="quiet">To change this comparison, add a line like this to the experiment: <code>${first.key()}</code></p>
@endif
<div class="explorer" id="explorer">
<script type="application/json">$unsafe{page.explorerData()}</script>
</div>
</section>
