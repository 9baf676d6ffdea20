@import dev.pghaadvisor.report.document.Brief
@import dev.pghaadvisor.report.document.WrittenOffers
@import dev.pghaadvisor.report.view.ReportView
@import static dev.pghaadvisor.report.document.Markdown.*
@param ReportView view
!{var brief = new Brief(view);}
!{var offers = new WrittenOffers(brief.offers());}
!{var opening = view.opening();}
!{var other = view.decision().other();}
!{var recovery = view.recovery();}
# ${say("standalone.high-availability-postgresql")}${view.name().isEmpty() ? "" : ": " + text(view.name())}

## ${text(view.title())}

@if(opening == null)
${text(view.summary())}
@else
${text(opening.machines())}

${"\n" + text((opening + " " + view.advised()).strip())}
@if(brief.opensWithOtherDesign() && offers.has(other))

${"\n" + text(offers.text(other).strip())}
@endif
${"\n\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}

${"\n" + text(brief.caption()) + "\n"}
@if(brief.examples())

${say("body.all-names-addresses")}${"\n"}
@endif

@for(var tile : brief.numbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})${tile.missed() ? " (missed)" : ""}
@endfor
@template.report.document.decision(view = view, offers = offers)
@template.report.document.designs(view = view, offers = offers)
@template.report.document.order(view = view, offers = offers)
@template.report.document.why(view = view, offers = offers)
@endif
@template.report.document.notices(title = say("body.why-there-no"), offers = offers, notices = view.blockers())
@template.report.document.notices(title = "What to do", offers = offers, notices = brief.suggestions())
@if(view.design() == null)
@template.report.document.changes(view = view)
@else

## ${say("sections.failures")}

| ${say(view.single() ? "sections.recovers-server" : "sections.recovers")} | ${say("sections.usually")} | ${say("sections.bound")} |
| --- | --- | --- |
@for(var row : recovery.automatic())
| ${text(row.failure())} | ${text(row.usually())} | ${text(row.atMost())} |
@endfor

${text(recovery.basis())}

| ${say("sections.needs-person")} | ${say("sections.takes")} | ${say("sections.lost")} | ${say("sections.helps")} |
| --- | --- | --- | --- |
@for(var row : recovery.manual())
| ${text(row.failure())} | ${text(row.takes())}${row.waits().isEmpty() ? "" : " (" + text(row.waits()) + ")"} | ${text(row.lost())} | ${text(row.helps())} |
@endfor

@for(var note : recovery.notes())
${text(note)}
@endfor
@template.report.document.notices(title = say("tabs.risks"), offers = offers, notices = java.util.stream.Stream.concat(brief.urgent().stream(), brief.furtherRisks().stream()).toList())
@template.report.document.notices(title = say("body.open-decisions"), offers = offers, notices = brief.tasks())
@endif
@template.report.document.steps(view = view)

@if(view.design() != null)

## ${say("evidence.terms")}

@for(var term : brief.glossary().all())
- ${text(term)}
@endfor
@endif

[report-details.md](report-details.md) has all failures, sizes, ports, settings and answers.
