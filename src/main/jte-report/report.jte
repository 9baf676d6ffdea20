@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
!{var brief = view.brief();}
# ${text(view.headline())}

${text(view.summary())}

@if(!(view.why() + view.advised()).isBlank())

${text((view.why() + " " + view.advised()).strip())}
@endif
@if(view.design() != null)
@for(var notice : brief.urgent())

**${text(notice.message())}**
@endfor
@template.decision(view = view)

## The cluster
${"\n\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@if(brief.examples())

All names and addresses in this report are examples.
@endif
@endif
@if(!view.tiles().isEmpty())

## In short

@for(var tile : view.tiles())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.wish())})${tile.missed() ? " (missed)" : ""}
@endfor
@endif
@if(!view.alternatives().setups().isEmpty())

| Setup | Services | Outage if a host is lost for good | Data at risk |
| --- | --- | --- | --- |
@for(var setup : view.alternatives().setups())
| ${text(setup.name())} | ${setup.services()} | ${text(setup.outage())} | ${text(setup.loss())} |
@endfor
@endif
@template.notices(title = "Why there are no files", notices = view.blockers())
@if(view.design() == null)
@template.notices(title = "What to do", notices = view.alternatives().notices())
@template.changes(view = view)
@template.reasons(view = view)
@template.steps(view = view)
@else
@if(!view.single())

## Why this design

| |@for(var side : view.sides()) ${text(side.title())}${side.recommended() ? chosen(view) : ""} |@endfor${"\n"}| --- |${" --- |".repeat(view.sides().size())}
@for(var row : view.comparison())
| ${text(row.about())} |@for(var cell : row.cells()) ${text(cell)} |@endfor${""}
@endfor
@endif
@if(!brief.allRisks().isEmpty())

## Risks, worst first

@for(var notice : brief.allRisks())
- ${notice.missed() ? "Missed: " : ""}${text(notice.message())}
@endfor
@endif

## Machines

| Host | ${brief.examples() ? "Example address" : "Address"} | Roles |
| --- | --- | --- |
@for(var machine : view.machines())
| ${text(machine.name())} | ${text(machine.address())} | ${text(String.join(", ", machine.roles()))}${machine.site().isEmpty() ? "" : ", in " + text(machine.site())} |
@endfor
@template.steps(view = view)
@template.notices(title = "Before you build", notices = brief.allRisks())
@if(!view.decision().splitBrain().isEmpty())

## Split brain

@for(var sentence : view.decision().splitBrain())
${text(sentence.english())}
@endfor
@endif
@template.notices(title = "Notes", notices = brief.notes())
@template.reasons(view = view)
@template.changes(view = view)

## When something fails

| If | Writes usually stop for | New connections work again within |
| --- | --- | --- |
@for(var row : view.failures().noticed())
!{var band = row.bands().get(0);}
| ${text(row.title())} | ${band.outage().unbounded() ? "until fixed" : band.likely()} | ${band.most()} |
@endfor

${text(view.sides().get(0).whose())}
@endif
@template.appendix(view = view)
