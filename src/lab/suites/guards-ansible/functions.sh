. "$suites/clones.sh"
. "$suites/guards.sh"

install_files() { lab update; says '^exit 0' cat ~/preview; deploy; play verify.yml; }

rows_lost_in_a_switchover() {
	within 120 whole
	sql 'DROP TABLE IF EXISTS "Cart"; CREATE UNLOGGED TABLE "Cart" AS SELECT generate_series(1, 5)'
	play switchover.yml >~/said || :
	within 120 whole
	sql "SELECT 5 - count(*) || ' of 5' FROM \"Cart\""
}
