start_writer
play update.yml
stop_writer update.yml
for host in $members; do
	says '^2$' on "$host" "dpkg-query -W 'postgresql-[0-9]*' keepalived | grep -c lab1"
	says '^etcd-server haproxy keepalived patroni pgbackrest postgresql-[0-9]+$' on "$host" 'apt-mark showhold | xargs'
done
echo '= update.yml: installs the held packages, and holds them again'
