@param dev.pghaadvisor.bundle.HostView host
[import]
roles = ${host.toml(host.plan().inventory().importedRoles().stream().map((role) -> role.name().value()).toList())}
