install_release bundle-unguarded-script.zip
within 240 whole
mark 0
