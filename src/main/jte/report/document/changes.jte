@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@if(!view.changes().isEmpty())

## What would change it

@for(var change : view.changes())
- ${text(String.join(" and ", change.words()))} → ${text(change.outcome().english())}.
@endfor
@endif
