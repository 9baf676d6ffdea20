@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@param dev.pghaadvisor.report.document.WrittenOffers offers
!{var why = view.designReasons();}
@if(why != null)

## ${say("why.title")}

| ${say("why.answers")} | ${say("why.follows")} |
| --- | --- |
@for(var topic : why.topics())
| **${text(topic.title())}:** ${text(topic.said())} | ${topic.decides() ? "**" + topic.label() + ".** " : ""}${text(topic.consequence() + offers.textIn(topic))} |
@endfor
@endif
