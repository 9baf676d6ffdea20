major=$(topology "t['postgresql']['version']")
lab packages "$(ssh -n "$(address pg1)" sed -n s/^VERSION_CODENAME=//p /etc/os-release)" firewalld "postgresql-$major-cron"
follow_readme "answers.update(platform='rhel-9', postgresql='$major')"
says pg_cron superuser pg1 'SHOW shared_preload_libraries'
says 'setsebool -P haproxy_connect_any on' on pg1 'cat /var/log/stand-ins'
says '^0$' on pg3 '! grep -c setsebool /var/log/stand-ins'
says '^off$' superuser pg1 'SHOW logging_collector'
says 'subscription-manager repos --enable codeready-builder-for-rhel-9-' on pg2 'cat /var/log/stand-ins'
not on pg2 'grep -e "set-enabled crb" -e "-y epel-release" /var/log/stand-ins'
says 'set-enabled crb' on pg1 'cat /var/log/stand-ins'
says "versionlock add .*postgresql$major-server .*patroni .*pg_cron_$major" on pg1 'cat /var/log/stand-ins'
not on pg1 'grep "versionlock add.* firewalld" /var/log/stand-ins'
on pg1 'test -e /etc/patroni/no-restart-on-upgrade'
