# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Sourced by package.sh: archives with programs and all that they load, the C library included, for any Linux of this kind of processor.

# Prints the libraries that programs and plugins load, each once. Debian's come first, also if a compiler has registered its runtime.
libraries_of() { LD_LIBRARY_PATH=/usr/lib/$(dpkg-architecture --query DEB_HOST_MULTIARCH) ldd "$@" | sed -n 's/.* => \(\/[^ ]*\) .*/\1/p' | sort -u; }

# Prints the place of a library that is loaded by its name while a program runs.
library_named() { /sbin/ldconfig -p | sed -n "s/^\t${1//./\\.} .* => //p" | head -n 1; }

# carry_plugins LIB PLUGIN…
carry_plugins() {
    local lib=$1 plugins plugin
    plugins=$(qtpaths6 --plugin-dir)
    for plugin in "${@:2}"; do
        mkdir -p "$lib/$(dirname "$plugin")"
        cp "$plugins/$plugin.so" "$lib/$plugin.so"
    done
}

# carry_licence FOLDER PACKAGE
carry_licence() { cp "/usr/share/doc/$2/copyright" "$1/licences/$2"; }

# What a desktop has anyway, and a container may miss.
carry_fonts_and_keyboards() {
    local lib=$1/lib package
    mkdir "$lib"/{fonts,X11}
    cp /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf "$lib/fonts"
    cp -rL /usr/share/X11/{xkb,locale} "$lib/X11"
    for package in fonts-dejavu-core xkb-data libx11-data; do carry_licence "$1" "$package"; done
    cp cmake/fonts.conf "$lib/fonts"
}

# carry_libraries FOLDER LIBRARY…: these, and all that is loaded by what lies there, with the licences of their packages.
carry_libraries() {
    local folder=$1 library package
    shift
    while read -r library; do
        cp -L "$library" "$folder/lib"
        package=$(dpkg-query --search "*$(readlink -f "$library" | sed 's/^\/usr//')" | head -n 1 | cut -d: -f1)
        carry_licence "$folder" "$package"
    done < <(
        printf '%s\n' "$@"
        libraries_of "$folder"/lib/programs/* "$folder"/lib/*/*.so "$@"
    )
}

# The script that starts the program of its own name: the C library's loader does, with the libraries beside it. Qt looks for its plugins there, too.
write_start() {
    cat <<'END'
#!/bin/sh
program=$(readlink -f "$0")
lib=${program%/*}/lib
# Qt needs a locale with UTF-8. Where the machine has none, this one serves; what is started from here sees it, too.
locales=/usr/lib/locale
[ -e $locales/locale-archive ] || [ -e $locales/C.utf8 ] || [ -e $locales/C.UTF-8 ] || export LOCPATH="$lib/locale"
export TERMINFO_DIRS="${TERMINFO_DIRS:-}:$lib/terminfo" # the empty one is the machine's own
[ -e /etc/fonts/fonts.conf ] || [ ! -e "$lib/fonts" ] || export FONTCONFIG_FILE="$lib/fonts/fonts.conf"
[ -e /usr/share/X11/xkb ] || [ ! -e "$lib/X11" ] || export XKB_CONFIG_ROOT="$lib/X11/xkb" XLOCALEDIR="$lib/X11/locale"
# On Wayland GNOME leaves title bars to the programs, and Qt 6.4 draws them only with OpenGL, whose drivers no archive can carry.
case ${XDG_CURRENT_DESKTOP:-} in *GNOME*) [ -z "${DISPLAY:-}" ] || export QT_QPA_PLATFORM="${QT_QPA_PLATFORM:-xcb}" ;; esac
exec "$lib/${program##*/}" --inhibit-cache --library-path "$lib" --argv0 "$0" "$lib/programs/${program##*/}" "$@"
END
}

# pack_portable PACKAGES VERSION PROGRAM…: out of the packages in that folder, and into it. The archive has the name of the first program; lockscope is
# the window.
pack_portable() {
    local made=$1 name program loaded terminal pack=(gzip -9 --no-name) ending=gz
    name=$3-$2-$(uname -m)
    shift 2
    local folder=$made/$name unpacked=$made/unpacked
    local lib=$folder/lib
    mkdir -p "$lib"/{programs,locale,translations} "$folder/licences"
    for program in "$@"; do
        dpkg-deb --extract "$made/${program}"_*.deb "$unpacked"
        cp "$unpacked/usr/bin/$program" "$lib/programs"
        # Under the name that ps and top then show.
        cp -L "$(ldd "$lib/programs/$program" | sed -n 's/^\t\(\/[^ ]*ld-linux[^ ]*\).*/\1/p')" "$lib/$program"
        write_start >"$folder/$program"
        chmod +x "$folder/$program"
    done
    cp -r "$unpacked/usr/share" "$folder"
    carry_plugins "$lib" sqldrivers/libqsqlite tls/libqopensslbackend
    loaded=("$(library_named libssl.so.3)")
    if [[ $1 == lockscope ]]; then
        carry_plugins "$lib" platforms/lib{qxcb,qwayland-generic,qoffscreen} wayland-shell-integration/libxdg-shell wayland-decoration-client/libbradient \
            platforminputcontexts/lib{compose,ibus}platforminputcontextplugin imageformats/libq{svg,jpeg,gif,ico} iconengines/libqsvgicon
        loaded+=("$(library_named libsecret-1.so.0)") # for passwords in the desktop's keyring
        carry_fonts_and_keyboards "$folder"
        printf '[Rules]\nqt.qpa.wayland.warning=false\n' >"$lib/qtlogging.ini" # it complains of having no OpenGL, which nothing here uses
        pack=(xz --threads=2) ending=xz # a third smaller; a small machine without a desktop may have no xz
    fi
    carry_libraries "$folder" "${loaded[@]}"
    cp /usr/share/qt6/translations/qtbase_zh_CN.qm "$lib/translations"
    cp -r /usr/lib/locale/C.utf8 "$lib/locale"
    while read -r terminal; do # the usual ones, for machines that know none
        install -D --mode=644 "$terminal" "$lib/terminfo/${terminal#*/terminfo/}"
    done < <(dpkg-query --listfiles ncurses-base | grep '/terminfo/./')
    printf '[Paths]\nPrefix=.\nPlugins=.\n' >"$lib/qt.conf"
    tar --create --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX \
        --directory "$made" "$name" | "${pack[@]}" >"$folder.tar.$ending"
    rm -r "$folder" "$unpacked"
}
