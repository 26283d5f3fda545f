#!/usr/bin/env bash
# Writes a container image of the checker beside its archive, and prints the image's path. It needs no daemon and no root.
# usage: image.sh ARCHIVE [SYSROOT]
#
# The first layer has glibc and what bin/kelpie runs, from SYSROOT or else from this system. The second is the archive
# itself, so its digest is the archive's checksum. The same archive and Debian packages give the same bytes.
set -euo pipefail
export LC_ALL=C
umask 022
# shellcheck source=/dev/null
source "${BASH_SOURCE[0]%/*}/packing.sh"
archive=$1 sysroot=${2:-}
[[ $archive =~ kelpie-([0-9.]+)-linux-([^/]*)\.tar\.gz$ ]] || { echo "image.sh: $archive is no archive of Kelpie" >&2; exit 3; }
version=${BASH_REMATCH[1]} machine=${BASH_REMATCH[2]}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
base=$work/base layout=$work/layout
media=application/vnd.oci.image
architecture=${machine/x86_64/amd64}
platform="\"architecture\": \"${architecture/aarch64/arm64}\", \"os\": \"linux\""

write_base() {
  local owners loaded file files=(/bin/bash /bin/cat /bin/readlink /usr/bin/env) programs=$work/kelpie-$version/libexec/kelpie
  tar --extract --gzip --directory "$work" "kelpie-$version/libexec" <"$archive"
  loaded=$(libraries_of "$machine" "${files[@]/#/"$sysroot"}" "$programs"/kelpie-*)
  for file in $loaded; do [ -e "$programs/${file##*/}" ] || files+=("$file"); done
  files+=("$(readelf --program-headers "$programs/kelpie-checker" | sed -n 's/.*interpreter: \(.*\)\]/\1/p')")
  mkdir -p "$base"/{dev,proc,tmp,work}
  env -C "$sysroot/" cp --dereference --parents "${files[@]#/}" "$(realpath "$base")"
  chmod 1777 "$base"/{tmp,work}
  ln -s bash "$base/bin/sh"
  ln -s "../../kelpie-$version/bin/kelpie" "$base/usr/bin/kelpie"
  owners=$(owners_of "${files[@]}")
  # shellcheck disable=SC2086  # names of packages
  write_notices "$base/notices" $owners <<<"The notices of the checker's libraries are in /kelpie-$version/share/kelpie/notices."
}

digest() { sha256sum | cut -d' ' -f1; }

# store FILE TYPE: adds the file to the image, and prints the fields that refer to it.
store() {
  local name
  name=$(digest <"$1")
  install -D -m 644 -- "$1" "$layout/blobs/sha256/$name" &&
    echo "\"mediaType\": \"$media.$2\", \"digest\": \"sha256:$name\", \"size\": $(wc -c <"$1")"
}

write_base
reproducible_tar -C "$base" . | gzip --no-name >"$work/base.tar.gz"
cat >"$work/config" <<JSON
{$platform,
 "config": {"Entrypoint": ["/usr/bin/kelpie"], "Env": ["PATH=/usr/bin:/bin"], "WorkingDir": "/work"},
 "rootfs": {"type": "layers",
  "diff_ids": ["sha256:$(gzip -d <"$work/base.tar.gz" | digest)", "sha256:$(gzip -d <"$archive" | digest)"]}}
JSON
config=$(store "$work/config" config.v1+json)
base_layer=$(store "$work/base.tar.gz" layer.v1.tar+gzip)
checker_layer=$(store "$archive" layer.v1.tar+gzip)
cat >"$work/manifest" <<JSON
{"schemaVersion": 2, "mediaType": "$media.manifest.v1+json", "config": {$config}, "layers": [{$base_layer}, {$checker_layer}]}
JSON
manifest=$(store "$work/manifest" manifest.v1+json)
# A name without a host would stand for an image of a public registry.
name=localhost/kelpie:$version
cat >"$layout/index.json" <<JSON
{"schemaVersion": 2, "mediaType": "$media.index.v1+json", "manifests": [{$manifest, "platform": {$platform},
 "annotations": {"io.containerd.image.name": "$name", "org.opencontainers.image.ref.name": "$name"}}]}
JSON
echo '{"imageLayoutVersion": "1.0.0"}' >"$layout/oci-layout"
# Docker without containerd's image store reads this file instead of index.json.
cat >"$layout/manifest.json" <<JSON
[{"Config": "blobs/sha256/$(digest <"$work/config")", "RepoTags": ["$name"],
  "Layers": ["blobs/sha256/$(digest <"$work/base.tar.gz")", "blobs/sha256/$(digest <"$archive")"]}]
JSON

reproducible_tar -C "$layout" oci-layout index.json manifest.json blobs >"$work/image"
mv -- "$work/image" "${archive%.tar.gz}.oci.tar"
echo "${archive%.tar.gz}.oci.tar"
