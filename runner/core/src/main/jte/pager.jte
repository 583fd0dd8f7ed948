@import dev.glomers.runner.report.serve.Pager
@param Pager<?> pager
@param String words
<nav class="pager" aria-label="other pieces">
<span>${words}</span>
@if(!pager.first().isEmpty())
<a href="${pager.first()}">« first</a>
@endif
@if(!pager.previous().isEmpty())
<a href="${pager.previous()}" rel="prev">‹ previous</a>
@endif
@if(!pager.next().isEmpty())
<a href="${pager.next()}" rel="next">next ›</a>
@endif
@if(!pager.last().isEmpty())
<a href="${pager.last()}">last »</a>
@endif
</nav>
