@param dev.pghaadvisor.bundle.Cluster cluster
**You can keep this folder in git.** Its `.gitignore` leaves out `secrets/`, and the passwords and keys in `hosts/`. Keep a copy of `secrets/` in a password manager or an encrypted backup, away from the cluster.${cluster.tls() ? " If your own CA signs requests from `prepare.sh --csr`, also include `hosts/`, which has their keys." : ""} In a clone, restore that copy before you run `sh prepare.sh`. Otherwise, the script creates new passwords that the cluster doesn't know.

If git already tracks secrets, `prepare.sh` prints the command that removes them. They stay in the history, so replace the passwords${cluster.tls() ? " and CAs" : ""} too.${cluster.addOns().backedUp() ? " The backup passphrase can only be replaced with a new repository." : ""}
