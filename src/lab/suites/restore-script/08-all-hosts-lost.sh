cast
archive_all "$a"
wanted=$(superuser "$a" "$ROWS")
for host in pg1 pg2 pg3; do lab cut $host; done
for host in pg1 pg2 pg3; do
	lab replace $host
	ssh-keygen -R "[$(address $host)]:2222" || :
done
at_once prepare_host pg1 pg2 pg3
(cd ~/current && grep '^scp.*hosts/pg' README.md | sh -ex)
install() { on "$1" 'cd ~ops && sh install.sh'; }
at_once install pg1 pg2 pg3
copy_script
stop_members
restore_cluster "latest $b=lost $c=lost"
back_up
for host in pg1 pg2 pg3; do on $host 'cd ~ops && sh install.sh finish'; done
within 60 sql 'SELECT 1'
[ "$(sql "$ROWS")" = "$wanted" ]
echo "= all database hosts lost: new ones have all ${wanted%|*} commits"
