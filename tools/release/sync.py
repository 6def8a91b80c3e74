#!/usr/bin/env python3
"""Copies the address and the version in the root POM to the files that must repeat them."""

import argparse
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
ADDRESS = r"[\w-]+(?:\.[\w-]+)+/[\w-]+/labrys\b"
VERSION = r"\d+\.\d+\.\d+(?:-SNAPSHOT)?"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="change nothing, and fail if a copy differs")
    parser.add_argument("--print", choices=["address", "version"], help="only print this value")
    options = parser.parse_args()

    pom = ElementTree.parse(ROOT / "pom.xml")
    project = {"address": pom.findtext("{*}url"), "version": pom.findtext("{*}version")}
    if not re.fullmatch("https://" + ADDRESS, project["address"]):
        sys.exit("the <url> in pom.xml must have the form https://HOST/OWNER/labrys")
    if not re.fullmatch(VERSION, project["version"]):
        sys.exit("the <version> in pom.xml must have the form X.Y.Z or X.Y.Z-SNAPSHOT")
    if options.print:
        print(project[options.print])
        return

    stale = dict(stale_files(rules(**project)))
    if options.check and stale:
        sys.exit("these files differ from pom.xml; run tools/release/sync.py:\n" + "\n".join(stale))
    for name, text in stale.items():
        (ROOT / name).write_bytes(text.encode("latin-1"))
        if name.endswith(".go"):  # A new import path may sort differently.
            subprocess.run(["gofmt", "-w", ROOT / name], check=True)


def rules(address, version):
    """Returns pairs of a pattern, whose group is the text before a copy, and the value of that copy."""
    path = address.removeprefix("https://")
    package_version = version.removesuffix("-SNAPSHOT")
    return [
        (rf"(https://){ADDRESS}", path),
        (rf'([\s"`=(\[]){ADDRESS}(?=-go)', path),
        (rf"(<groupId>dev\.labrys</groupId>\s*<artifactId>[\w-]+</artifactId>\s*<version>){VERSION}", version),
        (rf"(dev\.labrys:[\w-]+:){VERSION}", version),
        (rf"(LABRYS_VERSION: ){VERSION}", version),
        (rf"(labrys-go[ @]v){VERSION}", package_version),
        (rf'(name = "labrys"\nversion = "){VERSION}', package_version),
    ]


def stale_files(replacements):
    for name in subprocess.check_output(["git", "grep", "-Ili", "labrys"], cwd=ROOT, text=True).splitlines():
        old = new = (ROOT / name).read_bytes().decode("latin-1")
        for pattern, value in replacements:
            new = re.sub(pattern, r"\g<1>" + value, new)
        if new != old:
            yield name, new


if __name__ == "__main__":
    main()
