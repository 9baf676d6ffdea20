# Commit 37733820 generated this bundle for the same hosts.
cd ~
rm -r first
unzip -q resources/releases/bundle-quorum-commit.zip -d first
cd first/shop-full
deploy
within 60 pgbench -iq
