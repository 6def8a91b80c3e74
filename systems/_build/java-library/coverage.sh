#!/bin/sh
# Turns the counters in the current directory into a report. CLASSPATH must include JaCoCo's CLI.
#
#   coverage.sh JAVA_HOME CLASSPATH REPORT_DIRECTORY
set -eu
java=$1/bin/java classpath=$2 report=$3

"$java" -cp "$classpath" org.jacoco.cli.internal.Main report jacoco.exec --quiet \
  --classfiles measured --sourcefiles measured --html "$report" --xml "$report/jacoco.xml"
# The last counter is the total.
grep -o 'type="LINE"[^>]*' "$report/jacoco.xml" | tail -n 1 |
  awk -F '"' '{ printf "%.1f%% of %d lines\n", 100 * $6 / ($4 + $6), $4 + $6 }'
