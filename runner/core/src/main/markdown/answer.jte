@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.AnswerTable
@param Answer answer
!{AnswerTable table = answer.table(Answer.ROWS_ON_A_SCREEN);}
@for(String sentence : answer.sentences())
${sentence}

@endfor
| ${table.title()} |@for(String column : table.columns()) ${column} |@endfor
| --- |$unsafe{" --- |".repeat(table.columns().size())}
@for(AnswerTable.Row row : table.rows())
@if(!row.block().isEmpty())
| **${row.block()}** |$unsafe{" |".repeat(row.entries().size())}
@endif
| ${row.text()} |@for(AnswerTable.Entry entry : row.entries()) @if(entry.isBest())**${entry.text()}**@else${entry.text()}@endif@if(!entry.ratio().isEmpty()) (${entry.ratio()})@endif |@endfor
@endfor


${table.noteWithBold()}
