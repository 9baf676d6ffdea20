@param dev.pghaadvisor.bundle.Cluster cluster
@template.bundle.follow(program = "pg-ha-site", file = "follow-site-step.yml")
