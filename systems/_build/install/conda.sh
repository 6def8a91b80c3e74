#!/bin/sh
# Installs packages from conda-forge, with their programs in bin in the current directory.
# Usage: conda.sh PACKAGE=VERSION...
set -eu
if ! tool=$(command -v micromamba || command -v mamba || command -v conda); then
  echo "install micromamba, or select a binary with --set version=installed or version=PATH" >&2
  exit 69
fi
"$tool" create --quiet --yes --prefix "$PWD/env" --override-channels --channel conda-forge "$@"
ln -s env/bin bin
