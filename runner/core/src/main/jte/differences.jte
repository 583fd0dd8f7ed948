@import dev.glomers.runner.report.compare.Difference
@import dev.glomers.runner.report.compare.RunComparison
@param RunComparison run
@param java.util.List<Difference> rows
@param boolean saysWhere
<div class="scroll" tabindex="0" role="region" aria-label="differences"><table>
<thead><tr><td></td><th>${run.baseTitle()}</th><th>${run.runTitle()}</th><th>change</th><th class="wide">verdict</th></tr></thead>
@for(Difference row : rows)
<tr><th scope="row">${row.what()}@if(saysWhere) <small>in ${row.where()}</small>@endif</th><td>${row.before()}</td><td>${row.after()}</td>
<td><b>${row.ratio()}</b></td>
<td class="wide">@if(saysWhere || row.judgement().isTelling())<span class="${row.judgement().label()}">${row.judgement().marked()}</span> <small>${row.remark()}</small>@endif</td></tr>
@endfor
</table></div>
