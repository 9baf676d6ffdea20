install_release bundle-previous-script.zip
