@import dev.glomers.runner.archive.ProgramFates
@import dev.glomers.runner.archive.Run
@import dev.glomers.runner.programs.fate.ProgramFate
@param Run run
!{ProgramFates fates = ProgramFates.of(run);}
@if(!fates.programs().isEmpty())
<details id="programs" open="${fates.failure().isPresent()}">
<summary>The programs that were found</summary>
<div class="scroll">
<table>
<thead><tr><th scope="col">program</th><th scope="col">fate</th><th scope="col">challenges</th><th scope="col">evidence</th></tr></thead>
<tbody>
@for(ProgramFate each : fates.programs())
<tr><th scope="row">${each.title()}</th><td>${each.fate().words()}</td><td>${String.join(", ", each.challenges())}</td><td>${each.evidence()}</td></tr>
@endfor
</tbody>
</table>
</div>
</details>
@endif
