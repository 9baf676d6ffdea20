@param dev.pghaadvisor.bundle.Cluster cluster
@if(cluster.plan().inventory().isExample())
**These addresses are examples.** To get files with your own, select **Enter your hosts** in the advisor.
@endif
