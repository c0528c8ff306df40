# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""A test case that goes on after a failed check of text, so that one run shows every outdated sentence."""

import contextlib
import re
import traceback
import unittest


def replace_example_keys(project):
    """Runs against the cloud target reject the SSH keys of the templates."""
    for path in [*project.glob("cfg/*.yml"), *project.glob("groups/*.yaml")]:
        path.write_text(re.sub("(NTE5AAAAI(?:CrQ|Ez5|OJE)).", r"\1A", path.read_text()))


class Scenario(unittest.TestCase):
    """A failed check of text fails the test when it ends, and does not keep the next step from running under --failfast.

    Any other failure, such as a wrong exit code or resource, ends the test at once.
    """

    wrong_texts = None  # a list while the test runs

    def run(self, result=None):
        result = result or self.defaultTestResult()
        self.wrong_texts = []
        self.addCleanup(self.report_texts)
        was_stopped, count = result.shouldStop, len(result.failures) + len(result.errors)
        super().run(result)
        if self.wrong_texts and len(result.failures) + len(result.errors) == count + 1:
            result.shouldStop = was_stopped
        return result

    def report_texts(self):
        if self.wrong_texts:
            self.fail("wrong text:\n" + "\n".join(self.wrong_texts))

    @contextlib.contextmanager
    def checking(self, is_text):
        try:
            yield
        except self.failureException as failure:
            if not is_text or self.wrong_texts is None:
                raise
            frames = [one for one in traceback.extract_stack() if one.filename != __file__ and "/lib/python" not in one.filename]
            self.wrong_texts.append(f"{self._subtest or self}\n{''.join(traceback.format_list(frames[-3:]))}{failure}\n")

    def assertIn(self, member, container, msg=None):
        with self.checking(isinstance(container, str)):
            super().assertIn(member, container, msg)

    def assertNotIn(self, member, container, msg=None):
        with self.checking(isinstance(container, str)):
            super().assertNotIn(member, container, msg)

    def assertRegex(self, text, expected_regex, msg=None):
        with self.checking(True):
            super().assertRegex(text, expected_regex, msg)

    def assertNotRegex(self, text, unexpected_regex, msg=None):
        with self.checking(True):
            super().assertNotRegex(text, unexpected_regex, msg)

    def assertMultiLineEqual(self, first, second, msg=None):
        """assertEqual() calls this for two strings. A single word is an ID or a state, and not a text."""
        with self.checking(re.search(r"\S\s+\S", f"{first}|{second}")):
            super().assertMultiLineEqual(first, second, msg)
