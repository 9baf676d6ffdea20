. "$suites/clones.sh"

copy_files() { play site.yml --tags files --limit "$1"; }
check_folder() { play verify.yml; }
take_step() { play renew.yml -e ca="$1"; }
practise() { play rehearse.yml -e to="$2" -e keep=yes; }
install_repository() { for host in $members; do on "$host" 'pg-ha-restore discard'; done; play site.yml; }
logs_in() { PGUSER=$1 PGDATABASE=$1 PGPASSWORD=$(cat "secrets/roles/$1") sql 'SELECT 1'; }
