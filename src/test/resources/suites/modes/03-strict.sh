use strict 'rpo: seconds, replication: strict'
all_cases
