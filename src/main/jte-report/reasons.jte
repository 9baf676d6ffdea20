@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
@if(!view.brief().pros().isEmpty())

## ${view.advised().isEmpty() ? "Why" : "What the rules say"}

@for(var reason : view.brief().pros())
- ${text(reason.because())} (rule `${reason.rule()}`, ${reason.effect()})${sources(reason.sources())}${sublist(reason.answers())}
@endfor
@endif
@if(!view.brief().cons().isEmpty())

## Arguments for the other design

@for(var reason : view.brief().cons())
- ${text(reason.because())} (rule `${reason.rule()}`, ${reason.effect()})${sources(reason.sources())}${sublist(reason.answers())}
@endfor
@endif
@if(!view.nearMisses().isEmpty())

## Near misses

@for(var near : view.nearMisses())
- ${text(near.missing())} → ${text(near.because())} (rule `${near.rule()}`)
@endfor
@endif
