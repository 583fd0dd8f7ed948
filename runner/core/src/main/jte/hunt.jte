@import dev.glomers.runner.archive.HuntFailure
@import dev.glomers.runner.report.hunt.ReportedFailure
@import dev.glomers.runner.report.hunt.HuntReport
@import dev.glomers.runner.archive.RunManifest
@import dev.glomers.runner.report.Assets
@import dev.glomers.runner.report.command.TestHints
@param HuntReport page
!{var checklist = page.checklist();}
!{RunManifest manifest = page.hunt().manifest().run();}
@template.page(assets = Assets.HUNT, title = manifest.experiment() + ": " + page.headline(), kind = "hunt", images = "'self' file: data:", content = @`
<header class="bar">
<p><b>Glomers</b> <a href="../../index.html">all runs</a> <span class="quiet">/</span> <span>${manifest.experiment()}</span> <span class="quiet">${manifest.runId()}</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
<section class="answer">
<h1>${manifest.question()}</h1>
<p class="headline"><b class="sign ${page.style()}">${page.sign()}</b> ${page.headline()}</p>
@for(var caveat : page.caveats(Integer.MAX_VALUE))
<p class="${caveat.isGap() ? "trouble" : null}">${caveat.text()}@if(!caveat.yaml().isEmpty()) <code>${caveat.yaml()}</code>@endif</p>
@endfor
@if(checklist.advice().isPresent())
<p>Next: ${checklist.advice().get()}</p>
@endif
<p><a href="#checklist">${checklist.counts()}</a></p>
@if(checklist.control().isPresent())
<p class="${checklist.control().get().isNoticed() ? "quiet" : "trouble"}">${checklist.control().get().describe()}</p>
@endif
@if(page.news() != null)
<h2>Since ${page.news().since()}</h2>
<ul class="changes">
@for(String line : page.news().changes())
<li>${line}</li>
@endfor
</ul>
@endif
</section>
@for(ReportedFailure find : page.finds())
!{HuntFailure.Small small = find.find().small();}
!{String known = find.find().known();}
<section class="find">
<h2><b class="sign ${known == null ? "bad" : "absent"}">${known == null ? "✗" : "known:"}</b> ${find.title()}</h2>
<p>${find.met()}.@if(known != null) <span class="quiet">${known}</span>@endif</p>
@if(!find.explanation().isEmpty())
<p class="trouble">${find.explanation()}</p>
@endif
@if(!find.listing().isEmpty())
<pre>${find.listing()}</pre>
@endif
@if(small != null)
<p>The failure shrinks to ${small.size()}. <a href="${find.address(".html")}">Open the space-time diagram</a></p>
@endif
@if(!find.again().isEmpty())
<p>${find.again()}</p>
@endif
@if(small != null && small.isDrawn())
<figure class="drawing"><a href="${find.address(".html")}"><img src="${find.address(".svg")}" alt="space-time diagram of the shrunk test"></a></figure>
@endif
@if(!find.evidence().isEmpty())
<p>Files of the test, which no seed can reproduce:</p>
<ul>
@for(var file : find.evidence().entrySet())
<li><a href="${file.getValue()}">${file.getKey()}</a></li>
@endfor
</ul>
@endif
@if(!find.scenario().isEmpty())
<details><summary>The scenario</summary>
<pre>${find.scenario()}</pre>
</details>
@endif
<details open><summary>Run it again</summary>
<p class="quiet">${TestHints.whereToRun()}</p>
@for(var command : find.commands().entrySet())
<p class="quiet">${command.getKey()}</p>
<pre class="command">${command.getValue()}</pre>
@endfor
</details>
@if(small != null && !small.test().isEmpty())
<details><summary>As a unit test</summary>
<pre>${small.test()}</pre>
</details>
@endif
@if(known == null)
<details><summary>To list it in known-failures.yaml</summary>
<pre>${find.entry()}</pre>
</details>
@endif
</section>
@for(ReportedFailure other : find.others())
<section class="find">
<h2><b class="sign ${known == null ? "bad" : "absent"}">${known == null ? "✗" : "known:"}</b> ${other.title()}</h2>
<p>Found in the same test, so the commands above also show it.</p>
<p class="trouble">${other.explanation()}</p>
@if(!other.listing().isEmpty())
<pre>${other.listing()}</pre>
@endif
</section>
@endfor
@endfor
<section id="checklist">
<h2>Coverage</h2>
<div class="scroll" tabindex="0" role="region" aria-label="coverage">
<table class="plain">
<thead><tr><th scope="col">item</th><th scope="col">status</th><th scope="col">why</th></tr></thead>
<tbody>
@for(var item : checklist.rows())
<tr><th scope="row">${checklist.name(item)}</th><td class="item-${item.status().label()}">${item.status().words()}</td><td>${checklist.reason(item)}</td></tr>
@endfor
</tbody>
</table>
</div>
@if(page.behaviours() != null)
<p>Behaviours: ${page.behaviours().describe()}</p>
@endif
!{var ignored = checklist.ignoredFields(Integer.MAX_VALUE);}
@if(ignored.isPresent())
<p>${ignored.get()}</p>
@endif
@for(String warning : page.warnings())
<p class="quiet warning">Warning: ${warning}</p>
@endfor
</section>
@if(page.injections() != null)
!{var injections = page.injections();}
<section id="strikes">
<h2>What was tried</h2>
@for(String line : injections.describe())
<p>${line}</p>
@endfor
@if(!injections.points().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="injection points">
<table class="plain">
<thead><tr><th scope="col">injection point</th>@if(injections.hasSeveralCells())<th scope="col">configuration</th>@endif<th scope="col">tried with</th><th scope="col">never tried with</th></tr></thead>
<tbody>
@for(var row : injections.points())
<tr><th scope="row">${row.name()}</th>@if(injections.hasSeveralCells())<td>${row.cell()}</td>@endif<td>${row.struckBy()}</td><td>${row.neverStruckBy()}</td></tr>
@endfor
</tbody>
</table>
</div>
<p class="quiet">An injection point is a step of a node at which a fault can be injected. The least tried come first. A tried point can still hide a bug, and the table lacks the points that no test has reached.</p>
@endif
</section>
@endif
<section id="provenance">
<h2>Provenance</h2>
<dl class="facts">
@for(var fact : page.provenance().entrySet())
<div><dt>${fact.getKey()}</dt><dd>${fact.getValue()}</dd></div>
@endfor
</dl>
<details><summary>The experiment</summary>
<pre>${manifest.publishedSource()}</pre>
</details>
</section>
</main>`)
