@import dev.glomers.runner.report.sidebyside.SideBySide
@param SideBySide.Heading heading
@if(!heading.colour().isEmpty())<i class="swatch" style="background:${heading.colour()}"></i>@endif
@if(heading.link().isEmpty())${heading.name()}@else<a href="${heading.link()}">${heading.name()}</a>@endif
