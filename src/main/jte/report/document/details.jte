@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.document.WrittenOffers
@import dev.pghaadvisor.report.view.ReportView
@import dev.pghaadvisor.text.Messages
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
!{var brief = new Brief(view);}
!{var offers = new WrittenOffers(brief.offersInDetails());}
# Details: ${text(view.title().english())}

[report.md](report.md) has the decision. ${text(view.summary())}
@if(!brief.otherNumbers().isEmpty())

@for(var tile : brief.otherNumbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})
@endfor
@endif
@if(!view.decision().requirements().isEmpty())

## Your requirements

| Requirement | You need | You get | Result |
| --- | --- | --- | --- |
@for(var verdict : view.decision().requirements())
| ${text(verdict.title().english())} | ${text(verdict.need().toString())} | ${text(verdict.reason().english())} | ${verdict.label().english()} |
@endfor
@endif
@template.report.document.reasons(view = view)
@if(view.design() != null)
@template.report.document.notices(title = "Risks, worst first", offers = offers, notices = brief.allRisks(), cited = true)
@template.report.document.notices(title = "Notes", offers = offers, notices = brief.notes(), cited = true)

## Machines

| Host | ${brief.examples() ? "Example address" : "Address"} | Roles |
| --- | --- | --- |
@for(var machine : view.machines())
| ${text(machine.name())} | ${text(machine.address())} | ${text(String.join(", ", machine.roles()))}${machine.site().isEmpty() ? "" : ", in " + text(machine.site())} |
@endfor
@for(var machines : view.decision().order())
@if(!machines.parts().english().isEmpty())

${"\n" + text(machines.kind() + ": " + machines.parts())}
@endif
@endfor
@endif
@if(!view.sizes().isEmpty())

## Other sizes that fit

| Size | Hosts | Services | Outage if the leader fails | Data at risk | Availability | What it adds |
| --- | --- | --- | --- | --- | --- | --- |
@for(var size : view.sizes())
| ${text(size.name())}${size.recommended() ? chosen(view) : ""} | ${size.hosts()} | ${size.services()} | ${text(size.outage())} | ${text(size.loss())} | ${text(size.availability())} | ${text(size.more())} |
@endfor

@if(!view.rebuild().isEmpty())

${text(view.rebuild())}
@endif
@endif
@for(var side : view.sides())

## ${text(side.title())}${side.recommended() ? chosen(view) : ""}

- Hosts: ${side.hosts()}
- Components:${sublist(side.parts())}
- Entry point: ${text(side.vipHolder())}
- Survives:${sublist(side.survives())}
- Does not survive:${sublist(side.doesNotSurvive())}
- Benefits:${sublist(side.gains())}

| If | Usually | At most | How | Clients see | Evidence |
| --- | --- | --- | --- | --- | --- |
@for(var outage : side.forecasts())
!{var until = outage.waitsForRewind() ? Messages.text("outage.until-rejoined") : "until someone fixes it";}
| ${text(outage.title())} | ${outage.unbounded() ? until : outage.figures().usually()} | ${outage.unbounded() ? until : outage.figures().atMost()} | ${text(outage.how())} | ${text(outage.clientSees())} | ${text(outage.evidence())} |
@endfor

@if(!side.forecasts().isEmpty())

${text(side.whose())}
@endif
@if(!side.measured().isEmpty())

### Measured

@for(var sentence : side.measured())
- ${text(sentence)}
@endfor
@endif
@endfor
@if(!view.decision().limits().isEmpty())

## Limits

@for(var limit : view.decision().limits())
- ${text(limit.english())}
@endfor
@endif
@if(!view.decision().splitBrain().isEmpty())

## Split brain

@for(var sentence : view.decision().splitBrain())
${text(sentence.english())}
@endfor
@endif
@if(!view.ports().isEmpty())

## Ports

| From | To | Port | For |
| --- | --- | --- | --- |
@for(var port : view.ports())
| ${text(port.from())} | ${text(port.to())} | ${text(port.port())} | ${text(port.purpose())} |
@endfor
@endif
@if(!view.settings().isEmpty())

## Settings

| Setting | Value | Because |
| --- | --- | --- |
@for(var setting : view.settings())
| ${text(setting.name())} | ${text(setting.value())} | ${text(setting.because())} |
@endfor
@endif
@if(view.availability() != null)
!{var year = view.availability();}
!{var table = brief.budget();}

## Yearly availability

| Assumed event | Times a year | Outage per event | Yearly downtime | Repaired by |
| --- | --- | --- | --- | --- |
@for(var term : year.terms())
| ${text(term.event())} | ${table.times(term)} | ${table.each(term, false)} | ${table.inYear(term)} | ${term.people() ? "people" : "the cluster"} |
@endfor

Yearly downtime allowed${year.allowedSeconds() > 0 ? " by " + year.target() + "%" : ""}: ${table.allowed()}. ${view.single() ? "Restarts" : "Failovers"}: ${table.machines()}. Manual repairs: ${table.people()}. ${text(table.verdict())} These are assumptions, not measurements. Site and network outages are excluded.
@endif

## Answers

| Question | Answer | From |
| --- | --- | --- |
@for(var answer : view.answers())
| ${text(answer.question())} | ${text(answer.answer())} | ${answer.source()} |
@endfor

Rules ${text(view.rulesVersion())}, generator ${text(view.generatorVersion())}.
