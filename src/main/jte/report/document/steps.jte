@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view

## ${say("body.next-steps")}

@for(var step : view.facts().steps())
- ${prose(step)}
@endfor
