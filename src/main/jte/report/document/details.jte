@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.document.WrittenOffers
@import dev.pghaadvisor.report.view.ReportView
@import dev.pghaadvisor.text.Message
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
!{var brief = new Brief(view);}
!{var offers = new WrittenOffers(brief.offersInDetails());}
# ${say("details.title")}: ${text(view.title())}

[report.md](report.md) has the decision. ${text(view.summary())}
@if(!brief.otherNumbers().isEmpty())

@for(var tile : brief.otherNumbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})
@endfor
@endif
@if(!view.decision().requirements().isEmpty())

## ${say("needs.title")}

| ${say("needs.requirement")} | ${say("needs.need")} | ${say("needs.get")} | ${say("needs.result")} |
| --- | --- | --- | --- |
@for(var verdict : view.decision().requirements())
| ${text(verdict.title())} | ${text(verdict.need().toString())} | ${text(verdict.reason())} | ${verdict.label()} |
@endfor
@endif
@template.report.document.reasons(view = view)
@if(view.design() != null)
@template.report.document.notices(title = "Risks, worst first", offers = offers, notices = brief.allRisks(), cited = true)
@template.report.document.notices(title = say("tabs.notes"), offers = offers, notices = brief.notes(), cited = true)

## ${say("tabs.machines")}

| ${say("tabs.host")} | ${brief.examples() ? say("tabs.example-address") : say("tabs.address")} | ${say("tabs.roles")} |
| --- | --- | --- |
@for(var machine : view.machines())
| ${text(machine.name())} | ${text(machine.address())} | ${text(String.join(", ", machine.roles()))}${machine.site().isEmpty() ? "" : ", in " + text(machine.site())} |
@endfor
@for(var machines : view.decision().order())
@if(!machines.parts().isEmpty())

${"\n" + text(machines.kind() + ": " + machines.parts())}
@endif
@endfor
@endif
@if(!view.sizes().isEmpty())

## ${say("tabs.other-sizes-fit")}

| ${say("tabs.size")} | ${say("tabs.hosts")} | ${say("tabs.services")} | Outage if the leader fails | ${say("tabs.data-at-risk")} | ${say("tabs.availability")} | ${say("tabs.what-adds")} |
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

| If | Usually | ${say("sections.bound")} | How | Clients see | Evidence |
| --- | --- | --- | --- | --- | --- |
@for(var outage : side.forecasts())
!{var until = outage.waitsForRewind() ? Message.of("outage.until-rejoined") : Message.of("outage.until-someone-fixes");}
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
- ${text(limit)}
@endfor
@endif
@if(!view.decision().splitBrain().isEmpty())

## ${say("decision.split-brain")}

@for(var sentence : view.decision().splitBrain())
${text(sentence)}
@endfor
@endif
@if(!view.ports().isEmpty())

## ${say("tabs.ports")}

| ${say("tabs.from")} | ${say("tabs.to")} | ${say("tabs.port")} | ${say("tabs.for")} |
| --- | --- | --- | --- |
@for(var port : view.ports())
| ${text(port.from())} | ${text(port.to())} | ${text(port.port())} | ${text(port.purpose())} |
@endfor
@endif
@if(!view.settings().isEmpty())

## ${say("tabs.settings")}

| ${say("tabs.setting")} | ${say("tabs.value")} | ${say("tabs.because")} |
| --- | --- | --- |
@for(var setting : view.settings())
| ${text(setting.name())} | ${text(setting.value())} | ${text(setting.because())} |
@endfor
@endif
@if(view.availability() != null)
!{var year = view.availability();}

## ${say("tabs.availability")}

| Assumed event | ${say("tabs.times-year")} | Outage per event | Yearly downtime |
| --- | --- | --- | --- |
@for(var term : year.terms())
| ${text(term.event())} | ${term.perYear().toString()} | ${term.each()} | ${term.inYear()} |
@endfor

${text(year.verdict())} ${say("tabs.estimate-in-percent", year.percent())} ${say("tabs.estimate-leaves-out")}
@endif

## ${say("tabs.answers")}

| ${say("tabs.question")} | ${say("tabs.answer")} | ${say("tabs.from")} |
| --- | --- | --- |
@for(var answer : view.answers())
| ${text(answer.question())} | ${text(answer.answer())} | ${answer.source()} |
@endfor

${text(say("tabs.rules-generator", view.rulesVersion(), view.generatorVersion()))}.
