@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.Page
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Choice
@import dev.glomers.runner.report.index.Highlight
@param Highlight highlight
!{var finding = highlight.finding().orElse(null);}
<div class="highlight">
<div>
@for(String sentence : highlight.answer().failures())
<p class="claim">${sentence}</p>
@endfor
@if(highlight.answer().choice().isPresent())
!{Choice choice = highlight.answer().choice().get();}
<p class="claim">${highlight.answer().prefix()}@template.claim(sentence = choice.sentence())</p>
<p>${choice.details()}</p>
@elseif(finding != null)
<p class="claim">@template.claim(sentence = finding.sentence())</p>
<p>${finding.qualifications()}</p>
@endif
@for(Answer other : highlight.choices())
<p class="claim">${other.prefix()}@template.claim(sentence = other.lead())</p>
@endfor
<p class="quiet">From @if(!highlight.answer().name().isEmpty())${highlight.answer().name()} in @endif<a href="${highlight.run().link().isEmpty() ? null : highlight.run().link()}">the run on ${highlight.run().harness()}, ${ArchiveReport.date(highlight.run().summary().start())}</a></p>
</div>
@if(finding != null)
<div class="chart">$unsafe{Page.chart(finding).html()}</div>
@endif
</div>
