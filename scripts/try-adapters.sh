#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# try-adapters.sh LOCKSCOPE_CLI [RUNS]: runs every shipped adapter against its real library, and prints a table of the
# failed checks and of the verdicts under faults. Only the known checks may fail. Without faults, each verdict must be
# right in all RUNS (20) runs.
#
# Needs Debian's python3-redis, php-cli, php-redis, php-symfony-lock, php-illuminate-cache and php-illuminate-redis, and
# npm, go and Maven, which download the other libraries into a temporary folder. $REDSYNC names an adapter that is already
# built from redsync.go. $ONLY is a regular expression that selects libraries by name.
set -euo pipefail

cli=$(realpath "${1:?the path of lockscope-cli is missing}")
runs=${2:-20}
adapters=$(realpath "$(dirname "$0")/../resources/adapters")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
status=0

load=(--clients 4 --keys 1 --ttl 1000 --retry 10..30 --no-checks --quiet --json)
scenarios=(
    "--hold 1500"
    "--hold 5..20 --fault pause-client:at=100ms,for=2s"
    "--hold 5..20 --fault crash-client:at=100ms,for=500ms"
    "--hold 5..20 --fault drop-answers:at=200ms,every=1500ms"
    "--hold 300..400 --fault restart-empty:at=500ms,every=1100ms"
)

verdict() { # options of stress
    { "$cli" stress "${load[@]}" "$@" || true; } | grep -m1 -oE '"verdict":"(held|violated|not_tested)"' | head -1 |
        cut -d'"' -f4 | grep . || echo error
}

try() { # name, masters, expected verdict, command
    local name=$1 uri="sandbox:?masters=$2" expected=$3 right=0 checks row scenario options result
    shift 3
    [[ $name =~ ${ONLY:-} ]] || return 0
    # Redisson always writes a key outside the prefix, so it can run only on a sandbox.
    if [[ $expected == held && $name != Redisson ]]; then
        "$cli" stress --uri "$uri" --check-adapter -- "$@" >&2 || status=1
    fi
    checks=$({ "$cli" stress --uri "$uri" --clients 4 --sections 20 --json --adapter -- "$@" || true; } | /usr/bin/python3 -c '
import json, sys
print(*[check["name"] for check in json.load(sys.stdin)["checks"] if check["result"] == "failed"] or ["none"])' || echo error)
    case $name in
    broken.py) [[ $checks == *exclusion* ]] ;;
    Symfony*) [[ $checks == long_wait || $checks == none ]] ;; # see symfony_lock.php
    *) [[ $checks == none ]] ;;
    esac || status=1
    for ((seed = 1; seed <= runs; ++seed)); do
        result=$(verdict --uri "$uri" --seed "$seed" --hold 1..5 --sections 200 --adapter -- "$@")
        [[ $result != "$expected" ]] || right=$((right + 1))
    done
    ((right == runs)) || status=1
    row="| $name | $checks | $expected, $right of $runs |"
    for scenario in "${scenarios[@]}"; do
        read -ra options <<<"$scenario"
        result=$(verdict --uri "$uri" --seed 1 --duration 4 --stop-at-violation "${options[@]}" --adapter -- "$@")
        [[ $result == held || $result == violated ]] || status=1
        row+=" $result |"
    done
    echo "$row"
}

npm install --silent --no-audit --no-fund --prefix . ioredis redlock@4 redis-semaphore >&2
if [[ -z ${REDSYNC:-} ]]; then
    cp "$adapters/redsync.go" .
    { go mod init adapter && go mod tidy && go build -o redsync redsync.go; } >&2
fi

mvn -q -B -f "$adapters/../../tests/libraries/java/redisson4.pom.xml" dependency:copy-dependencies \
    -DoutputDirectory="$work/lib" >&2
javac -nowarn -cp 'lib/*' -d . "$adapters/RedissonAdapter.java"

echo "| Library | Failed checks | No fault | Long hold | Pause | Crash | Lost replies | Empty restart |"
echo "| --- | --- | --- | --- | --- | --- | --- | --- |"
try redis-py 1 held /usr/bin/python3 "$adapters/redis_py.py"
try "Symfony Lock" 1 held php "$adapters/symfony_lock.php"
try Laravel 1 held php "$adapters/laravel.php"
try redis-semaphore 1 held node "$adapters/redis_semaphore.js"
try "node-redlock, 3 masters" 3 held node "$adapters/node_redlock.js"
try "Redsync, 3 masters" 3 held "${REDSYNC:-./redsync}"
try Redisson 1 held java -XX:TieredStopAtLevel=1 -cp '.:lib/*' RedissonAdapter
try broken.py 1 violated /usr/bin/python3 "$adapters/broken.py"
exit "$status"
