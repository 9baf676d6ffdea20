@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@if(!view.changes().isEmpty())

## ${say("body.what-would-change")}

@for(var change : view.changes())
- ${text(dev.pghaadvisor.text.Message.joined(" and ", change.words()))} → ${text(change.outcome())}.
@endfor
@endif
