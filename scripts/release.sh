#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# release.sh check TAG: fails unless the tag, the build, the Debian changelog, the AppStream data and CHANGELOG.md name one version.
# release.sh build: builds the packages of this Debian release, both portable archives and the container image in build/packages.
# release.sh checksums FOLDER: writes FOLDER/SHA256SUMS.
# release.sh notes TAG: prints that version's section of CHANGELOG.md.
set -euo pipefail
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
source "$root/scripts/packages.sh"

# first_match FILE EXPRESSION: the group of the first line that matches.
first_match() { sed -nE "/$2/{s/.*$2.*/\\1/p;q;}" "$root/$1"; }

check() {
    local status=0 file expression found
    while read -r file expression; do
        found=$(first_match "$file" "$expression")
        [[ v$found == "$1" ]] || { complain "$file has version ${found:-none}, but the tag is $1" && status=1; }
    done <<'END'
CMakeLists.txt project\(lockscope VERSION ([0-9.]+)
debian/changelog lockscope \(([0-9.]+)\)
resources/org.lockscope.Lockscope.metainfo.xml <release version="([0-9.]+)"
CHANGELOG.md ## ([0-9.]+) \(
END
    return "$status"
}

# The hosting service renames a file whose name contains a tilde, which would invalidate the list.
checksums() {
    cd "$1"
    local file
    for file in *~*; do [[ ! -e $file ]] || mv -- "$file" "${file//\~/.}"; done
    sha256sum -- lockscope* >SHA256SUMS
}

case $#:${1:-} in
2:check) check "$2" ;;
1:build)
    "$root/scripts/package.sh" --all
    "$root/scripts/container.sh" "$root"/build/packages/lockscope-cli-*.tar.gz
    ;;
2:checksums) checksums "$2" ;;
2:notes) awk -v version="${2#v}" '/^## / { inside = $2 == version; next } inside' "$root/CHANGELOG.md" ;;
*) complain "usage: release.sh check TAG | build | checksums FOLDER | notes TAG" && exit 2 ;;
esac
