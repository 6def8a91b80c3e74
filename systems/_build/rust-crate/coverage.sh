#!/bin/sh
# Turns the counters of ./node into a report on the sources of a crate.
#
#   coverage.sh CRATE REPORT_DIRECTORY
set -eu
crate=$1 report=$2
PATH=$(rustc --print target-libdir)/../bin:$PATH

sources=$(sh "$(dirname "$0")/locate.sh" "$crate")/src
llvm-profdata merge -o profile ./*.profraw
llvm-cov show node -instr-profile=profile -format=html -show-instantiations=false \
  "-output-dir=$report" "$sources"
llvm-cov report node -instr-profile=profile "$sources" >"$report/summary.txt"
awk '$1 == "TOTAL" { printf "%.1f%% of %d lines\n", $10, $8 }' "$report/summary.txt"
