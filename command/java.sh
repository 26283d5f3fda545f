#!/usr/bin/env bash
# Stands in for `java` where an editor starts the TLA+ tools. It is installed as share/kelpie/vscode/bin/java, so that
# share/kelpie/vscode can be the setting tlaplus.java.home of the VS Code extension.
#
# TLC runs as `kelpie tlc`. Its debugger and all other tools run on the real Java, if there is one.
set -u
self=$(readlink -f -- "${BASH_SOURCE[0]}")
kelpie=${self%/*}/../../../../bin/kelpie
[[ $self == */share/kelpie/* ]] || kelpie=kelpie

# Another copy of this script may be on the PATH, so a candidate that one of them has tried is not tried again.
find_java() {
  local candidate
  while IFS= read -r candidate; do
    candidate=$(readlink -f -- "$candidate")
    if [[ -x $candidate && $candidate != "$self" && :${KELPIE_JAVA_WRAPPERS:-}: != *:"$candidate":* ]]; then
      echo "$candidate"
      return
    fi
  done < <(
    [ -z "${JAVA_HOME:-}" ] || echo "$JAVA_HOME/bin/java"
    type -aP java
  )
}

words=("$@")
# Returns only if there is no Java.
try_java() {
  local java
  java=$(find_java)
  [ -z "$java" ] || KELPIE_JAVA_WRAPPERS=${KELPIE_JAVA_WRAPPERS:-}:$self exec "$java" "${words[@]}"
}

# Java's own options stand before the main class.
properties=() main=''
while [ $# -gt 0 ] && [ -z "$main" ]; do
  case $1 in
    -D* | -X*) properties+=("$1") ;;
    -cp | -classpath | --class-path | -p | --module-path | --add-modules | --add-opens | --add-exports) shift ;;
    -version | --version) main=version ;;
    -*) ;;
    tla2tools*.jar | */tla2tools*.jar) main=tlc2.TLC ;;
    *) main=$1 ;;
  esac
  shift $(($# > 0))
done

if [ "$main" = tlc2.TLC ]; then
  for word in "$@"; do [ "$word" != -debugger ] || try_java; done
  exec "$kelpie" tlc "${properties[@]}" "$@"
fi
try_java
case $main in
  version) echo 'Kelpie in place of Java, version "17"' >&2 ;;
  tla2sany.SANY) exec "$kelpie" tlc --parse "${properties[@]}" "$@" ;;
  pcal.trans)
    # The extension translates every module before it parses it, and shows a line that begins with " --" as an error.
    if [ $# -gt 0 ] && grep -qsE -- '--(algorithm|fair)\b' "${!#}"; then
      errors=$("$kelpie" pcal "$@" 2>&1) && exit 0
      errors=${errors%%$'\n'*}
      if [[ $errors =~ :([0-9]+):([0-9]+):\ error:\ (.*) ]]; then
        errors="${BASH_REMATCH[3]}"$'\n'"    at line ${BASH_REMATCH[1]}, column ${BASH_REMATCH[2]}."
      fi
      echo " -- $errors"
      exit 255
    fi
    ;;
  *)
    echo "kelpie: ${main:-this command} needs Java; install it, or set JAVA_HOME" >&2
    exit 1
    ;;
esac
