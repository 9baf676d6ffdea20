take_new_files
is_gone copied_secrets 'files with secrets in the login folders'
for host in $members; do within 60 says 'main is healthy' status "$host"; done
says "$repository is healthy" status "$repository"
