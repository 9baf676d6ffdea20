. "$suites/quorum.sh"
