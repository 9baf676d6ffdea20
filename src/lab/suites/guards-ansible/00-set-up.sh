cd ~
rm -r first
unzip -q resources/releases/bundle-unguarded.zip -d first
cd first/*/
deploy
