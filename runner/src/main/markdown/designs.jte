@import dev.glomers.runner.report.designs.DesignComparison
@import dev.glomers.runner.report.sidebyside.SideBySide
@param DesignComparison designs
!{SideBySide table = designs.table();}
$unsafe{table.markdown()}

${table.note()}

@for(String sentence : designs.sentences())
- ${sentence}
@endfor
