@raw# flagged_files LABEL: for a backup with errors, prints the files that failed their page check.
flagged_files() { repository info --set="$1" | sed -n 's/^ *error list: //p' | sed 's/, /\n/g' | grep . || echo some files; }
# damaged_files LABEL: leaves out the files that end with half a page, which pgBackRest flags without page numbers.
damaged_files() {
	uneven=$(repository repo-get "backup/$cluster/$1/backup.manifest" |
		sed -n '/"checksum-page-error"/d; s,^pg_data/\([^=]*\)=.*"checksum-page":false.*,\1,p')
	flagged_files "$1" | grep -vxF "$uneven" | xargs
}
@endraw
