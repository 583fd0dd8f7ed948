@import dev.glomers.runner.report.ChartSection
@import dev.glomers.runner.report.sidebyside.SideBySide
@param ChartSection.Designs designs
!{SideBySide table = designs.comparison().table();}
<div class="designs">
<div>
@template.sideBySide(table = table)
<p class="quiet">${table.note()}</p>
<ul>
@for(String sentence : designs.comparison().sentences())
<li>${sentence}</li>
@endfor
</ul>
</div>
@if(designs.tradeoff().isPresent())
@template.figure(figure = designs.tradeoff().get())
@endif
</div>
