"""A logical reader that gets every change and confirms only the first one, as a stuck subscriber does.

  silent_reader.py DATABASE
"""
import select
import sys

import psycopg2
from psycopg2.extras import LogicalReplicationConnection

connection = psycopg2.connect(dbname=sys.argv[1], connection_factory=LogicalReplicationConnection)
cursor = connection.cursor()
cursor.create_replication_slot("silent", output_plugin="test_decoding")
cursor.start_replication(slot_name="silent", decode=True)
confirmed = None
while True:
    change = cursor.read_message()
    if change is None:
        select.select([cursor], [], [], 1)
    elif confirmed is None:
        confirmed = change.data_start
    if confirmed is not None:
        # A reply without progress keeps the session alive, so wal_sender_timeout never ends it.
        cursor.send_feedback(write_lsn=confirmed, flush_lsn=confirmed, force=change is None)
