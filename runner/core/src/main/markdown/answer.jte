@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.AnswerTable
@import dev.glomers.runner.report.format.Markdown
@param Answer answer
!{AnswerTable table = answer.table();}
@for(String sentence : answer.sentences())
$unsafe{Markdown.prose(sentence)}

@endfor
| |@for(String column : table.columns()) ${column} |@endfor
| --- |$unsafe{" --- |".repeat(table.columns().size())}
@for(AnswerTable.Row row : table.rows())
| ${row.text()} |@for(AnswerTable.Entry entry : row.entries()) @if(entry.isBest())**${entry.text()}**@else${entry.text()}@endif@if(!entry.ratio().isEmpty()) (${entry.ratio()})@endif |@endfor
@endfor


$unsafe{Markdown.prose(table.noteWithBold())}
