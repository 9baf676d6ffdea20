is_gone hidden_commits_that_do_not_wait "commits that don't wait, called healthy"
is_gone false_alarms 'failed status after an early page check'
