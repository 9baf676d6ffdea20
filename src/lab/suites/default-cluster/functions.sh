. "$suites/failures.sh"
. "$suites/stalls.sh"
