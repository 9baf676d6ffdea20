. "$suites/readme.sh"
