unzip -q ~/resources/releases/bundle-unguarded-script.zip -d ~/earlier
cd ~/earlier/*/
prepare
cp -r secrets ~/new/*/
script_everywhere
script_everywhere finish
within 240 whole
mark 0
