#!/usr/bin/env bash
# Takes the steps of UPGRADING.md in a copy of the samples that the releases have stored.
# usage: upgrade_samples.sh, in the folder that has a subfolder for each release
set -eu

# declare_in MAPPING LINE: adds the line at the end of the module.
declare_in() { line=$2 awk '/^====/ { print ENVIRON["line"] } { print }' "$1" >"$1.new" && mv "$1.new" "$1"; }

# Step 1: the lines that are no steps.
declare_in 29f208f/BoxOffice.tla 'IgnoredLines == event.action = "doors"'
declare_in 6001848e/rotated/PaymentLog.tla 'IgnoredLines == event.op \in {"close", "deliver", "refund", "ship"}'

# Step 3: a bound for EntityStart.
sed -i '/^EntityStart ==/a\  /\\ LineNumber <= 1000' 37c1078d/orders/OrderLog.tla
