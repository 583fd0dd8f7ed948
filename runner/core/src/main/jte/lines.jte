@import dev.glomers.runner.report.serve.LinesPage
@param LinesPage page
@template.frame(frame = page.frame(), content = @`
<section class="answer">
<h1>${page.frame().title()}</h1>
<form class="controls">
<label>lines with <input type="search" name="find" value="${page.find()}"></label>
<button>Show</button>
<a href="?raw">the file itself</a>
</form>
@template.pager(pager = page.pager(), words = page.words())
</section>
<ol class="lines">
@for(LinesPage.Line line : page.pager().items())
<li id="L${line.number()}"><a href="${page.find().isEmpty() ? "#L" + line.number() : line.link()}">${line.number()}</a><code>${line.text()}</code></li>
@endfor
</ol>
@template.pager(pager = page.pager(), words = page.words())
`)
