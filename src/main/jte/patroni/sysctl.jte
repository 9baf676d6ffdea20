@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.component.patroni.HugePages
@param HostView host
!{var pages = HugePages.of(host.plan());}
# Only swap out the database's memory if necessary. The dash ignores errors, because a container can't set this.
-vm.swappiness = 10
@if(pages.isPresent())
# Huge pages of 2 MB for PostgreSQL's shared memory: ${pages.get().buffers()} for shared_buffers, the rest for its other shared memory. To see what
# a stopped server needs, run "postgres -C shared_memory_size_in_huge_pages". PostgreSQL takes them when it starts, and until then
# they are unused. If the kernel can't reserve them all, usually after a long uptime, PostgreSQL starts without any. A container can't set
# this either.
-vm.nr_hugepages = ${pages.get().count()}
@endif
