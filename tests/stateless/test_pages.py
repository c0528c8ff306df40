# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Every refusal of stateless mode has a page."""

import json
import os
import re

from estate import PROVIDER, SOURCE, RootTest, main


class Pages(RootTest):
    def rules(self, *arguments):
        return self.execute(os.environ["CSIS_PROGRAM"], "rules", *arguments).stdout

    def test_the_pages_are_those_of_the_ids_in_the_code(self):
        code = "".join(path.read_text() for layer in ("core", "workers", "app") for path in (SOURCE / layer).rglob("*.cpp"))
        names = set(re.findall(r'"stateless\.([a-z-]+)"_', code))
        for arguments in re.findall(r"\b(?:report|reject|defer)\(([^,]*),", (SOURCE / "core/stateless/lint.cpp").read_text()):
            names |= set(re.findall(r'u"([a-z-]+)"_s', arguments))
        pages = {rule["id"] for rule in json.loads(self.rules("--json")) if rule["id"].startswith("stateless.")}
        self.assertEqual(pages, {"stateless." + name for name in names})

    def test_a_refusal_names_its_page(self):
        self.write(PROVIDER + 'resource "aws_vpc" "a" {\n  provisioner "local-exec" {\n    command = "true"\n  }\n}\n')
        for arguments, advice in [((), "use user data"), (("--var", "region"), "--var-file")]:
            (rule,) = re.findall(r"\[(stateless\.[a-z-]+)\]", self.stateless("check", *arguments, code=1).stderr)
            self.assertIn(advice, self.rules(rule))


if __name__ == "__main__":
    main()
