@import dev.glomers.runner.report.command.RerunCommands
@import dev.glomers.runner.report.command.TestHints
@import java.util.List
@param List<RerunCommands> ways
@param String seeds
!{RerunCommands first = ways.get(0);}
<p class="quiet">${TestHints.whereToRun()}</p>
<pre class="command">${first.glomers()}</pre>
@if(!first.note().isEmpty())
<p class="quiet">${first.note()}</p>
@endif
@if(!seeds.isEmpty())
<p class="quiet">${seeds}</p>
@endif
@if(ways.size() > 1 || !first.harness().isEmpty())
<details class="other-ways">
<summary>Other ways to run it</summary>
<p class="quiet">A seed reproduces a test only in virtual time, and only on the same engine.</p>
@for(RerunCommands way : ways)
@if(way != first)
<h3>${way.title()}</h3>
@if(!way.note().isEmpty())
<p class="quiet">${way.note()}</p>
@endif
@if(!way.glomers().isEmpty())
<pre class="command">${way.glomers()}</pre>
@endif
@endif
@if(!way.harness().isEmpty())
<h3>${way.title()}, without grading or archiving it</h3>
<pre class="command">${way.harness()}</pre>
@endif
@endfor
</details>
@endif
