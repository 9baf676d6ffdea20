. "$suites/upgrades.sh"
