@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.index.Highlight
@param Highlight highlight
<div class="highlight">
@for(String sentence : highlight.sentences())
<p>${sentence}</p>
@endfor
<p class="quiet">From @if(!highlight.name().isEmpty())${highlight.name()} in @endif<a href="${highlight.run().link().isEmpty() ? null : highlight.run().link()}">the run on ${highlight.run().harness()}, ${ArchiveReport.date(highlight.run().summary().start())}</a></p>
</div>
