@import dev.glomers.runner.report.answer.AnswerTable
@import dev.glomers.runner.report.format.Markdown
@param AnswerTable table
| ${table.subheadings().size() > 1 ? table.headings().get(0) : ""} |@for(String column : table.columns()) ${column} |@endfor
| --- |$unsafe{" --: |".repeat(table.columns().size())}
@for(AnswerTable.Row row : table.rows())
| ${row.text()} |@for(AnswerTable.Entry entry : row.entries()) ${entry.text()}@if(!entry.remark().isEmpty()) (${entry.remark()})@endif |@endfor
@endfor
@if(!table.note().isEmpty())


$unsafe{Markdown.prose(table.note())}@endif