#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# update-pictures.sh [BUILD [FOLDER]]: retakes the README's animation and every picture of the manual from the demo, with
# the programs in BUILD (build/release), and saves them in FOLDER (docs/images). It takes about five minutes.
# It needs the Debian packages xvfb, openbox, xdotool, imagemagick, fonts-roboto-unhinted, curl and python3-redis.
set -euo pipefail
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
build=${1:-$root/build/release}
output=${2:-$root/docs/images}
width=1280 height=720 most_bytes=1000000

fail() { echo "update-pictures.sh: $*" >&2 && exit 1; }

for tool in Xvfb openbox xdotool import convert curl "$build/app/gui/lockscope" "$build/app/cli/lockscope-cli"; do
    command -v "$tool" >/dev/null || fail "$tool is missing"
done

# The example service needs this port, and its request must reach no other program.
! (: </dev/tcp/127.0.0.1/8000) 2>/dev/null || fail "port 8000 is in use"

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
    local end=$((SECONDS + 60))
    until "$@" &>/dev/null; do
        ((SECONDS < end)) || fail "timed out waiting for: $*"
        sleep 0.2
    done
}

has_focus() { xdotool getactivewindow getwindowname | grep -- "$1"; }
is_audited() { "$build/app/cli/lockscope-cli" audit --json | grep -E "\"outcome\": ?\"$1\""; }

# capture FILE: saves the screen, once the window has had time to paint.
capture() { sleep 2 && import -window root "$1"; }

# frame SECONDS: adds the screen to the animation for that long.
frame() {
    local file=$folder/${#frames[@]}.png
    capture "$file"
    frames+=(-delay "${1}x1" "$file")
}

# picture NAME: saves the screen for the manual.
picture() {
    capture "$folder/picture.png"
    convert "$folder/picture.png" -strip +dither -colors 256 "$output/$1.png"
}

# A pointer on the list would pause its order, and one on a chart would open a tooltip.
park_pointer() { xdotool mousemove 35 600; }
click() { xdotool mousemove "$1" "$2" sleep 0.3 click 1 sleep 0.3 && park_pointer; }
sleep_until_demo_second() { sleep $((demo_start + $1 > SECONDS ? demo_start + $1 - SECONDS : 0)); }

search() { xdotool key ctrl+t ctrl+f ctrl+a type "$1" && sleep 2; }
leave_search() { xdotool key ctrl+t ctrl+f Escape sleep 0.5; }

# open_page TEXT: opens the page of the first row of Activity that matches the text.
open_page() {
    search "$1"
    xdotool key ctrl+y sleep 1 key Home Return sleep 2
}

export HOME=$folder XDG_RUNTIME_DIR=$folder QT_QPA_PLATFORM=xcb LOCKSCOPE_LANGUAGE=en LC_ALL=C.UTF-8
export PATH=/usr/bin:$PATH # python3-redis belongs to Debian's python3
unset XDG_{CONFIG,DATA,STATE,CACHE}_HOME DBUS_SESSION_BUS_ADDRESS WAYLAND_DISPLAY LOCKSCOPE_URI LOCKSCOPE_ENVIRONMENT

start Xvfb -displayfd 3 -screen 0 "${width}x${height}x24" -nolisten tcp 3>"$folder/display"
wait_until test -s "$folder/display"
DISPLAY=:$(<"$folder/display")
export DISPLAY
start openbox --startup "touch '$folder/managed'"
wait_until test -e "$folder/managed"
start "$build/app/gui/lockscope" --sandbox
wait_until has_focus "– Lockscope"
demo_start=$SECONDS
xdotool key F11
park_pointer

# The demo diagnoses itself for up to 70 s.
sleep_until_demo_second 75
click 1078 663 # closes the result
picture lockscope-light
frame 3

open_page lock:wallet
picture clients
open_page lock:account:bob
picture trace
open_page monthly-report
picture history
leave_search

# The holds of lock:inventory are slow from second 120 to 135.
sleep_until_demo_second 160
xdotool key ctrl+y
picture activity
open_page lock:inventory
xdotool mousemove 655 220 mousedown 1 sleep 0.2 mousemove 700 220 sleep 0.2 mousemove 750 220 sleep 0.2 mouseup 1
park_pointer
picture holds
leave_search

# The release of one lock of the deadlock, with a trace that names the next holder.
xdotool key shift+F7 space
frame 3
xdotool key ctrl+t Delete
wait_until has_focus Force-release
xdotool type "Break the deadlock" && xdotool sleep 5 key alt+d # acknowledges the holder's next renewal
frame 4
picture force-release
xdotool key ctrl+Return
wait_until is_audited released
wait_until has_focus "– Lockscope"
sleep 3 # the next holder finishes its transfer
frame 5

convert -loop 0 "${frames[@]}" +dither -layers Optimize "$folder/animation.gif"
(($(wc -c <"$folder/animation.gif") < most_bytes)) || fail "the animation has more than $most_bytes bytes"
cp "$folder/animation.gif" "$output/release.gif"

click 1076 663 # closes the message
xdotool key ctrl+shift+u sleep 5
click 600 199
xdotool key End Up # the ended deadlock, above the connection
picture incidents

xdotool key ctrl+shift+b sleep 1
click 700 272
xdotool type "python3 shop.py"
click 700 332
xdotool type "$root/resources/examples"
click 700 370
xdotool type "curl -s -X POST localhost:8000/orders/7"
click 700 430
xdotool type charged
click 168 532
wait_until has_focus "Test a program"
xdotool key shift+Tab space
sleep 60
picture stress

click 40 40
picture overview
