. "$suites/failures.sh"
