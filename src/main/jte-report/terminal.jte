@import dev.pghaadvisor.report.ReportView
@param ReportView view
!{var brief = view.brief();}
${view.headline()}

${view.summary()}
@if(!(view.why() + view.advised()).isBlank())

${(view.why() + " " + view.advised()).strip()}
@endif
@if(view.design() != null)

${view.decision().score()}:

@for(var verdict : view.decision().requirements())
- ${verdict.line()}
@endfor

What to order:

@for(var machines : view.decision().order())
- ${machines.toString()}
@endfor
@for(var condition : view.decision().migration())
- ${condition.english()}
@endfor
${"\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@for(var tile : view.tiles())
- ${tile.about()}: ${tile.value()}${tile.missed() ? " (missed)" : ""}. ${tile.wish()}
@endfor
@endif
@for(var notice : view.blockers())
- ${notice.message()} ${notice.change()}
@endfor
@if(!brief.allRisks().isEmpty())

Risks, worst first:

@for(var notice : brief.allRisks())
- ${notice.missed() ? "Missed: " : ""}${(notice.message() + " " + notice.change()).strip()}
@endfor
@endif
