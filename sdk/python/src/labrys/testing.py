"""Runs the regression tests that `labrys keep` has saved, from unittest or pytest."""

import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path


def run_regression_tests(system_file):
    """Runs `labrys replay` for each file in testdata/labrys beside a system file.

    The program is $LABRYS, or else labrys on the PATH, or else the installation that last built the
    system. The runs are saved in .labrys/runs.

    Raises AssertionError with the output of each test that did not pass, or if the system file or
    Labrys is missing. Skips the calling test if there are no files.
    """
    system_file = Path(system_file).absolute()
    if not system_file.is_file():
        raise AssertionError(f"the system file {system_file} does not exist")
    directory = system_file.parent
    program = _find_labrys(directory)
    tests = sorted(directory.glob("testdata/labrys/*.json"))
    if not tests:
        raise unittest.SkipTest("no regression tests yet; 'labrys keep' adds one")
    # The nodes need this interpreter's packages, even if its virtual environment is not activated.
    path = os.pathsep.join([os.path.dirname(sys.executable), *os.get_exec_path()])
    failures = []
    for test in tests:
        result = subprocess.run(
            [program, "replay", "--trust", test, "--out", directory / ".labrys/runs"],
            env={**os.environ, "PATH": path},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        )
        if result.returncode != 0:
            failures.append(f"{test.name} failed with exit code {result.returncode}:\n{result.stdout}")
    if failures:
        raise AssertionError("\n".join(failures))


def _find_labrys(directory):
    chosen = os.environ.get("LABRYS")
    names = [chosen] if chosen else ["labrys", str(directory / ".labrys/labrys")]
    for name in names:
        if program := shutil.which(name):
            return program
    raise AssertionError(f"{names[0]} was not found: put Labrys on the PATH, or set LABRYS to its launcher")
