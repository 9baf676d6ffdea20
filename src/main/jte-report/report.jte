@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
!{var brief = view.brief();}
!{var why = (String.join(" ", brief.why().stream().map(String::valueOf).toList()) + " " + view.advised()).strip();}
!{boolean opens = view.shownHaproxy() != null && !view.facts().suggested();}
# ${text(view.headline())}
@for(var gain : view.decision().gains())

${"\n" + text(gain.english()) + "\n"}
@endfor

@template.haproxy(view = view, why = opens ? why : "")

@if(view.design() == null)
${text(view.summary())}
@else
${opens ? "" : "**Why:** " + text(why)}
${"\n\n" + String.join("\n", brief.drawing().lines()).indent(4).replace("    \n", "\n")}
@if(brief.examples())

All names and addresses in this report are examples.${"\n"}
@endif

@for(var tile : brief.numbers())
- ${text(tile.about())}: **${text(tile.value())}** (${text(tile.note())})${tile.missed() ? " (missed)" : ""}
@endfor
@template.decision(view = view)
@endif
@if(!view.alternatives().setups().isEmpty())

| Setup | Services | Outage if a host is lost for good | Data at risk |
| --- | --- | --- | --- |
@for(var setup : view.alternatives().setups())
| ${text(setup.name())} | ${setup.services()} | ${text(setup.outage())} | ${text(setup.loss())} |
@endfor
@endif
@template.notices(title = "Why there are no files", notices = view.blockers())
@template.notices(title = "What to do", notices = view.alternatives().notices())
@if(view.design() == null)
@template.changes(view = view)
@else
@template.notices(title = "Main risks", notices = java.util.stream.Stream.concat(brief.urgent().stream(), brief.mainRisks().stream()).toList())
@if(!view.single())

## With and without HAProxy

| |@for(var side : view.sides()) ${text(side.title())}${side.recommended() ? chosen(view) : ""} |@endfor${"\n"}| --- |${" --- |".repeat(view.sides().size())}
@for(var row : view.comparison())
| ${text(row.about())} |@for(var cell : row.cells()) ${text(cell)} |@endfor${""}
@endfor
@endif
!{var replay = view.replay();}
@if(replay != null)

${"\n"}In a recorded power loss with a virtual IP and our default timers, clients went this long without a result:

| | Keepalived alone | With HAProxy |
| --- | --- | --- |
@for(int client = 0; client < replay.sides().get(0).tracks().size(); client++)
| ${replay.sides().get(0).tracks().get(client).client().english()} |@for(var side : replay.sides()) ${side.tracks().get(client).result().english()} |@endfor${""}
@endfor
@if(replay.sides().get(1).setup() == dev.pghaadvisor.forecast.evidence.RecordedSetup.SHARED_HOSTS)

${dev.pghaadvisor.text.Messages.text("replay.vip-on-replica")}
@endif
@endif

## When something fails

| If | Writes usually stop for | At most | In our tests |
| --- | --- | --- | --- |
@for(var row : brief.commonFailures())
!{var band = row.bands().get(0);}
| ${text(row.title())} | ${band.outage().unbounded() ? band.most() : band.likely()} | ${band.most()} | ${band.outage().figures().measured().isEmpty() ? "not measured" : band.outage().figures().measured()} |
@endfor

${text(view.sides().get(0).whose())}
@template.notices(title = "Other risks", notices = brief.otherRisks())
@if(!view.decision().splitBrain().isEmpty())

## Split brain

@for(var sentence : view.decision().splitBrain())
${text(sentence.english())}
@endfor
@endif
@template.notices(title = "Open decisions", notices = brief.tasks())
@endif
@template.steps(view = view)

[report-details.md](report-details.md) has all failures, sizes, ports, settings and answers.
