@import static dev.pghaadvisor.report.document.Markdown.say
@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.document.InYaml
@import dev.pghaadvisor.rules.Remedy
@param InYaml yaml
!{var view = yaml.view();}
!{var brief = new Brief(view);}
!{var offers = yaml.offers();}
${view.title()}

@if(view.opening() != null)
${view.opening().machines()}

${(view.opening() + " " + view.advised()).strip()}

@if(view.opening().existing() != null)
${view.opening().existing()}

@endif
@endif
${view.summary()}
@if(view.opening() == null && !view.why().then(view.advised()).isEmpty())

${view.why().then(view.advised())}
@endif
@if(view.designReasons() != null)

${say("why.title")}:

@for(var topic : view.designReasons().topics())
- ${topic.title()}: ${(topic.said() + ". " + topic.consequence()).strip() + offers.textIn(topic)}${topic.decides() ? " [" + topic.label() + "]" : ""}
@endfor
@endif
@if(offers.has(view.decision().layers()))

${offers.text(view.decision().layers()).strip()}
@endif
@if(!brief.assumption().isEmpty())
${brief.assumption()}
@endif
@for(var answer : brief.changed())

We changed your answer to ${answer.id()}: ${answer.option()}
@endfor
@if(view.design() != null)
@if(!view.decision().requirements().isEmpty())

${say("needs.title")}:

@for(var verdict : view.decision().requirements())
- ${InYaml.line(verdict) + offers.text(verdict)}
@endfor
@endif

${say("decision.what-to-order")}:

@for(var machines : view.decision().order())
- ${machines.toString()}
@endfor
@for(var sentence : view.decision().sizing())
- ${sentence}
@endfor
@for(var condition : view.decision().migration())
- ${condition}
@endfor
${"\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@for(var tile : view.tiles())
- ${tile.about()}: ${tile.value()}${tile.missed() ? " (missed)" : ""}. ${tile.note()}
@endfor
- ${brief.clientAdvice()}
@endif
@for(var notice : view.blockers())
- ${notice.headline().then(offers.advice(notice))}${offers.text(notice)}
@endfor
@if(view.design() == null && !view.changes().isEmpty())
- The smallest change that gets a design: ${Remedy.pairs(yaml.differing(view.changes().get(0).answers()))}
@endif
@if(!brief.allRisks().isEmpty())

Risks, worst first:

@for(var notice : brief.allRisks())
- ${notice.missed() ? say("body.missed-2") + " " : ""}${notice.headline().then(offers.advice(notice))}${offers.text(notice)}
@endfor
@endif
