#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Debian packages enable and start their services through four helpers. For one run of apt-get, packages.sh puts the links in this folder
# ahead of them. A new service is recorded as disabled, so that an upgrade does not enable it. An existing service keeps its state.
helper=${0##*/}
case $helper in
invoke-rc.d | deb-systemd-invoke) exit 0 ;;
esac

for argument; do
    shift
    case $helper:$argument in
    deb-systemd-helper:enable) argument=update-state ;;
    update-rc.d:defaults) argument=defaults-disabled ;;
    esac
    set -- "$@" "$argument"
done

PATH=${PATH#*"${0%/*}":}
exec "$helper" "$@"
