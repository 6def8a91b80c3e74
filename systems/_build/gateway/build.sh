#!/bin/sh
# Usage: build.sh DIRECTORY
#
# Builds the Go program in DIRECTORY as ./gateway. A machine without Go can have it on the PATH instead.
set -eu
prebuilt=labrys-${1##*/}-gateway
if found=$(command -v "$prebuilt"); then
  # The build is cached, and may outlast the original.
  cp "$found" gateway
elif command -v go >/dev/null; then
  CGO_ENABLED=0 GOWORK=off go build -C "$1" -buildvcs=false -o "$PWD/gateway" .
else
  echo "the gateway is written in Go: install Go 1.27 or later, or put $prebuilt on the PATH" \
    "(see \"Without Go\" in docs/reference/systems.md)" >&2
  exit 1
fi
