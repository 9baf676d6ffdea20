refuse_values
reload
restart
add_host
