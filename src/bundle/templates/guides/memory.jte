@import dev.pghaadvisor.component.cluster.patroni.SizeConcerns
@param dev.pghaadvisor.bundle.Cluster cluster
!{var memory = SizeConcerns.memory(cluster.plan());}
@if(memory.isPresent())
**Not enough memory for all connections.** ${memory.get().message()} ${memory.get().change()}
${"\n"}
@endif
