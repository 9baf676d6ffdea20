@param String title
@param java.util.List<dev.pghaadvisor.report.ClusterChange.ChangedValue> values
@if(!values.isEmpty())
${"\n" + title}:

@for(var value : values)
- ${value.name()}: ${value.then()} -> ${value.now()} (${value.effect().english()})
@endfor
@endif
