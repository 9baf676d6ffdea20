@import static dev.pghaadvisor.report.Markdown.text
@param dev.pghaadvisor.review.Review review
# ${review.headline().english()}

${review.tally().english()}

@for(var note : review.notes())
- ${text(note.english())}
@endfor
${"\n"}
## Forecast

!{var ours = review.ours();}
| | Your files | Generated files |
|---|---|---|
| Write outage if the leader fails | ${review.outlook().leaderFailure().english()} | ${ours != null ? ours.leaderFailure().english() : ""} |
| Data loss if the leader fails | ${review.outlook().dataLoss().english()} | ${ours != null ? ours.dataLoss().english() : ""} |
| Write outage in a switchover | ${review.outlook().switchover().english()} | ${ours != null ? ours.switchover().english() : ""} |
| Write outage if etcd loses its majority | ${review.outlook().quorumLoss().english()} | ${ours != null ? ours.quorumLoss().english() : ""} |

These figures are calculated, not measured on your cluster.

@for(var finding : review.findings())
## ${finding.check().title().english()} (${finding.severity().title().english()})

@for(var place : finding.places())
- ${text(place.file())}, line ${place.line()}:

      ${place.text()}

@endfor
${finding.check().consequence().english()} ${finding.check().fix().english()}

@for(var correction : finding.corrections().entrySet())
@if(finding.corrections().size() > 1)
For ${text(String.join(" and ", correction.getValue().stream().map((one) -> one.file() + ", line " + one.line()).toList()))}:
${"\n"}
@endif
${correction.getKey().indent(4)}
@endfor

${finding.check().remedy().how().english()}

Check `${finding.check().id()}`, source: <${finding.check().source()}>

@endfor
@if(!review.unknown().isEmpty())
## Can't tell

@for(var missing : review.unknown().entrySet())
- ${missing.getKey().what().english()} (${String.join(", ", missing.getValue().stream().map((one) -> one.check().id()).toList())})
@endfor
@endif
