. "$suites/reshape.sh"
