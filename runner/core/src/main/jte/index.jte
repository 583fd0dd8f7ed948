@import dev.glomers.checkers.drawing.Chart
@import dev.glomers.runner.report.ArchiveReport
@import dev.glomers.runner.report.Assets
@import dev.glomers.runner.report.RenderedSection
@import dev.glomers.runner.report.format.StatusMark
@param ArchiveReport page
@template.page(assets = Assets.INDEX, title = "Glomers: all runs", content = @`
<header class="bar">
<p><b>Glomers</b> <span>all runs</span></p>
<button type="button" id="theme" hidden>theme: auto</button>
</header>
<main>
$unsafe{Chart.shapes()}
<section class="answer">
<h1>${page.title().isEmpty() ? "No runs yet" : page.title()}</h1>
<p class="about">Glomers runs experiments on solutions to the Gossip Glomers challenges. These are the results of each experiment.</p>
@if(page.title().isEmpty())
<p>glomers run EXPERIMENT makes one.</p>
@endif
@if(page.experiments().size() > 1)
<nav aria-label="experiments">
@for(RenderedSection section : page.experiments())
!{StatusMark mark = section.mark();}
<span><b class="sign ${mark.label()}">${mark.sign()}</b> <a href="#of-${section.name()}">${section.title()}</a></span>
@endfor
</nav>
@endif
!{var saved = page.comparisonsIn(page.archive().folder());}
@if(!saved.isEmpty())
<p class="compared quiet">Comparisons: @for(var link : saved)<span><a href="${link.href()}">${link.text()}</a> </span>@endfor</p>
@endif
@for(String problem : page.problems())
<p class="trouble">${problem}</p>
@endfor
</section>
@for(RenderedSection section : page.experiments())
$unsafe{section.html()}
@endfor
<div id="picked" role="status" data-served="${String.valueOf(page.isLive())}" hidden></div>
</main>`)
