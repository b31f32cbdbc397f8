#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# lint.sh [--changed | FILE…]: runs the linters. Every finding is an error.
# clang-format and shellcheck check all files. clang-tidy, flake8 and mypy check the files that were added after the baseline commit:
# all of them, those that differ from main (--changed), or the named ones. Checks that have passed are cached: see lint_cache.py.
# Unless files are named, each changed C++ file must also compile by itself (lint_includes.py), and each library as one unit (lint_names.py).
set -euo pipefail
cd "$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")"

baseline=57fdffb7
includes_checked=e1225f9b # files that are unchanged since this commit are not compiled by themselves
git cat-file -e "$baseline^{commit}" || { echo "lint.sh: commit $baseline is missing; fetch the full history" >&2 && exit 2; }

# A moved file keeps its name and stays exempt, however much its includes changed: git's rename detection would miss small files.
# At the baseline, core/memory was part of core/deployment, and core/errors of core/base.
new_files() {
    awk -F / '{ module = ($2 == "memory" ? "deployment" : $2 == "errors" ? "base" : $2) }
        { name = $1 "/" ($1 == "tests" || NF < 3 ? "" : module) "/" $NF } NR == FNR { old[name]; next } !(name in old)' \
        <(git ls-tree -r --name-only "$baseline") <(git diff --name-only --diff-filter=A --find-renames -l0 "$baseline")
    git ls-files --others --exclude-standard
}

# cached INPUTS COMMAND… -- FILE…: INPUTS is a git pathspec for the other files that the result depends on.
cached() {
    local inputs=() input
    while IFS= read -r -d '' input; do
        inputs+=(--input "$input")
    done < <(git ls-files -z --cached --others --exclude-standard -- "$1")
    python3 -B scripts/lint_cache.py "${inputs[@]}" "${@:2}"
}

mapfile -t files < <(new_files)
status=0 has_names=no
case ${1:-} in
--changed)
    changed=$(git diff --name-only "$(git merge-base HEAD main)" && git ls-files --others --exclude-standard)
    mapfile -t files < <(printf '%s\n' "${files[@]}" | grep -xFf <(echo "$changed"))
    ;;
-*) echo "lint.sh: unknown option $1" >&2 && exit 2 ;;
?*)
    files=("$@") has_names=yes
    ls -- "$@" >/dev/null
    ;;
esac

if [[ $has_names == no ]]; then
    mapfile -t sources < <(git ls-files -- '*.h' '*.cpp')
    echo "lint.sh: clang-format on ${#sources[@]} files"
    cached '*clang-format' clang-format --dry-run --Werror -- "${sources[@]}" || status=1
    echo "lint.sh: shellcheck"
    cached 'scripts/*.sh' shellcheck --norc -x -- run.sh test.sh .ci/run {cmake,scripts,scripts/noservices}/*.sh tests/{libraries/run,support/sshd}.sh || status=1
    if git grep -nE 'random_device|QRandomGenerator::(global|system|securelySeeded)' -- 'tests/*tst_*.cpp'; then
        echo "lint.sh: a test must take its seed from testSeed()"
        status=1
    fi
    echo "lint.sh: files over 600 lines, which may hold more than one job:"
    wc -l -- "${sources[@]}" | awk '$2 != "total" && $1 > 600' | sort -rn
fi

cpp=() python=() typed=()
for file in "${files[@]}"; do
    if [[ $file == *.cpp || $file == *.h ]]; then
        cpp+=("$file")
    elif [[ $file == *.py ]] || head -n 1 "$file" | grep -qa '^#!.*python'; then
        python+=("$file")
        [[ $file == tests/* ]] || typed+=("$file")
    fi
done

echo "lint.sh: flake8 on ${#python[@]} files, mypy on ${#typed[@]}"
((${#python[@]} == 0)) || cached scripts/lint.sh flake8 --isolated --max-line-length 120 -- "${python[@]}" || status=1
# One at a time: scripts in different folders can have the same module name.
for file in "${typed[@]}"; do
    cached "$(dirname "$file")/*.py" mypy --config-file= --strict --ignore-missing-imports --no-error-summary \
        --cache-dir build/lint/mypy -- "$file" || status=1
done

if ((${#cpp[@]})) || [[ $has_names == no ]]; then
    cmake -S . -B build/lint -G Ninja --toolchain cmake/clang.cmake -DCMAKE_BUILD_TYPE=Debug -DCMAKE_EXPORT_COMPILE_COMMANDS=ON \
        -DLOCKSCOPE_BENCHMARKS=ON -DLOCKSCOPE_QUICK_BUILD=ON --log-level=ERROR >/dev/null
    cmake --build build/lint --target moc -- --quiet
fi
((${#cpp[@]} == 0)) || python3 -B scripts/lint_cpp.py build/lint "${cpp[@]}" || status=1
[[ $has_names == yes ]] || python3 -B scripts/lint_includes.py build/lint "$includes_checked" || status=1
[[ $has_names == yes ]] || python3 -B scripts/lint_names.py build/lint || status=1
exit "$status"
