# shellcheck shell=sh
# What the shell scripts must do before there is a JVM: find a Java, and start the launcher with it. They source this file after
# they have set
#   root      their directory
#   program   how they are called, for messages
#   need      what they need, for messages: JDK 25
#   tool      the executable that such a Java must have: javac

# A systemd unit without User= has no HOME, and Maven needs one, too.
if [ -z "${HOME:-}" ]; then
    HOME=$({ getent passwd "$(id -u)" | sed 's/:[^:]*$//; s/.*://'; } 2>/dev/null) || true
    export HOME="${HOME:-/}"
fi

# The cache: files that can be rebuilt or downloaded again.
user_cache=${XDG_CACHE_HOME:-$HOME/.cache}/proglog

# Java separates class path entries with colons, so a directory with a colon in its path is reached through a symlink.
case $root in
    *:*)
        link=$user_cache/links/$(printf '%s' "$root" | cksum | tr ' ' -)
        mkdir -p "$user_cache/links"
        [ -h "$link" ] || ln -s "$root" "$link" || [ -h "$link" ]
        root=$link
        ;;
esac

is_java_25() {
    [ -x "$1/bin/$tool" ] && grep -q '^JAVA_VERSION="25[".]' "$1/release" 2>/dev/null
}

# PROGLOG_JDKS, a colon-separated list of directories, replaces the usual ones.
java_folders() {
    printf '%s\n' "${JAVA_HOME:-}" "${JAVA25_HOME:-}" "${JAVA_HOME_25_X64:-}" "${JAVA_HOME_25_ARM64:-}" "${JAVA_HOME_25_arm64:-}"
    if [ -n "${PROGLOG_JDKS+set}" ]; then
        printf '%s\n' "$PROGLOG_JDKS" | tr ':' '\n'
    else
        for folder in /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
            /Library/Java/JavaVirtualMachines/*/Contents/Home "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home \
            /opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home; do
            printf '%s\n' "$folder"
        done
        [ ! -x /usr/libexec/java_home ] || /usr/libexec/java_home -v 25 2>/dev/null || true
    fi
    printf '%s\n' "$fetched" "$fetched/Contents/Home"
}

find_java() {
    while IFS= read -r folder; do
        if is_java_25 "$folder"; then
            printf '%s\n' "$folder"
            return
        fi
    done <<END
$(java_folders)
END
    java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p'
}

# The JDK that can be fetched: a build of Eclipse Temurin, and where it is kept.
release=25.0.5+8
fetched=$user_cache/jdk-$release

# Its platform, as in the name of the archive, and the SHA-256 that is published with it. There is none for other C libraries.
published_jdk() {
    [ ! -e /etc/alpine-release ] || return 1
    case $(uname -sm) in
        'Linux x86_64') echo x64_linux 68982529869257d0ee6b824ec5aa270ff8b118bb438670da0b97ebdab178d7fb ;;
        'Linux aarch64') echo aarch64_linux bb5b2ded252f21c6090cf780b0a408ad0d83bbb557e702955643557f13231880 ;;
        'Darwin x86_64') echo x64_mac 32cd4d2151c91aa00d0fc911edfd05245ed40fa6b1aa894d5f35c928cd67a59d ;;
        'Darwin arm64') echo aarch64_mac 36dc14d797aaff6d89aab302cd053fdba6207dfdcf772052fa7b023a94b0e857 ;;
        *) return 1 ;;
    esac
}

download() {
    if command -v curl >/dev/null; then
        if [ -t 2 ]; then curl -fL --progress-bar -o "$2" "$1"; else curl -fsSL -o "$2" "$1"; fi
    else
        wget -O "$2" "$1"
    fi
}

sha256() {
    if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1
}

# Fetches the JDK, from PROGLOG_JDK_URL if it is set: a directory with the same archive, or that archive.
fetch_jdk() {
    published=$(published_jdk) || { echo "proglog: there is no JDK to fetch for $(uname -sm)" >&2 && return 1; }
    archive=OpenJDK25U-jdk_${published% *}_hotspot_$(printf '%s' "$release" | tr + _).tar.gz
    from=${PROGLOG_JDK_URL:-https://github.com/adoptium/temurin25-binaries/releases/download/jdk-25.0.5%2B8}
    case $from in *.tar.gz) ;; *) from=${from%/}/$archive ;; esac
    echo "proglog: fetching $from" >&2
    draft=$fetched.$$
    trap 'rm -rf "$draft"; exit 130' INT TERM
    mkdir -p "$draft/jdk"
    problem=
    if ! download "$from" "$draft/$archive"; then
        problem='it cannot be fetched; PROGLOG_JDK_URL may name another place that has it'
    elif [ "$(sha256 "$draft/$archive")" != "${published#* }" ]; then
        problem='this is not the published archive: its checksum differs'
    elif ! tar -xzf "$draft/$archive" -C "$draft/jdk"; then
        problem='the archive cannot be unpacked'
    else
        mv "$draft/jdk"/* "$fetched" || [ -d "$fetched" ] # another command was quicker
    fi
    rm -rf "$draft"
    trap - INT TERM
    [ -z "$problem" ] || { echo "proglog: $problem" >&2 && return 1; }
}

# Prompts on a terminal; elsewhere PROGLOG_FETCH_JDK=yes permits it.
may_fetch_jdk() {
    answer=${PROGLOG_FETCH_JDK:-no}
    if [ -z "${PROGLOG_FETCH_JDK:-}" ] && [ -t 0 ] && [ -t 2 ] && published_jdk >/dev/null; then
        printf 'proglog: no %s found. Fetch Eclipse Temurin %s into %s? [Y/n] ' "$need" "$release" "$user_cache" >&2
        read -r answer || answer=no
    fi
    case $answer in '' | [Yy]*) ;; *) return 1 ;; esac
}

# Finds a Java, fetches one, or exits with instructions.
choose_java() {
    ! is_java_25 "${JAVA_HOME:-}" || return 0
    JAVA_HOME=$(find_java)
    if ! is_java_25 "$JAVA_HOME" && may_fetch_jdk && fetch_jdk; then
        JAVA_HOME=$(find_java)
    fi
    if ! is_java_25 "$JAVA_HOME"; then
        cat >&2 <<END
proglog: no $need found. Install one, then try again:
  Debian, Ubuntu   apt install openjdk-25-jdk-headless   (or temurin-25-jdk from adoptium.net)
  Fedora           dnf install java-25-openjdk-devel
  macOS            brew install openjdk@25
  anywhere         sdk install java 25-tem               (sdkman.io), or https://adoptium.net
Or let this command fetch one: PROGLOG_FETCH_JDK=yes $program ...
If it is installed somewhere unusual: JAVA_HOME=/path/to/it $program ...
END
        exit 3
    fi
}

need_java() {
    choose_java
    # A JVM cannot tell which of its outputs are a terminal.
    PROGLOG_TERMINALS=
    [ ! -t 1 ] || PROGLOG_TERMINALS=1
    [ ! -t 2 ] || PROGLOG_TERMINALS=${PROGLOG_TERMINALS}2
    export JAVA_HOME PROGLOG_TERMINALS PROGLOG_HOME="$root"
    # If the locale is unset or not installed, Java cannot open files with non-ASCII names.
    case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
        C | POSIX) language= ;;
        *) language=$(locale charmap 2>/dev/null) || language=unknown ;;
    esac
    case $language in
        '' | ANSI_X3.4-1968) [ ! -d /proc/self ] || export LC_ALL=C.UTF-8 ;;
    esac
}

plan_to= heap=

# boot [arguments]: execs the program $name of a checkout. At its first use, Boot runs in Java's source-file mode.
boot() {
    if [ -f "$classes/up-to-date" ]; then
        set -- -cp "$classes" proglog.launcher.Boot "$name" "$@"
    else
        set -- "$root/tools/launcher/src/main/java/proglog/launcher/Boot.java" "$name" "$@"
    fi
    exec "$JAVA_HOME/bin/java" "@$flags" ${heap:+"$heap"} ${plan_to:+"$plan_to"} "$@"
}

# follow_plan <function> [arguments]: the function starts the launcher, whose class Plan writes commands for this shell to
# file descriptor 3. They end in an exec of the program, and only that program gets the user's Java options.
follow_plan() {
    launcher=$1
    shift
    {
        plan=$(
            plan_to=-Dproglog.plan=/dev/fd/3
            export PROGLOG_HIDDEN_JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-}" PROGLOG_HIDDEN_JDK_JAVA_OPTIONS="${JDK_JAVA_OPTIONS:-}" \
                PROGLOG_HIDDEN__JAVA_OPTIONS="${_JAVA_OPTIONS:-}"
            unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
            "$launcher" "$@" 3>&1 >&4 4>&-
        )
    } 4>&1
    eval "$plan"
}
