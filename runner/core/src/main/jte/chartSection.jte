@import dev.glomers.runner.report.ChartSection
@import dev.glomers.runner.report.answer.Answer
@param ChartSection section
@param String setup
@param boolean isFirst
<div class="case">
@if(!section.heading().isEmpty())
<h2>${section.heading()}</h2>
@endif
@if(section.answer() != null)
@for(String sentence : section.answer().sentences())
<p class="finding">${sentence}</p>
@endfor
<div class="designs">
<div>
@template.answerTable(table = section.answer().table(Answer.ROWS_ON_A_SCREEN), colours = section.colours())
</div>
@if(section.tradeoff().isPresent())
@template.figure(figure = section.tradeoff().get())
@endif
</div>
@endif
@if(!setup.isEmpty())
<p class="setup quiet">${setup}</p>
@endif
<div class="chart tests">
<header>
$unsafe{section.legendHtml()}
@if(isFirst)
<p class="keys"><i>A dot is one test, and opens it. Lines mark the means of valid tests.</i></p>
@endif
</header>
<div class="metrics of-${section.entries().size()}">
@for(ChartSection.Entry entry : section.entries())
<figure>
$unsafe{entry.chart().panelsHtml()}
</figure>
@endfor
</div>
</div>
!{var fullTable = section.fullTable();}
@if(fullTable.isPresent())
<details class="settings">
<summary>More configurations</summary>
@template.answerTable(table = fullTable.get(), colours = section.colours())
</details>
@endif
@if(section.listsSetups())
<details>
<summary>The set-up of each case</summary>
<dl class="facts">
@for(var ofCase : section.setups().entrySet())
<div><dt>${ofCase.getKey()}</dt><dd>${ofCase.getValue()}</dd></div>
@endfor
</dl>
</details>
@endif
</div>
