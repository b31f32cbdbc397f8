#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the sshd that test.sh has unpacked beside a copy of this script. Since OpenSSH 9.8, sshd consists of several programs.
root=${0%/*}
[ ! -x "$root/usr/lib/openssh/sshd-session" ] || set -- -o "SshdSessionPath=\"$root/usr/lib/openssh/sshd-session\"" "$@"
[ ! -x "$root/usr/lib/openssh/sshd-auth" ] || set -- -o "SshdAuthPath=\"$root/usr/lib/openssh/sshd-auth\"" "$@"

for libraries in "$root"/usr/lib/*-linux-*; do
    export LD_LIBRARY_PATH="$libraries"
done
exec "$root/usr/sbin/sshd" "$@"
