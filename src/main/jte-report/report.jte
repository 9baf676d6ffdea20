@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
!{var brief = view.brief();}
!{var offers = brief.offers();}
!{var opening = view.opening();}
# High availability for PostgreSQL${view.name().isEmpty() ? "" : ": " + text(view.name())}

## ${text(view.title().english())}

@if(opening == null)
${text(view.summary())}
@else
${text(opening.machines())}
@for(var gain : view.decision().gains())

${"\n" + text(gain.english())}
@endfor

${"\n" + text((opening + " " + view.advised()).strip())}
@if(view.decision().other() != null && view.decision().other().asGood() != null)

${"\n" + text(offers.text(view.decision().other()).strip())}
@endif
${"\n\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@if(brief.examples())

All names and addresses in this report are examples.${"\n"}
@endif

@for(var tile : brief.numbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})${tile.missed() ? " (missed)" : ""}
@endfor
@template.why(view = view, offers = offers)
@template.decision(view = view, offers = offers)
@endif
@if(!view.alternatives().setups().isEmpty())

| Setup | Services | Outage if a host is lost for good | Data at risk |
| --- | --- | --- | --- |
@for(var setup : view.alternatives().setups())
| ${text(setup.name())} | ${setup.services()} | ${text(setup.outage())} | ${text(setup.loss())} |
@endfor
@endif
@template.notices(title = "Why there are no files", offers = offers, notices = view.blockers())
@template.notices(title = "What to do", offers = offers, notices = brief.suggestions())
@if(view.design() == null)
@template.changes(view = view)
@else
@template.notices(title = "Main risks", offers = offers, notices = java.util.stream.Stream.concat(brief.urgent().stream(), brief.mainRisks().stream()).toList())
@if(!view.single())

## ${view.sides().size() > 1 ? "With and without HAProxy" : "How this design behaves"}

| |@for(var side : view.sides()) ${text(side.title())}${side.recommended() ? chosen(view) : ""} |@endfor${"\n"}| --- |${" --- |".repeat(view.sides().size())}
@for(var row : view.comparison())
| ${text(row.about())} |@for(var cell : row.cells()) ${text(cell)} |@endfor${""}
@endfor
@endif

## When something fails

| If | Writes usually stop for | At most |${brief.showsMeasurements() ? " In our tests |" : ""}
| --- | --- | --- |${brief.showsMeasurements() ? " --- |" : ""}
@for(var row : brief.commonFailures())
!{var band = row.bands().get(0);}
| ${text(row.title())} | ${band.outage().unbounded() ? brief.most(band) : band.likely()} | ${brief.most(band)} |${!brief.showsMeasurements() ? "" : band.outage().figures().measured().isEmpty() ? " not measured |" : " " + band.outage().figures().measured() + " |"}
@endfor

${text(view.sides().get(0).whose())}

@for(var limit : view.decision().limits())
- ${text(limit.english())}
@endfor
@template.notices(title = "Other risks", offers = offers, notices = brief.otherRisks())
@if(!view.decision().splitBrain().isEmpty())

## Split brain

@for(var sentence : view.decision().splitBrain())
${text(sentence.english())}
@endfor
@endif
@template.notices(title = "Open decisions", offers = offers, notices = brief.tasks())
@endif
@template.steps(view = view)

[report-details.md](report-details.md) has all failures, sizes, ports, settings and answers.
