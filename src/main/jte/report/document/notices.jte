@import dev.pghaadvisor.report.view.ReportView
@import java.util.List
@import static dev.pghaadvisor.report.document.Markdown.*
@param String title
@param dev.pghaadvisor.report.document.WrittenOffers offers
@param List<ReportView.Notice> notices
@param boolean cited = false
@if(!notices.isEmpty())

## ${title}

@for(var notice : notices)
- ${notice.missed() ? say("body.missed-2") + " " : ""}**${text(notice.headline())}** ${prose(notice.reason().then(offers.advice(notice)))}${text(offers.text(notice))}${cited ? sources(notice.sources()) : ""}
@endfor
@endif
