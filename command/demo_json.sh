# shellcheck shell=bash disable=SC2154
# Reads the JSON results of the programs and writes that of the demo. demo.sh sources it and describes the rows.

# json_root FILE KEY: a number or plain string at the top of a result of `check --json`.
json_root() {
  awk -v key="  \"$2\": " 'index($0, key) == 1 { v = substr($0, length(key) + 1); gsub(/[",]/, "", v); print v; exit }' "$1"
}

# json_of_spec FILE SPEC KEY: the same, from the check against SPEC.
json_of_spec() {
  awk -v spec="      \"spec\": \"$2\"," -v key="      \"$3\": " '$0 == spec { is_found = 1 }
    is_found && index($0, key) == 1 { v = substr($0, length(key) + 1); gsub(/[",]/, "", v); print v; exit }' "$1"
}

# json_of_run FILE KEY: the first number or plain string of that name in a result of `simulate --json`.
json_of_run() {
  awk -v key="\"$2\":" '{ at = index($0, key) }
    at { v = substr($0, at + length(key)); sub(/[,}].*/, "", v); gsub(/"/, "", v); print v; exit }' "$1"
}

# Of a JSON string that begins after its quote: the text up to the closing quote, runs of blanks as one.
# shellcheck disable=SC2016
json_awk='
function text_of(s,   out, i, c) {
  out = ""
  for (i = 1; i <= length(s); i++) {
    c = substr(s, i, 1)
    if (c == "\"") break
    if (c == "\\") { c = substr(s, ++i, 1); if (c == "n" || c == "t" || c == "r") c = " " }
    out = out c
  }
  gsub(/[ \t]+/, " ", out)
  return out
}
function value_of(s, key,   at) {
  at = index(s, "\"" key "\":")
  if (!at) return ""
  s = substr(s, at + length(key) + 3)
  if (substr(s, 1, 1) == "\"") return text_of(substr(s, 2))
  sub(/[,}].*/, "", s)
  return s
}'

# json_false_conjuncts FILE: the conjuncts that a result of `check --json` shows as false, one a line.
json_false_conjuncts() {
  awk "$json_awk"'
    { line = $0; sub(/^ +/, "", line) }
    index(line, "\"text\": \"") == 1 { text = text_of(substr(line, 10)) }
    index(line, "\"value\": false") == 1 { print text }' "$1"
}

# json_bugs FILE: name, check, action, conjunct, description and specification of each planted bug, a row each.
json_bugs() {
  awk -v sep="$sep" "$json_awk"'BEGIN { RS = "[{]\"name\":" }
    NR > 1 { s = "\"name\":" $0
      print value_of(s, "name") sep value_of(s, "check") sep value_of(s, "action") sep value_of(s, "conjunct") sep value_of(s, "description") sep value_of(s, "spec") }' "$1"
}

json_text() { sed -e 's/\\/\\\\/g' -e 's/"/\\"/g' <<<"$1"; }

# clean_json SYSTEM NAME COUNT: an object for each correct run of SYSTEM, with the simulator's COUNT as NAME.
clean_json() {
  local row separator='' run system seed verdict events seconds
  for row in "${clean_rows[@]}"; do
    IFS=$sep read -r run system seed verdict events seconds _ <<<"$row"
    [ "$system" = "$1" ] || continue
    printf '%s{"seed":%s,"verdict":"%s","events":%s,"seconds":%s,"%s":%s}' "$separator" "$seed" "$verdict" "$events" \
      "$seconds" "$2" "$(json_of_run "$out/$run.run.json" "$3")"
    separator=,
  done
}

# write_json EXIT: the demo's result as one object.
write_json() {
  local row separator='' system seed verdict events seconds bug caught event check action conjunct
  printf '{"format":"kelpie.demo/1","exit":%s,"report":"%s",' "$1" "$(json_text "$out/report.html")"
  printf '"clean":[%s],"logs":[%s],"migrations":[%s],"more":[' "$(clean_json lease takeovers takeovers)" \
    "$(clean_json log committed committed)" "$(clean_json migration moves MoveOwnership)"
  for row in "${clean_rows[@]}"; do
    IFS=$sep read -r _ system seed verdict events seconds _ <<<"$row"
    case $system in lease | log | migration) continue ;; esac
    printf '%s{"system":"%s","seed":%s,"verdict":"%s","events":%s,"seconds":%s}' "$separator" "$system" "$seed" \
      "$verdict" "$events" "$seconds"
    separator=,
  done
  printf '],"bugs":['
  separator=''
  for row in "${bug_rows[@]}"; do
    IFS=$sep read -r bug _ caught seed event check action conjunct _ <<<"$row"
    printf '%s{"name":"%s","caught":%s,"seed":%s,"event":%s,"check":%s,"action":"%s","conjunct":"%s"}' "$separator" \
      "$bug" "$caught" "$seed" "$event" "$check" "$action" "$(json_text "$conjunct")"
    separator=,
  done
  printf '],"real":"%s"}\n' "$real_verdict"
}
