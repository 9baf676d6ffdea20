@param dev.pghaadvisor.bundle.Cluster cluster
!{var settings = dev.pghaadvisor.bundle.ClientSettings.of(cluster.plan());}
# Connect your application
@for(var note : settings.notes())
${"\n" + note.english()}
@endfor
@for(var driver : settings.drivers())
${"\n## " + driver.title().english()}

```
${driver.code()}
```

${driver.note().english()}
@endfor
