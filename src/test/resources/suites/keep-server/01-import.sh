started=$(old_sql 'SELECT pg_postmaster_start_time()')
install_the_others
[ "$(old_sql 'SELECT pg_postmaster_start_time()')" = "$started" ]
interim import | tee ~/checked
for line in 'Method: physical' 'statement_timeout: 5min' 'local logins on pg1.*local all all peer'; do says "$line" cat ~/checked; done
sh prepare.sh --from interim
refuses_to_join 'can only join after the cutover'
echo "= a join before the cutover: refused, and no file changed"
move "copy and cutover"
