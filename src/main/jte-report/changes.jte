@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
@if(!view.changes().isEmpty())

## What would change it

@for(var change : view.changes())
- ${text(String.join(" and ", change.words()))} → ${text(change.outcome())}.
@endfor
@endif
