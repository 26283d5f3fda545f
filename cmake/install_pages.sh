#!/usr/bin/env bash
# Only some pages are installed. This replaces each link that would lead nowhere by its path in the source tree.
# usage: install_pages.sh PREFIX/share/kelpie
set -euo pipefail
[ -d "$1" ] || exit 0
cd "$1"
export LC_ALL=C

# Takes the paths of a page and of the target of its link, both in the source tree.
is_installed_link() {
  case $1:$2 in
    tla/specs/*:tla/specs/* | docs/reference-system/*:docs/reference-system/*) return 0 ;;
    # The specifications get another path, and the pages of the node are a package of their own.
    tla/specs/* | *:docs/reference-system* | *:docs/adr* | *:docs/contributing*) return 1 ;;
    *:docs/* | *:examples/* | *:python/* | *:README.md | *:UPGRADING.md) return 0 ;;
    *) return 1 ;;
  esac
}

link='\[([^][]+)\]\(([[:alnum:]_./-]*[./][[:alnum:]_./-]*)(#[^)]*)?\)'
parent='^(.*/)?[^/.]+/\.\./(.*)$'
find . -type f -name '*.md' | while IFS= read -r file; do
  page=${file#./}
  if [[ $page == specs/* ]]; then page=tla/$page; fi
  rest=$(<"$file") text=
  while [[ $rest =~ $link ]]; do
    found=${BASH_REMATCH[0]} words=${BASH_REMATCH[1]} target=${page%"${page##*/}"}${BASH_REMATCH[2]}
    before=${rest%%"$found"*}
    rest=${rest:${#before}+${#found}}
    while [[ $target =~ $parent ]]; do target=${BASH_REMATCH[1]}${BASH_REMATCH[2]}; done
    is_installed_link "$page" "$target" || found="$words (\`$target\` in the source tree)"
    text+=$before$found
  done
  printf '%s\n' "$text$rest" >"$file"
done
