@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@param dev.pghaadvisor.report.document.WrittenOffers offers
@if(view.design() != null)

## ${say("decision.what-to-order")}

@if(view.opening() != null && view.opening().existing() != null)
${text(view.opening().existing()) + "\n"}
@endif
@for(var machines : view.decision().order())
- ${text(machines.toString())}
@endfor
@for(var sentence : view.decision().sizing())
- ${text(sentence)}
@endfor
@if(offers.has(view.decision().layers()))
- ${text(offers.text(view.decision().layers()).strip())}
@endif
@for(var condition : view.decision().migration())
- ${text(condition)}
@endfor
@endif
