occurs copied_secrets 'files with secrets in the login folders'
occurs misrouted_by_reloads 'write connections misrouted or broken in 15 reloads'
occurs hoarded_slots 'ended sessions that keep their slot'
occurs open_firewalls 'commands of nftables.service that remove the rules'
occurs stale_reads 'stale reads beside a streaming replica'
occurs unreported_gaps 'gaps that the daily backup hides'
occurs ready_too_early 'finish says ready without a replica'
occurs commits_confirmed_by_a_clone 'commits that an unfinished clone confirms'
refused usage status "$any"
