@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.index.Highlight
@param Highlight highlight
<div class="highlight">
<div>
<div class="long" tabindex="0" role="region" aria-label="matrix of ${highlight.run().summary().experiment()}">
<table class="matrix">
<thead><tr><td></td>@for(String column : highlight.matrix().columns())<th scope="col">${column}</th>@endfor</tr></thead>
<tbody>
@for(var row : highlight.matrix().rows())
<tr><th scope="row">${row.label()} <small>${row.varying()}</small></th>
@for(var slot : row.slots())
<td>@if(slot.isPresent())<a class="chip ${slot.get().mark().label()}" href="${highlight.run().link()}#c${slot.get().example()}"><b>${slot.get().mark().sign()}</b> ${slot.get().count()}</a>@endif</td>
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
<p class="legend quiet"><span>Tests on ${highlight.run().harness()}, ${ArchiveReport.date(highlight.run().summary().start())}</span>@for(var mark : highlight.matrix().marks()) <span>${mark.sign()} ${mark.meaning()}</span>@endfor</p>
</div>
@if(highlight.answer().isPresent())
<div><b>${highlight.answer().get().name()}</b>@template.answerTable(table = highlight.answer().get().table(Answer.ROWS_ON_A_SCREEN))</div>
@endif
</div>
