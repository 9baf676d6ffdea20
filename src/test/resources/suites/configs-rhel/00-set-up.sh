lab packages trixie firewalld postgresql-17-cron
follow_readme "answers['platform'] = 'rhel-9'"
says pg_cron superuser pg1 'SHOW shared_preload_libraries'
says 'setsebool -P haproxy_connect_any on' on pg1 'cat /var/log/stand-ins'
