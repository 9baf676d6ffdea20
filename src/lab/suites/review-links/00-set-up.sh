# shellcheck source=../review-patch/00-set-up.sh
. "$suites/review-patch/00-set-up.sh"
ctl edit-config -s ttl=20 -s loop_wait=2 -s retry_timeout=3 -s postgresql.use_pg_rewind=true --force
# The tutorial's weight is too small to move the virtual IP.
everywhere "sed -i '/weight 2/d' /etc/keepalived/keepalived.conf && systemctl reload keepalived"
settled
answers yes
