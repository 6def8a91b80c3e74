import sys
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
SDK = HERE / ".labrys/sdk/python/src"


class RegressionTest(unittest.TestCase):
    def test_kept_bugs_stay_fixed(self):
        sys.path.insert(0, str(SDK))
        from labrys.testing import run_regression_tests

        run_regression_tests(HERE / "@NAME@.yaml")
