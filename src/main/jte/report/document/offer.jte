@import static dev.pghaadvisor.report.document.Markdown.say
@param dev.pghaadvisor.report.offers.Offer offer
@param String change
@if(!offer.action().isEmpty())
${offer.label()} ${offer.action()}.
@endif
${offer.gain()}
@if(!offer.costs().isEmpty())
${say("body.in-return")}
@for(var cost : offer.costs())
${cost}
@endfor
@endif
@if(!change.isEmpty())
In answers.yaml: ${change}.
@endif
