is_healthy
occurs hidden_commits_that_do_not_wait "commits that don't wait, called healthy"
occurs false_alarms 'failed status after an early page check'
occurs hidden_damage 'damaged leader called healthy'
refused usage run_on "$any" switchover
