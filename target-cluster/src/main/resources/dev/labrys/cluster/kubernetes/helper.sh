#!/bin/sh
# The first process of a helper container. It exits after an hour without a lease.
trap exit TERM
idle=0
while [ "$idle" -lt 60 ]; do
  sleep 60 &
  wait
  set -- /tmp/labrys-lease-*
  if [ -d "$1" ]; then idle=0; else idle=$((idle + 1)); fi
done
