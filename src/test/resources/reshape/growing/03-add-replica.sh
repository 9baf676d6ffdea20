next four
start_load
play reshape.yml -e really=yes
stop_load "a fourth database host"
no_write_failed
says '^32MB$' superuser pg4 'SHOW work_mem'
