@import dev.glomers.runner.report.answer.Answer
@import dev.glomers.runner.report.answer.Choice
@import dev.glomers.runner.report.format.Markdown
@param Answer answer
!{Choice choice = answer.choice().orElse(null);}
!{String claim = (String.join(" ", answer.failures()) + " " + (choice == null ? "" : choice.sentence())).strip();}
**$unsafe{Markdown.prose(claim)}**$unsafe{choice == null || choice.details().isEmpty() ? "" : " " + Markdown.prose(choice.details())}@if(choice != null && choice.map().isPresent())

@template.table(table = choice.map().get())@endif