#!/usr/bin/env bash
# Unpacks Debian packages of another architecture, with their dependencies, into a new folder.
# usage: sysroot.sh FOLDER ARCHITECTURE PACKAGE...
#
# apt reads this system's sources but keeps its state in the folder, and no script of a package runs. So this needs no
# root and changes no installed package; multiarch would replace libisal-dev.
set -euo pipefail
umask 022
folder=$(realpath -m -- "$1") architecture=$2
work=$folder.partial
rm -rf "$work"
trap 'rm -rf "$work"' EXIT
root=$work/root database=$work/root/var/lib/dpkg
mkdir -p "$work"/{state/lists,cache/archives}/partial "$database"/{info,updates}
: >"$database/status"
cat >"$work/apt.conf" <<CONF
Dir::State "$work/state"; Dir::State::status "$database/status"; Dir::Cache "$work/cache";
#clear APT::Architectures;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
APT::Architecture "$architecture"; APT::Architectures { "$architecture"; }; APT::Sandbox::User "$(id -un)";
CONF
apt-get -c "$work/apt.conf" -qq update
apt-get -c "$work/apt.conf" -qq install --yes --download-only --no-install-recommends "${@:3}"

# The database lets dpkg-query name the package and the version of a file, for the notices.
for file in "$work"/cache/archives/*.deb; do
  dpkg-deb --vextract "$file" "$root" | sed 's|^\./$|/.|; s|^\./|/|; s|/$||' >"$database/info/$(dpkg-deb --field "$file" Package).list"
  printf '%s\nStatus: install ok installed\n\n' "$(dpkg-deb --field "$file")" >>"$database/status"
done
# An absolute link would lead to this system's file.
while IFS= read -r -d '' link; do
  ln -sfn "$(realpath -ms --relative-to="${link%/*}" "$root$(readlink "$link")")" "$link"
done < <(find "$root" -type l -lname '/*' -print0)
rm -rf "$folder"
mv "$root" "$folder"
