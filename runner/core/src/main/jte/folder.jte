@import dev.glomers.runner.report.serve.DirectoryPage
@param DirectoryPage page
@template.frame(frame = page.frame(), content = @`
<section class="answer">
<h1>${page.state().isEmpty() ? page.frame().title() : page.state()}</h1>
@if(!page.report().isEmpty())
<p class="headline"><a href="${page.report()}">Read the report</a></p>
@endif
</section>
@if(page.isBeingWritten())
<div id="now" class="whole"></div>
@endif
<section>
<h2>Files</h2>
<div class="scroll" tabindex="0" role="region" aria-label="files">
<table class="plain files">
<thead><tr><th scope="col">name</th><th scope="col">bytes</th><th scope="col">changed (UTC)</th></tr></thead>
<tbody>
@for(DirectoryPage.Entry entry : page.entries())
<tr><th scope="row"><a href="${entry.address()}">${entry.name()}</a></th><td>${entry.size()}</td><td>${entry.date()}</td></tr>
@endfor
</tbody>
</table>
</div>
@if(page.more() > 0)
<p class="quiet">and ${page.more()} more</p>
@endif
</section>
`)
