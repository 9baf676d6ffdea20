@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@if(!new Brief(view).pros().isEmpty())

## ${view.advised().isEmpty() ? say("tabs.arguments-design") : say("tabs.what-rules-say")}

@for(var reason : new Brief(view).pros())
- ${text(reason.because())} (rule `${reason.rule()}`)${sources(reason.sources())}${sublist(reason.answers())}
@endfor
@endif
@if(!new Brief(view).cons().isEmpty())

## ${say("tabs.arguments-other-design")}

@for(var reason : new Brief(view).cons())
- ${text(reason.because())} (rule `${reason.rule()}`)${sources(reason.sources())}${sublist(reason.answers())}
@endfor
@endif
