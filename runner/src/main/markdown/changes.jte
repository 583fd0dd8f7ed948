@import dev.glomers.runner.report.compare.ChangeColumn
@import dev.glomers.runner.report.compare.ChangedMetric
@import dev.glomers.runner.report.compare.RunComparison
@import java.util.List
@param String title
@param RunComparison run
@param List<ChangedMetric> rows
!{List<ChangeColumn> columns = ChangeColumn.of(rows);}
## ${title}

|@for(ChangeColumn column : columns) ${column.title(run, rows)} |@endfor
|@for(ChangeColumn column : columns) --- |@endfor
@for(ChangedMetric row : rows)
|@for(ChangeColumn column : columns) @if(column == ChangeColumn.CELL)**${row.cell()}**@elseif(column == ChangeColumn.SIGN)$unsafe{column.text(row).strip()}@else${column.text(row)}@endif |@endfor
@endfor
