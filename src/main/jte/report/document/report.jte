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
# High availability for PostgreSQL${view.name().isEmpty() ? "" : ": " + text(view.name())}

## ${text(view.title().english())}

@if(opening == null)
${text(view.summary())}
@else
${text(opening.machines())}

${"\n" + text((opening + " " + view.advised()).strip())}
@if(brief.opensWithOtherDesign() && offers.has(other))

${"\n" + text(offers.text(other).strip())}
@endif
${"\n\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@if(brief.examples())

All names and addresses in this report are examples.${"\n"}
@endif

@for(var tile : brief.numbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})${tile.missed() ? " (missed)" : ""}
@endfor
@template.report.document.order(view = view, offers = offers)
@template.report.document.why(view = view, offers = offers)
@template.report.document.decision(view = view, offers = offers)
@endif
@template.report.document.notices(title = "Why there are no files", offers = offers, notices = view.blockers())
@template.report.document.notices(title = "What to do", offers = offers, notices = brief.suggestions())
@if(view.design() == null)
@template.report.document.changes(view = view)
@else
@template.report.document.notices(title = "Risks", offers = offers, notices = java.util.stream.Stream.concat(brief.urgent().stream(), brief.furtherRisks().stream()).toList())
@if(!view.single())

## ${view.sides().size() > 1 ? "With and without HAProxy" : "How this design behaves"}

| |@for(var side : view.sides()) ${text(side.title())}${side.recommended() ? chosen(view) : ""} |@endfor${"\n"}| --- |${" --- |".repeat(view.sides().size())}
@for(var row : view.comparison())
| ${text(row.about())} |@for(var cell : row.cells()) ${text(cell)} |@endfor${""}
@endfor
@if(other != null && other.asGood() != null && !brief.opensWithOtherDesign())

${"\n" + text(offers.text(other).strip())}
@endif
@endif

## When something fails

| The ${view.single() ? "server" : "cluster"} recovers if | Writes usually stop for | At most |
| --- | --- | --- |
@for(var row : recovery.automatic())
| ${text(row.failure().english())} | ${text(row.usually().english())} | ${text(row.atMost().english())} |
@endfor

${text(recovery.basis() + " " + brief.clientAdvice())}

| Someone must act if | It takes | What helps |
| --- | --- | --- |
@for(var row : recovery.manual())
| ${text(row.failure().english())} | ${text(row.takes().english())} | ${text(row.helps().english())} |
@endfor

@for(var note : recovery.notes())
${text(note.english())}
@endfor
@template.report.document.notices(title = "Open decisions", offers = offers, notices = brief.tasks())
@endif
@template.report.document.steps(view = view)

[report-details.md](report-details.md) has all failures, sizes, ports, settings and answers.
