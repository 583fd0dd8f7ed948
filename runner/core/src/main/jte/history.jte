@import dev.glomers.runner.report.serve.HistoryPage
@param HistoryPage page
@template.frame(frame = page.frame(), content = @`
<section class="answer">
<h1>${page.frame().title()}</h1>
<form class="controls">
@for(HistoryPage.Choice choice : page.choices())
<label>${choice.name()} <select name="${choice.name()}"><option value="">all</option>
@for(String value : choice.values())
<option value="${value}" selected="${value.equals(choice.chosen())}">${value}</option>
@endfor
</select></label>
@endfor
<button>Show</button>
<a href="?raw">the file itself</a>
</form>
@if(!page.problem().isEmpty())
<p class="trouble">${page.problem()}</p>
@endif
@template.pager(pager = page.pager(), words = page.words())
</section>
<div class="scroll" tabindex="0" role="region" aria-label="ops">
<table class="plain ops">
<thead><tr><th scope="col">op</th><th scope="col">s</th><th scope="col">process</th><th scope="col">type</th><th scope="col">f</th><th scope="col">value</th><th scope="col">took</th></tr></thead>
<tbody>
@for(HistoryPage.Row row : page.pager().items())
<tr id="op${row.op().index()}"><th scope="row"><a href="${row.link()}">${row.op().index()}</a></th><td>${row.time()}</td><td>${row.op().process()}</td><td><b class="${row.mark()}">${row.op().type()}</b></td><td>${row.op().f()}</td><td class="value"><div>${row.value()}</div>@if(!row.error().isEmpty())<div class="error">${row.error()}</div>@endif</td><td>${row.took()}</td></tr>
@endfor
</tbody>
</table>
</div>
@template.pager(pager = page.pager(), words = page.words())
`)
