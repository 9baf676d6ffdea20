@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@param dev.pghaadvisor.report.document.WrittenOffers offers
@if(view.design() != null)
@if(!view.decision().unmet().isEmpty())

## ${say("needs.unmet")}

@for(var verdict : view.decision().unmet())
- **${verdict.label()}: ${text(verdict.title())}.** ${text(verdict.reason() + offers.text(verdict))}
@endfor
@endif
!{var brief = new dev.pghaadvisor.report.document.Brief(view);}
@if(!brief.assumption().isEmpty())
${"\n" + text(brief.assumption())}
@endif
@for(var answer : brief.changed())

**We changed your answer:** ${text(answer.question())} ${text(answer.answer())}
@endfor
@endif
