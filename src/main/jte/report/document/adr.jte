@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.document.DecisionRecord
@import static dev.pghaadvisor.report.document.Markdown.*
@param DecisionRecord record
!{var view = record.view();}
!{var offers = record.offers();}
# ${say("standalone.high-availability-postgresql")}${view.name().isEmpty() ? "" : ": " + text(view.name())}

**Status:** proposed

## Context

@for(var answer : record.answered())
- ${text(answer.question())} ${text(answer.answer())}${answer.source().equals("assumed") ? " (not sure)" : ""}
@endfor
@if(record.answered().isEmpty())
- All answers are the defaults.
@endif

## Decision

- ${text(view.title())}${view.opening() == null ? "" : " (" + text(view.opening().machines()) + ")"}. ${text(view.summary())}
@for(var reason : record.decision())
- ${text(reason)}
@endfor
@if(view.opening() != null)
- ${text(view.opening().gain() + " " + view.opening().price())}
@endif
@template.report.document.decision(view = view, offers = offers)
@template.report.document.order(view = view, offers = offers)

## Consequences

@for(var tile : view.tiles())
- ${text(tile.about())}: ${text(tile.value())} (${text(tile.note())})${tile.missed() ? " (missed)" : ""}
@endfor
@if(view.design() != null)
- ${text(new Brief(view).clientAdvice())}
@endif
@for(var notice : record.notices())
- ${text((notice.headline() + " " + offers.advice(notice)).strip() + offers.text(notice))}
@endfor

@if(!record.rejected().isEmpty())

## Rejected

@for(var side : record.rejected())
- ${text(side.title())} (${side.hosts()} hosts). ${text((record.arguments(side.design()) + " Its benefits:").strip())}${sublist(side.gains())}
@endfor
@endif

${text(say("tabs.rules-generator", view.rulesVersion(), view.generatorVersion()))}.
