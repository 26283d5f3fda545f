# shellcheck shell=bash disable=SC2154
# Writes the demo's report: tables of the runs, each linked to the page that `check --html` wrote for it.
# demo.sh sources it and describes the rows.

# Escapes standard input for HTML.
escaped() { sed -e 's/&/\&amp;/g' -e 's/</\&lt;/g' -e 's/>/\&gt;/g'; }

# One group of table rows for each gap, in the order of the manual's table, which assigns the bugs to the gaps.
bug_table_rows() {
  local manual=$docs/reference-system.md
  {
    [ ! -r "$manual" ] || grep -E '^\| [0-9]+ \|' "$manual"
    printf '%s\n' "${bug_rows[@]}"
  } | escaped | awk -v sep="$sep" '
    function group(gap, title) {
      if (count[gap]) printf "<tbody><tr><th scope=\"rowgroup\" rowspan=\"%d\">%s</th>%s</tbody>\n", count[gap], title, substr(rows[gap], 5)
    }
    /^\|/ {
      # number, gap, closed by, specification, properties, bugs
      if (split(substr($0, 3, length($0) - 4), cell, / \| /) != 6) next
      order[++gaps] = cell[1]; text[cell[1]] = cell[2]
      for (i = split(cell[6], names, /, /); i > 0; i--) gap_of[names[i]] = cell[1]
      next
    }
    {
      split($0, field, sep)
      part = (field[6] == 3 ? "guard" : "effect") " of " field[9] "." field[7]
      where = field[3] == "true" ? "Event " field[5] ", " part : "<b class=\"bad\">Not caught</b>; expected at the " part
      gap = gap_of[field[1]]
      count[gap]++
      rows[gap] = rows[gap] "<tr><td><a href=\"bug-" field[1] ".html\">" field[1] "</a><p>" field[10] "</p></td><td>" where \
        "<p><code>" field[8] "</code></p></td></tr>\n"
    }
    END {
      for (i = 1; i <= gaps; i++) group(order[i], "<b>" order[i] ".</b> " text[order[i]])
      group("", "Not listed")
    }'
}

clean_table_rows() {
  local run system seed verdict events text class
  printf '%s\n' "${clean_rows[@]}" | escaped | while IFS=$sep read -r run system seed verdict events _ text; do
    class=bad
    [ "$verdict" != conforms ] || class=good
    printf '<tr><td><a href="%s.html">%s, seed %s</a></td><td class="%s">%s</td><td>%s</td><td>%s</td></tr>\n' \
      "$run" "$system" "$seed" "$class" "$verdict" "$events" "$text"
  done
}

write_html() {
  local class=good problem
  [ ${#problems[@]} = 0 ] || class=bad
  cat <<HTML
<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"/><meta name="viewport" content="width=device-width, initial-scale=1"/>
<title>Kelpie demo</title><style>
:root { color-scheme: light dark; --ground: #fff; --text: #1c2127; --soft: #5b6570; --line: #dde1e6; --bad: #b3261e;
  --good: #1b7339; --link: #2559a8; }
@media (prefers-color-scheme: dark) { :root { --ground: #14171a; --text: #e4e7ea; --soft: #9aa4ae; --line: #343b42;
  --bad: #ff8d85; --good: #74cf8e; --link: #8db8f5; } }
body { margin: 0; background: var(--ground); color: var(--text); font: 15px/1.45 system-ui, "DejaVu Sans", sans-serif; }
main { max-width: 74rem; margin: 0 auto; padding: 1.5rem 1.25rem 4rem; }
h1 { margin: 0; font-size: 1.4rem; } h2 { margin: 2.5rem 0 .5rem; font-size: 1.15rem; }
p { margin: .4rem 0; } a { color: var(--link); } .good { color: var(--good); } .bad { color: var(--bad); }
code { font: .87em ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; }
table { border-collapse: collapse; width: 100%; margin-top: 1rem; } #bugs { table-layout: fixed; }
th, td { padding: .4rem 1rem .4rem 0; border-top: 1px solid var(--line); text-align: left; vertical-align: top;
  font-weight: 400; overflow-wrap: break-word; }
thead th { border: 0; color: var(--soft); font-size: .85rem; } #bugs thead th:first-child { width: 22%; }
td p { margin: 0; color: var(--soft); font-size: .9rem; }
@media (max-width: 40rem) { #bugs, #bugs tbody, #bugs tr, #bugs tbody th, #bugs td { display: block; } #bugs thead { display: none; }
  #bugs tbody th { margin-top: 1rem; font-weight: 600; } #bugs td + td { border: 0; padding-top: 0; } }
</style></head><body><main>
<h1>Kelpie demo</h1>
<p><b class="$class">$caught_count of ${#bug_rows[@]} planted bugs caught,
$conforming of ${#clean_rows[@]} <a href="#correct">correct runs</a> conform.</b></p>
HTML
  for problem in "${problems[@]}"; do
    [[ $problem != "$sep"* ]] || continue  # that of the real nodes has no page
    printf '<p class="bad">Failed: <a href="%s.html">%s</a></p>\n' "${problem%%"$sep"*}" "${problem#*"$sep"}"
  done
  cat <<HTML
<p>Each run simulates $nodes nodes for $steps steps, with crashes and lost messages. A planted bug changes one decision in the
code and reproduces a known gap between a specification and its implementation. Select a bug to see the explanation.</p>
<table id="bugs"><thead><tr><th>Gap</th><th>Bug</th><th>Caught at</th></tr></thead>
$(bug_table_rows)
</table>
<h2 id="correct">Correct runs</h2>
<p>These runs have the same faults and no planted bug.</p>
<table><thead><tr><th>Run</th><th>Verdict</th><th>Events checked</th><th>What happened</th></tr></thead><tbody>
$(clean_table_rows)
</tbody></table>
<h2>Real nodes</h2>
<p>$(escaped <<<"${real_text^}"). Verdict: $real_verdict.</p>
</main></body></html>
HTML
}
