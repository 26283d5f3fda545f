#!/usr/bin/env bash
# An adapter for examples/drive/ring that needs only bash. With --bug, Clear does nothing.
queue=()
echo '{"format": "kelpie.drive/1", "inputs": {"Put": ["v"], "Get": [], "Clear": []}, "probes": []}'
while IFS= read -r request; do
  answer='{}'
  case $request in
    *'"init"'*) queue=() ;;
    *'"Clear"'*) [ "${1:-}" = --bug ] || queue=() ;;
    *'"Put"'*) [[ $request =~ \"v\":\ *([0-9]+) ]] && queue+=("${BASH_REMATCH[1]}") ;;
    *'"Get"'*) answer="{\"args\": {\"v\": ${queue[0]}}}" queue=("${queue[@]:1}") ;;
  esac
  echo "$answer"
done
