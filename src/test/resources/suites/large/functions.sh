. "$suites/large.sh"
