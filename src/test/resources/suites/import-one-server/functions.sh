. "$suites/import/functions.sh"
