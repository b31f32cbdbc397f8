#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# update-animation.sh [BUILD [OUTPUT]]: records the README's animation from the demo, with the programs in BUILD
# (build/release). Beside it, the script saves two frames for the guide.
# It needs the Debian packages xvfb, openbox, xdotool, imagemagick and fonts-roboto-unhinted.
set -euo pipefail
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
build=${1:-$root/build/release}
output=${2:-$root/docs/images/release.gif}
width=1280 height=720 most_bytes=1000000

fail() { echo "update-animation.sh: $*" >&2 && exit 1; }

for tool in Xvfb openbox xdotool import convert "$build/app/gui/lockscope" "$build/app/cli/lockscope-cli"; do
    command -v "$tool" >/dev/null || fail "$tool is missing"
done

folder=$(mktemp -d)
processes=() frames=()

clean_up() {
    local process
    for process in "${processes[@]}"; do
        kill "$process" 2>/dev/null || true
        wait "$process" || true
    done
    rm -rf "$folder"
}
trap clean_up EXIT

# The process that starts last is stopped first.
start() {
    "$@" &>>"$folder/log" &
    processes=($! "${processes[@]}")
}

# wait_until COMMAND…
wait_until() {
    local end=$((SECONDS + 30))
    until "$@" &>/dev/null; do
        ((SECONDS < end)) || fail "timed out waiting for: $*"
        sleep 0.2
    done
}

has_focus() { xdotool getactivewindow getwindowname | grep -- "$1"; }
is_audited() { "$build/app/cli/lockscope-cli" audit --json | grep -E "\"outcome\": ?\"$1\""; }

# frame SECONDS: adds the screen to the animation for that long, once the window has had time to paint.
frame() {
    local file=$folder/${#frames[@]}.png
    sleep 1.5
    import -window root "$file"
    frames+=(-delay "${1}x1" "$file")
}

# picture NAME: saves the last frame for the guide.
picture() { convert "${frames[-1]}" -strip +dither -colors 256 "$(dirname "$output")/$1.png"; }

export HOME=$folder XDG_RUNTIME_DIR=$folder QT_QPA_PLATFORM=xcb LOCKSCOPE_LANGUAGE=en LC_ALL=C.UTF-8
unset XDG_{CONFIG,DATA,STATE,CACHE}_HOME DBUS_SESSION_BUS_ADDRESS WAYLAND_DISPLAY LOCKSCOPE_URI LOCKSCOPE_ENVIRONMENT

start Xvfb -displayfd 3 -screen 0 "${width}x${height}x24" -nolisten tcp 3>"$folder/display"
wait_until test -s "$folder/display"
DISPLAY=:$(<"$folder/display")
export DISPLAY
start openbox --startup "touch '$folder/managed'"
wait_until test -e "$folder/managed"
start "$build/app/gui/lockscope" --sandbox
wait_until has_focus "– Lockscope"

# A pointer on the list would pause its order. The demo diagnoses itself for up to 70 s.
xdotool key F11 mousemove 35 600
sleep 75
frame 3
picture lockscope-light

xdotool key ctrl+f type tenant:31
frame 3

xdotool key Down Delete
wait_until has_focus Force-release
xdotool type "Migration was canceled"
frame 3
picture force-release
xdotool key ctrl+Return
wait_until is_audited released
wait_until has_focus "– Lockscope"
frame 3

xdotool key alt+r
wait_until has_focus Restore
xdotool type "Wrong tenant"
frame 3
xdotool key ctrl+Return
wait_until is_audited restored
wait_until has_focus "– Lockscope"
xdotool key ctrl+t
frame 3

convert -loop 0 "${frames[@]}" +dither -layers Optimize "$folder/animation.gif"
(($(wc -c <"$folder/animation.gif") < most_bytes)) || fail "the animation has more than $most_bytes bytes"
cp "$folder/animation.gif" "$output"
