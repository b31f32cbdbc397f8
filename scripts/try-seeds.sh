#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# try-seeds.sh [COUNT [options of ctest]]: runs the property tests with COUNT random seeds (20), and prints the seeds that failed.
set -euo pipefail
cd "$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")"
source scripts/packages.sh

count=${1:-20}
[[ $count =~ ^[1-9][0-9]*$ ]] || { complain "usage: try-seeds.sh [COUNT [options of ctest]]" && exit 2; }

failed=()
for ((run = 1; run <= count; run++)); do
    seed=$SRANDOM
    say "run $run of $count, with LOCKSCOPE_SEED=$seed"
    LOCKSCOPE_SEED=$seed ./test.sh --release --label-regex seeded "${@:2}" || failed+=("$seed")
done
((${#failed[@]} == 0)) || { complain "these seeds failed: ${failed[*]}" && exit 1; }
say "all $count seeds passed"
