@param dev.pghaadvisor.bundle.Cluster cluster
!{var settings = dev.pghaadvisor.bundle.ClientSettings.of(cluster.plan());}
# Connect your application

@template.guides.example_hosts(cluster = cluster)
@for(var note : settings.notes())
${"\n" + note.english()}
@endfor
${"\n## " + dev.pghaadvisor.text.Message.of("connect.differences") + "\n"}
@for(var difference : settings.differences())
- ${difference.english()}
@endfor
@for(var section : settings.sections())
${"\n## " + section.get(0).title().english()}
@for(var snippet : section)
${"\n```\n" + snippet.code() + "\n```\n\n" + snippet.note().english()}
@endfor
@endfor
