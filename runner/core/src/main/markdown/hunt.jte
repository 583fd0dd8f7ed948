@import dev.glomers.runner.archive.HuntFailure
@import dev.glomers.runner.report.hunt.ReportedFailure
@import dev.glomers.runner.report.hunt.HuntReport
@import dev.glomers.runner.report.format.Markdown
@import dev.glomers.runner.report.command.TestHints
@param HuntReport page
!{var checklist = page.checklist();}
# ${page.hunt().manifest().run().question()}

**${page.sign()} ${page.headline()}**

@template.huntBasis(page = page, maxNamed = Integer.MAX_VALUE)


@if(page.news() != null)
Since ${page.news().since()}:

@for(String change : page.news().changes())
- ${change}
@endfor


@endif
@for(ReportedFailure find : page.finds())
!{HuntFailure.Small small = find.find().small();}
!{String reason = find.find().known();}
## ${(reason == null ? "✗ " : "known: ") + find.title()}

${find.met() + ". " + find.explanation()}

@if(!find.listing().isEmpty())
$unsafe{Markdown.block("", find.listing())}

@endif
@if(reason != null)
Known: ${reason}

@endif
@if(small != null)
The failure shrinks to ${small.size()}. $unsafe{Markdown.linkToFile("Space-time diagram", find.address(".html"))}

@endif
@if(!find.again().isEmpty())
${find.again()}

@endif
@if(small != null && small.isDrawn())
![The shrunk test]($unsafe{find.address(".svg")})

@endif
@if(!find.scenario().isBlank())
$unsafe{Markdown.block("", find.scenario())}

@endif
${TestHints.whereToRun()}

@for(var command : find.commands().entrySet())
$unsafe{Markdown.block("shell", "# " + command.getKey() + "\n" + command.getValue())}

@endfor
@for(ReportedFailure other : find.others())
## ${(reason == null ? "✗ " : "known: ") + other.title()}

Found in the same test. ${other.explanation()}

@if(!other.listing().isEmpty())
$unsafe{Markdown.block("", other.listing())}

@endif
@endfor
@endfor
## Coverage

| item | status | why |
| --- | --- | --- |
@for(var item : checklist.rows())
| ${checklist.name(item)} | ${item.status().words()} | ${checklist.reason(item)} |
@endfor


[report.html](report.html) has the entries for known-failures.yaml, each injection point and ignored field, and the versions and the machine of this hunt.
