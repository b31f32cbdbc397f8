#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# run.sh CLI [--newest] [PATTERN…]: installs the pinned or the newest lock libraries, and tests this lockscope-cli against them.
# See README.md.
# run.sh --install only installs them, and run.sh --check only checks that the languages are on the PATH.
set -euo pipefail
here=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/packages.sh
source "$here/../../scripts/packages.sh"
[[ -x ${1:-} || ${1:-} == --install || ${1:-} == --check ]] || { complain "the first argument must be the path of lockscope-cli" && exit 2; }

# Each package manager checks the version of its language against the manifest.
python=python$(cat "$here/../../.python-version")
for program in javac mvn go node npm "$python"; do
    has_program "$program" || { complain "$program is not on the PATH; tests/libraries/README.md lists the required versions" && exit 2; }
done
[[ $1 != --check ]] || exit 0

newest=no
arguments=()
for argument in "$@"; do
    if [[ $argument == --newest ]]; then newest=yes; else arguments+=("$argument"); fi
done

installed=${LOCKSCOPE_LIBRARIES_DIR:-$here/../../build/libraries}
[[ $newest == no ]] || installed+=/newest
mkdir -p "$installed"
installed=$(CDPATH='' cd -P "$installed" && pwd)

# These programs end before the optimizing compiler of the JVM pays off.
maven() { MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --file ./*.pom.xml "$@"; }

# The install functions run in an empty folder that contains copies of their sources. Each one writes the versions of the
# libraries to the file `versions`.
install_java() {
    local may_change_major=true
    [[ ! -e redisson3.pom.xml ]] || may_change_major=false
    if [[ $newest == yes ]]; then
        maven --update-snapshots -DgenerateBackupPoms=false -DallowMajorUpdates=$may_change_major \
            '-Dmaven.version.ignore=(?i).*[-.](alpha|beta|rc|cr|m)[-.]?[0-9]*' \
            org.codehaus.mojo:versions-maven-plugin:2.26.1:use-latest-releases || return
    fi

    maven -DoutputDirectory="$PWD/jars" validate org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies &&
        javac -J-XX:TieredStopAtLevel=1 --release 25 -nowarn -proc:none -cp 'jars/*' -d classes ./*.java &&
        sed -nE '/<dependencies>/,$s/.*<(artifactId|version)>(.*)<.*/\2/p' ./*.pom.xml | paste -d ' ' - - >versions
}

install_go() {
    local modules
    read -r -d '' -a modules < <(awk '/^\t/ && !/indirect/ { print $1 }' go.mod) || true
    if [[ $newest == yes ]]; then
        # `go get` would also download modules that only the libraries' own tests need.
        go list -m -f '-require={{.Path}}@{{.Version}}' "${modules[@]/%/@latest}" >latest && xargs go mod edit <latest || return
    fi
    CGO_ENABLED=0 go build -mod=mod -buildvcs=false -gcflags='all=-N -l' -o worker worker.go &&
        go list -m "${modules[@]}" >versions
}

install_node() {
    local options=(--engine-strict --ignore-scripts --no-audit --no-fund) packages
    read -r -a packages < <(node -p 'Object.keys(require("./package.json").dependencies).join(" ")')
    if [[ $newest == yes ]]; then
        npm install "${options[@]}" --save-exact "${packages[@]/%/@latest}" || return
    else
        npm ci "${options[@]}" || return
    fi
    node -p 'Object.entries(require("./package.json").dependencies).map((entry) => entry.join(" ")).join("\n")' >versions
}

# A pin with the comment "kept" stands for an older release that is still in use.
install_python() {
    local pins=(./*.txt)
    if [[ $newest == yes ]]; then sed -E '/# kept/!s/==[^; ]+//' "${pins[0]}"; else cat "${pins[0]}"; fi >wanted
    "$python" -m venv venv && venv/bin/pip install --disable-pip-version-check --no-compile --requirement wanted &&
        venv/bin/pip freeze --requirement wanted | sed -n '/^## /,$d; s/==/ /p' >versions
}

# provide NAME FUNCTION SOURCE…: installs into the folder NAME, unless the same pins were installed from the same sources.
provide() (
    folder=$installed/$1 function=$2
    shift 2
    cd "$here"
    wanted=$({ echo "$folder $python" && cat run.sh "$@"; } | cksum)
    [[ $(cat "$folder/.installed" 2>/dev/null) != "$wanted" || $newest == yes ]] || exit 0
    say "installing ${folder##*/}"
    # A registry may fail a request now and then.
    for _ in 1 2; do
        cd "$here" && rm -rf "$folder" && mkdir "$folder" && cp "$@" "$folder" && cd "$folder" || exit
        "$function" >install.log 2>&1 </dev/null && echo "$wanted" >.installed && exit 0
    done
    cat install.log >&2
    complain "could not install ${folder##*/}"
    exit 2
)

exec 9>"$installed/.lock"
lock_build_folder wait
# Maven's local repository is not safe for concurrent use.
{
    provide redisson3 install_java java/{redisson3.pom.xml,Worker.java,RedissonWorker.java} &&
        provide redisson4 install_java java/{redisson4.pom.xml,Worker.java,RedissonWorker.java} &&
        provide spring install_java java/{spring.pom.xml,Worker.java,SpringWorker.java}
} &
java_installs=$!
status=0
provide go install_go go/{go.mod,go.sum,worker.go} &&
    provide node install_node node/{package.json,package-lock.json,worker.js} &&
    provide python install_python python/{requirements.txt,worker.py} &&
    provide python-older install_python python/{requirements-older.txt,worker.py} || status=$?
wait "$java_installs" || status=$?
[[ $status == 0 && $1 != --install ]] || exit "$status"
exec 9>&-

for versions in "$installed"/*/versions; do
    say "$(basename "$(dirname "$versions")"): $(paste -s -d , "$versions" | sed 's/,/, /g')"
done
exec "$installed/python/venv/bin/python" -B "$here/suite.py" "$installed" "${arguments[@]}"
