@param String title
@param java.util.List<dev.pghaadvisor.report.ClusterChange.ChangedValue> values
@if(!values.isEmpty())
${"\n" + title}:

@for(var value : values)
- ${value.name()}: ${value.shown("->")} (${value.effect().english()})
@endfor
@endif
