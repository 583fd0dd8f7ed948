@import dev.glomers.checkers.text.Plural
@import dev.glomers.runner.report.CellAddresses
@import dev.glomers.runner.report.FaultSchedule
@import dev.glomers.runner.report.FaultSchedules
@param FaultSchedules schedules
@param CellAddresses addresses
!{int seconds = schedules.seconds();}
<section id="schedules">
<h2>Which faults did the tests get?</h2>
<dl class="schedules">
@for(FaultSchedule schedule : schedules.shown())
<dt><a href="${schedule.link(addresses)}">${Plural.of(schedule.cells().size(), "test")}</a></dt>
<dd>
@for(var lane : schedule.lanes())
<div class="lane">@for(FaultSchedule.Span span : lane)<span style="${FaultSchedules.position(span, seconds)}" title="${span.words()}">${span.label()}</span>@endfor</div>
@endfor
</dd>
@endfor
</dl>
<p class="quiet">Each row is a fault schedule, from 0 to ${seconds} s. ${schedules.note()}</p>
</section>
