# shellcheck shell=bash
# What the scripts of this folder share.

# Fixed times and owners make a checksum depend on the files alone.
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-946684800}
reproducible_tar() { tar --create --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" "$@"; }

# The files to pack are those of this system, or of the folder that sysroot.sh wrote for a cross build. Paths are relative
# to that folder, and no packed program is run.
sysroot=
dpkg_query() { dpkg-query ${sysroot:+"--admindir=$sysroot/var/lib/dpkg"} "$@"; }

# libraries_of MACHINE FILE...: the libraries that the files load, directly or not, except for the loader itself.
libraries_of() {
  local files=("${@:2}") name path next
  local -A seen=()
  for ((next = 0; next < ${#files[@]}; ++next)); do
    for name in $(readelf --dynamic "${files[next]}" | sed -n '/ld-linux/d; s/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
      [ -z "${seen[$name]:-}" ] || continue
      seen[$name]=yes path=/lib/$1-linux-gnu/$name
      [ -e "$sysroot$path" ] || path=/usr$path
      [ -e "$sysroot$path" ] || { echo "${files[next]} needs $name, and $sysroot${path%/*} lacks it" >&2; return 1; }
      files+=("$sysroot$path")
      echo "$path"
    done
  done
}

# owners_of FILE...: their Debian packages. dpkg knows a file under /lib or under /usr/lib, whichever name the loader uses.
owners_of() {
  local files=("${@#/usr}")
  dpkg_query --search "${files[@]/#/*}" | grep -v "^diversion " | cut -d: -f1 | sort -u
}

# write_notices FOLDER PACKAGE...: reads a paragraph for README.txt.
write_notices() {
  local folder=$1 package license
  shift
  mkdir -p "$folder/common-licenses"
  for package in "$@"; do cp "$sysroot/usr/share/doc/$package/copyright" "$folder/$package.txt"; done
  while read -r license; do
    cp "$sysroot/usr/share/$license" "$folder/$license.txt"
  done < <(grep -hoE 'common-licenses/[A-Za-z0-9.-]*[A-Za-z0-9]' "$folder"/*.txt | sort -u)
  {
    cat <<'TEXT'
This distribution contains code of the Debian packages below. PACKAGE.txt has the copyright notices and the license of each,
and common-licenses has the texts to which those files refer. `apt-get source SOURCE=VERSION` gets a package's source.

TEXT
    cat
    printf "\nThese notices do not cover Kelpie's own code.\n\n%-28s%-20s%s\n" PACKAGE SOURCE VERSION
    # shellcheck disable=SC2016  # fields of dpkg
    dpkg_query --show --showformat '${Package;-28}${source:Package;-20}${source:Version}\n' "$@" | sort -u
  } >"$folder/README.txt"
}
