@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
@param dev.pghaadvisor.report.document.WrittenOffers offers
!{var brief = new Brief(view);}
!{var both = view.comparison();}
!{var chart = view.chart();}
@if(both != null)

## ${say("cards.title")}

@if(!both.same().isEmpty())
**${say("cards.same")}** ${text(dev.pghaadvisor.text.Message.listed(both.same()))}.
@endif
@for(var card : both.cards())
!{var own = card == both.cards().getFirst();}

### ${text(card.title())}${own ? chosen(view) : ""}

@for(var timeline : card.timelines())
- ${text(timeline.lane().client())} (${text(timeline.basis())}): ${text(timeline.error())}. ${text(timeline.writes())}.
@endfor
@for(var gain : card.gains())
- ${say("cards.gain")} ${text(gain)}
@endfor
@for(var cost : card.costs())
- ${say("cards.cost")} ${text(cost)}
@endfor

**${text(card.verdict())}** ${text((card.because() + (own || brief.opensWithOtherDesign() ? "" : offers.text(view.decision().other()))).strip())}
@endfor
@endif
${"\n\n" + text(brief.clientAdvice())}
@if(chart != null)

## ${say("chart.title")}

${text(chart.lead())}

| ${say("chart.option")} | ${say("chart.dead-server")} | ${say("tile.availability")} |
| --- | --- | --- |
@for(var bar : chart.bars())
| **${text(bar.title())}:** ${text((bar.needs() + ". " + bar.misses()).strip())} | ${text(bar.outage())}. ${text(bar.loss())} | ${text(bar.downtime())} |
@endfor

${say("chart.basis")}
@endif
