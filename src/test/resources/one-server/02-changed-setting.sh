old=$(pwd -P)
unzip -q ~/changed.zip -d ~/changed
cd ~/changed/main-*
sh prepare.sh --from "$old"
mv ~/new ~/first
ln -s changed ~/new

start_writer
play site.yml
stop_writer "a setting that needs a restart"
says '^128$' sql 'SHOW max_locks_per_transaction'
