install_release bundle-unheld-script.zip
create_orders
