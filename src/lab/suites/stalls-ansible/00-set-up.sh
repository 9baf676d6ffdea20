cd ~
rm -r first
unzip -q resources/releases/bundle-unheld.zip -d first
cd first/*/
deploy
