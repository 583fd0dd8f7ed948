@import dev.glomers.runner.report.Assets
@import dev.glomers.runner.report.serve.DirectoryPage
@param DirectoryPage page
!{String title = page.names().get(page.names().size() - 1);}
@template.page(assets = Assets.DIRECTORY, title = title, content = @`
<header class="bar">
<nav aria-label="breadcrumbs"><a href="${page.ancestor(0)}"><b>Glomers</b></a>
@for(int depth = 1; depth < page.names().size(); depth++)
<span class="quiet">/</span> <a href="${page.ancestor(depth)}">${page.names().get(depth - 1)}</a>
@endfor
</nav>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
<section class="answer">
<h1>${title}</h1>
@if(!page.progress().isEmpty())
<p class="headline">${page.progress()}</p>
@elseif(!page.report().isEmpty())
<p class="headline"><a href="${page.report()}">Read the report</a></p>
@endif
</section>
<section>
<h2>Files</h2>
<div class="scroll" tabindex="0" role="region" aria-label="files">
<table class="plain">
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
</main>`)
