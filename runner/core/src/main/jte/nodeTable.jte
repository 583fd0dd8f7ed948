@import dev.glomers.runner.report.format.StatusMark
@import dev.glomers.runner.report.NodeTable
@import dev.glomers.runner.report.ChallengeResult
@import dev.glomers.runner.report.CellAddresses
@import java.util.Set
@param NodeTable nodes
@param CellAddresses addresses
@param Set<StatusMark> legend
<section id="nodes">
<h2>Nodes</h2>
<div class="scroll" tabindex="0" role="region" aria-label="nodes against challenges">
<table class="nodes" id="node-table">
<thead><tr><th scope="col">node</th><th scope="col">passed</th>
@for(NodeTable.Challenge challenge : nodes.challenges())
<th scope="col" class="challenge">${challenge.name()}</th>
@endfor
</tr></thead>
<tbody>
@for(NodeTable.Row row : nodes.rows())
<tr><th scope="row"><a href="${row.page()}">${row.node()}</a></th><td data-sort="${-row.rate().passes()}" data-value="${row.rate().passes()}">${row.rate().isEmpty() ? "–" : row.rate().ofTotal()}</td>
@for(ChallengeResult slot : row.slots())
@if(slot.mark().isPresent())
!{StatusMark mark = slot.mark().get();}
!{String title = row.node() + ": " + slot.word();}
<td data-sort="${slot.order()}" data-value="${slot.word()}">@if(slot.page(addresses).isEmpty())<span class="chip ${mark.label()}" title="${title}"><b>${mark.sign()}</b></span>@else<a class="chip ${mark.label()}" href="${slot.page(addresses)}" title="${title}"><b>${mark.sign()}</b>@if(!slot.text().isEmpty()) <span>${slot.text()}</span>@endif</a>@endif</td>
@else
<td></td>
@endif
@endfor
</tr>
@endfor
</tbody>
<tfoot><tr><th scope="row">nodes that passed</th><td data-value="${nodes.perfect()}">${nodes.perfect()}/${nodes.rows().size()}</td>
@for(int column = 0; column < nodes.challenges().size(); column++)
<td data-value="${nodes.rate(column).passes()}">${nodes.rate(column).isEmpty() ? "–" : nodes.rate(column).ofTotal()}</td>
@endfor
</tr></tfoot>
</table>
</div>
<p class="legend quiet">
@for(StatusMark mark : legend)
<span><b class="sign ${mark.label()}">${mark.sign()}</b> ${mark.meaning()}</span>
@endfor
@for(String figure : nodes.figures())
<span>${figure}</span>
@endfor
</p>
<p class="quiet">Each name links to a page for the node's author: a single file that names no other node. For a spreadsheet: <a href="grades.csv">grades.csv</a>. Sums leave out challenges that were not handed in, not run or not judged.</p>
</section>
