. "$suites/reshape.sh"
before=$(pwd -P) leaving=$(leader)
next fewer "inventory: {hosts: [$(for host in pg1 pg2 pg3; do
	if [ $host = "$leaving" ]; then hosts etcd $host; else hosts postgresql,etcd,haproxy $host; fi
done)]}"
refused 'Run reshape.yml instead' play site.yml
refused '^PREVIEW' play reshape.yml
start_writer
play reshape.yml -e really=yes
stop_load 'the leader gives up its database'
well

cd "$before"
for playbook in site reshape restore; do
	refused "This folder doesn't match the cluster's current hosts" play $playbook.yml -e to=latest -e really=yes
done
not on "$leaving" 'systemctl is-active patroni'
