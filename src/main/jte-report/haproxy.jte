@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
@param String why = ""
!{var haproxy = view.shownHaproxy();}
@if(haproxy != null)

${view.facts().suggested() ? "For the setup shown here: " : ""}**${text(haproxy.title().english())}.** ${why.isEmpty() ? "" : text(why) + " "}${text(haproxy.effect().english())}
@if(!haproxy.flips().isEmpty())

${"\n" + haproxy.unless().english()}:

@for(var flip : haproxy.flips())
- ${text(flip.condition().english())}
@endfor
@endif
@endif
