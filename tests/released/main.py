"""Runs the named tests of this folder, or all of them, and counts the results. --compile only builds the programs."""
import sys
import unittest

from case import HERE

names = ["pages_test.Listings.compile_all"] if sys.argv[1:] == ["--compile"] else sys.argv[1:]
suite = unittest.defaultTestLoader.loadTestsFromNames(names or sorted(each.stem for each in HERE.glob("*_test.py")))
result = unittest.TextTestRunner(sys.stdout, verbosity=2).run(suite)
failed = {getattr(test, "test_case", test).id() for test, _ in result.failures + result.errors}
print(f"{max(0, result.testsRun - len(failed))} passed, {len(failed)} failed")
sys.exit(bool(failed) or not result.testsRun)
