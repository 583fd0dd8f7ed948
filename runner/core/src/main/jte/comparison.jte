@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.answer.CaseAnswer
@param Page page
!{CaseAnswer first = page.comparisonsOfCases().stream().findFirst().orElse(null);}
<section id="overview" data-metrics="${first == null ? null : String.join(" ", first.summary().choice().metrics())}">
@if(first == null || !first.name().isEmpty())
<h2>${first == null ? "Metrics" : first.name()}</h2>
@endif
@if(first != null)
@for(String sentence : first.sentences())
<p class="finding">${sentence}</p>
@endfor
@endif
<div class="comparison">
@if(first != null)
<div class="numbers">
@template.answerTable(table = first.table())
@if(first.isOpen() && page.run().manifest().canGrow() && page.addresses().hasPages())
<p class="quiet">More repeats may settle what is open: <code>glomers run --resume ${page.run().manifest().experiment()}/${page.run().manifest().runId()} <span class="whole">--repeats ${first.moreRepeats()}</span></code></p>
@endif
@if(!first.summary().isChosen())
<p class="quiet">To change this comparison, add a line like this to the experiment: <code>${first.key()}</code></p>
@endif
</div>
@endif
<div class="explorer">
<script type="application/json">$unsafe{page.explorerData()}</script>
@if(first != null)
$unsafe{page.chart(first).html()}
@endif
</div>
</div>
@if(first != null)
<p class="setup quiet">${page.hasOneTable() ? page.setupWithFaults() : page.setupOf(first)}</p>
@endif
@for(CaseAnswer other : page.comparisonsOfCases().stream().skip(1).toList())
!{var sentences = other.sentences();}
<details class="case">
<summary>${other.name()} <span>${sentences.isEmpty() ? "" : sentences.get(0)}</span></summary>
@for(String sentence : sentences.stream().skip(1).toList())
<p class="finding">${sentence}</p>
@endfor
@template.answerTable(table = other.table())
<p class="setup quiet">${page.setupOf(other)} <a href="${Page.explorerLink(other)}">Show it in the chart</a></p>
</details>
@endfor
</section>
