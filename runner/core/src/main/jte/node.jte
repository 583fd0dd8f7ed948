@import dev.glomers.runner.report.Assets
@import dev.glomers.runner.report.CellPage
@import dev.glomers.runner.report.format.CheckedExpectation
@import dev.glomers.runner.report.NodePage
@import dev.glomers.runner.report.command.FailureHints
@import dev.glomers.runner.report.command.RerunCommands
@import dev.glomers.runner.archive.RunManifest
@import dev.glomers.runner.support.statistics.PassRate
@import dev.glomers.runner.archive.EngineNames
@param NodePage page
!{RunManifest manifest = page.run().manifest();}
@template.page(assets = Assets.NODE, title = page.row().node() + ": " + page.headline(), kind = "node", content = @`
<header class="bar">
<p><b>Glomers</b> <span>${manifest.experiment()}</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
<section class="answer">
<h1>${page.row().node()}</h1>
<p class="headline">${page.headline()}</p>
<div class="tally" role="img" aria-label="challenges by outcome">
@for(var entry : page.marks().entrySet())
<span class="${entry.getKey().label()}" style="flex-grow:${entry.getValue()}"></span>
@endfor
</div>
<p>${manifest.question()}</p>
<p class="overview">
@for(int index = 0; index < page.parts().size(); index++)
!{NodePage.Part part = page.parts().get(index);}
<a class="chip ${part.mark().label()}" href="#p${index}"><b>${part.mark().sign()}</b> ${part.name()}</a>
@endfor
</p>
</section>
@for(int index = 0; index < page.parts().size(); index++)
!{NodePage.Part part = page.parts().get(index);}
<section class="part ${part.mark().label()}" id="p${index}">
<h2><b class="sign ${part.mark().label()}">${part.mark().sign()}</b> ${part.name()}</h2>
!{PassRate rate = part.result().rate();}
<p>@if(part.result().cells().size() > 1 && !rate.isEmpty())Passed ${rate.passes()} of ${rate.total()} times. @endif${CellPage.verdict(part.cell())}@if(!part.all().isEmpty()) <span class="quiet">${part.all().passes()} of ${part.all().total()} nodes passed this.</span>@endif</p>
@for(String reason : part.reasons())
<p class="trouble">${reason}</p>
@endfor
@if(!part.limits().isEmpty())
<ul class="limits">
@for(NodePage.Limit limit : part.limits())
!{CheckedExpectation held = limit.held();}
<li class="${held.met() ? "met" : "missed"}"><b>${held.met() ? "✓" : "✗"}</b> <span>${held.metric()} ${held.expected()}</span> <span class="found">${held.foundInWords()}</span>
@if(!limit.rank().isEmpty())
<div class="standing quiet">${limit.rank()}</div>
@endif
</li>
@endfor
</ul>
@endif
@if(!page.replays(part).isEmpty())
<details>
<summary>Run it again</summary>
@for(FailureHints.Hint hint : FailureHints.of(part.cell(), page.run().directory()))
<p class="quiet">${hint.purpose()}.</p>
<pre class="command">${hint.command()}</pre>
@endfor
@template.rerun(ways = page.replays(part), seeds = RerunCommands.aboutSeeds(page.run().manifest(), part.cell()))
</details>
@endif
</section>
@endfor
<section id="provenance">
<dl class="facts">
<div><dt>judged by</dt><dd>${EngineNames.withHarness(manifest.engine(), manifest.harness())}</dd></div>
<div><dt>run</dt><dd>${manifest.experiment()}/${manifest.runId()}</dd></div>
<div><dt>started</dt><dd>${manifest.start().truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString()}</dd></div>
</dl>
<p class="quiet">In a strip, the filled dot is this node, the hollow dots are other valid nodes, and the line is the limit.</p>
</section>
</main>`)
