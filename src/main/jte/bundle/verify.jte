@param dev.pghaadvisor.bundle.Cluster cluster
# Checks the running cluster. This playbook writes one row to a temporary table and changes
# nothing else.
#   ansible-playbook verify.yml
@template.bundle.imports(plays = cluster.plays().verify())
