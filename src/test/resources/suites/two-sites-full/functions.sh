. "$suites/standby.sh"
