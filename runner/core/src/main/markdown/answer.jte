<%-- What comes before the findings of a case. --%>
@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Choice
@import dev.glomers.runner.report.format.Markdown
@param Answer answer
@if(!answer.failures().isEmpty())
**$unsafe{Markdown.prose(String.join(" ", answer.failures()))}**

@endif
@if(answer.choice().isPresent())
!{Choice choice = answer.choice().get();}
**$unsafe{Markdown.prose(choice.sentence())}**$unsafe{choice.details().isEmpty() ? "" : " " + Markdown.prose(choice.details())}

@if(choice.map().isPresent())
@template.table(table = choice.map().get())

@endif
@endif