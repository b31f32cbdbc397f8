#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# cachedcompile.sh CCACHE CHECKOUT COMPILER [ARGUMENT…]: compiles through ccache, which may reuse the objects of another checkout.
ccache=$1
export CCACHE_BASEDIR="$2"
shift 2

# ccache needs these for precompiled headers. Clang's contain the paths of their checkout, and must not be shared.
case $1 in
*clang*) ;;
*) export CCACHE_SLOPPINESS=pch_defines,time_macros ;;
esac

messages=$("$ccache" "$@" 2>&1)
status=$?

# ccache fails if it cannot use its folder, or if it was uninstalled. That must cost only time.
if [ "$status" -ne 0 ]; then
    case $status:$messages in
    127:* | *"ccache: error"*) exec "$@" ;;
    esac
fi

[ -z "$messages" ] || printf '%s\n' "$messages" >&2
exit "$status"
