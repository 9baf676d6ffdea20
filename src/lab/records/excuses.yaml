# Each entry explains one failed step of one run in runs.jsonl. The key is the failure's name in src/lab/records/results.md.
#   SUITE TIME STEP:
#     cause: What went wrong.
#     fixed: "COMMIT"    # once the cause is gone
two-servers 2026-12-27T21:38:12Z 01-install:
  cause: With Patroni 3.0, site.yml read the new standby's shared settings before they were in etcd.
  fixed: "047997cd"
no-loss 2026-12-28T02:14:13Z 00-set-up:
  cause: The script ran pgbench without the password that the installation had just created.
  fixed: "1b6a69b5"
one-backup-host 2026-12-28T07:06:41Z 03-both-lost:
  cause: The lab refused to boot a new host while another one was off. The restore itself didn't run. The same script passes as [standby-upgrade](#standby-upgrade)'s last step.
  fixed: "5fd222a0"
switchover 2026-12-28T23:22:40Z 02-mistakes:
  cause: The script's transaction ended during the playbook's checks, so there was no reason to cancel.
  fixed: "6c79b80c"
switchover 2026-12-29T00:02:54Z 03-interrupted:
  cause: The script's transaction held the pause for 15 s, which is the documented limit for new connections.
  fixed: "991fe78c"
import 2026-12-29T00:29:59Z 02-logical:
  cause: The cutover refused a new table, as it should, but the script expected another message.
  fixed: "953dabf3"
own-advice 2026-12-29T23:28:16Z OwnAdviceIT:
  cause: The client requested 5 reports a second, and the machine generated about 4. The queue grew before the first fault, until requests timed out. No report was lost.
  fixed: "bbc6a3a0"
two-servers 2026-12-30T07:04:47Z 01-install:
  cause: The script expected drill.yml to refuse because the site is a standby. On one server, it refuses earlier, because there is no replica.
  fixed: "b7b1dc2f"
configs-full 2026-12-30T23:43:34Z 00-set-up:
  cause: The README ran stanza-create only once, while the leader's archiver held the lock.
  fixed: "8f75ea73"
automatic-updates 2026-12-30T23:47:20Z 01-update-openssl:
  cause: The script couldn't overwrite a file that the runner had written. The update didn't start.
  fixed: "8f75ea73"
watchdog 2026-12-31T13:23:52Z WatchdogIT:
  cause: The status didn't show the armed watchdog, and its output was lost. Its probes probably timed out on the emulated CPU. softdog had caused no reset at a stop, a restart or the package's scripts. The run ended before Patroni was frozen.
  fixed: "743a8f35"
watchdog 2026-12-31T16:03:41Z WatchdogIT:
  cause: The test disabled Keepalived inside the virtual machine, which exceeded the command's time limit on the emulated CPU.
  fixed: "743a8f35"
watchdog 2026-12-31T16:18:37Z WatchdogIT:
  cause: The virtual machine also had a watchdog device, which Patroni armed instead of softdog.
  fixed: "743a8f35"
configs-rhel 2027-01-01T03:53:06Z 00-set-up:
  cause: install.sh refused a valid Patroni file. dash applies set -e inside a command substitution, where grep's empty result ended the check.
  fixed: "7925c91f"
growing 2027-01-01T06:45:12Z 01-own-settings:
  cause: The script asked the superuser for lock_timeout, but the superuser is exempt from the applications' timeouts.
  fixed: "adaea4d6"
secrets-script 2027-01-02T11:09:50Z SuiteIT:
  cause: The suite's answers.yaml had no answers, so no host was booted.
  fixed: "d2a59f09"
idle 2027-01-02T11:10:20Z SuiteIT:
  cause: The suite's answers.yaml had no answers, so no host was booted.
  fixed: "d2a59f09"
secrets-script 2027-01-02T11:27:11Z 04-new-passphrase:
  cause: The test listed the new backups without naming the stanza, which the backup host refuses.
  fixed: "e957f2c0"
restore-ansible 2027-01-03T10:27:34Z 07-members:
  cause: A replica that was rebuilt just after two failovers took the former leader's copy of the WAL file with the fork. It replayed a discarded commit, and never streamed again.
  fixed: "3d7dec21"
large 2027-01-04T01:01:21Z 03-restore:
  cause: After the switchover, archiving was over a minute behind. restore.yml refused latest, although the queue was advancing.
  fixed: "a79348ac"
secrets-script 2027-01-04T02:42:33Z 06-dead-host:
  cause: The test read a variable before setting it, and stopped before it had touched the cluster.
  fixed: "44c3b38a"
large 2027-01-04T04:30:28Z 03-restore:
  cause: The lab gave the rebooted backup host a new hardware address, so the playbook's next SSH connection timed out. The data had been restored by then.
  fixed: "60fe2cf1"
sequence-default 2027-01-04T12:38:28Z 01-sequence:
  cause: The test no longer found the report's reworded limit for the leader and its warning about connections, so it allowed 6 s instead of 45 s.
  fixed: "3c6da573"
demo 2027-01-04T16:25:38Z 4-advisor:
  cause: H2 misread a crashed store of an earlier release without an error, so the advisor started instead of asking for the conversion.
  fixed: "1ae37132"
restore-script 2027-01-04T16:42:51Z 05-full-queue:
  cause: The test's last WAL segment overflowed the queue again, so the archive ended early instead of having the gap that the test expected. The leader had recorded the dropped WAL.
  fixed: "918d8c36"
clients 2027-01-04T23:16:20Z 10-list-of-proxies:
  cause: The client with libpq's defaults was expected to hang, but an earlier step had left short keepalives in the sysctls of its host.
  fixed: "d8394b7f"
large 2027-01-05T04:20:34Z 02-switch-over:
  cause: The test took the guide's first expire command, which now belongs to damaged pages and has a placeholder.
  fixed: "ef7fcdf4"
previous-ansible 2027-01-05T12:55:18Z 00-set-up:
  cause: The run was started with ansible-core 2.14, which the playbooks rightly refuse for hosts with Debian 13.
  fixed: "f28595a4"
previous-ansible 2027-01-05T13:06:36Z 01-new-files:
  cause: The check of a member's pages made pg-ha-backup import PyYAML, which a backup host doesn't have.
  fixed: "bcc1bb4b"
