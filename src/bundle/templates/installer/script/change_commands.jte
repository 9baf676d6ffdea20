@param dev.pghaadvisor.bundle.ChangeCommands change
!{var ssh = change.ssh();}
!{var members = change.members();}
sh prepare.sh${change.sameFolder() ? "" : " --from OLD_DIR"}
@for(var host : change.visited())
${ssh.copy(host)}
${ssh.install(host, change.corrects() ? "recheck" : "check", change.filesOf(host))}
@endfor
@for(var host : change.files().keySet())
${ssh.install(host, "apply", change.filesOf(host))}
@endfor
@if(!change.shared().isEmpty())
${ssh.install(members.get(0), "set", java.util.List.of(change.shared()))}
@endif
@if(!change.restarts().isEmpty())
<%-- Each member must first notice that it needs the restart. It reads the settings at least once per ttl. --%>
sleep ${change.ttl()}
@endif
@if(change.corrects())
@for(var host : members)
${ssh.install(host, "wait", java.util.List.of())}
@endfor
@endif
@for(var role : change.restarts())
@for(var host : members)
${ssh.install(host, "restart " + role, role.equals("leader") ? members : java.util.List.of())}
@endfor
@endfor
@for(var host : change.added())
${ssh.copy(host)}
${ssh.install(host, "", java.util.List.of())}
@endfor
<%-- This waits for every member. --%>
@for(var host : change.added())
${ssh.install(host, "finish", java.util.List.of())}
@endfor
@if(change.added().isEmpty())
${ssh.install(members.get(0), "list", java.util.List.of())}
@endif
<%-- From now on, the folder's own files count as installed. --%>
rm -rf former
