@import dev.glomers.checkers.text.UnitFormat
@import dev.glomers.runner.report.FaultSchedule
@import dev.glomers.runner.report.FaultSchedules
@param FaultSchedules schedules
## ${FaultSchedules.HEADING}

| tests | fault schedule |
| --- | --- |
@for(FaultSchedule schedule : schedules.shown())
| ${UnitFormat.count(schedule.cells().size())} | ${schedule.words()} |
@endfor
@if(!schedules.note().isEmpty())


${schedules.note()}
@endif
