# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Updates the .ts files, with each string under the context that looks it up at run time.

lupdate guesses a context from the enclosing class. That is wrong for a tr() that is a free function, and for helper
structs that share a name: such translations are never used, or are deleted as obsolete. So lupdate is given a copy
of the sources in which those calls name their context.
"""

import argparse
import copy
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

LAYERS = ["core", "workers", "widgets", "app"]
LITERAL = r'"(?:[^"\\\n]|\\.)*"'
NOT_CODE = rf"""//[^\n]*|R"(?P<tag>\w*)\((?s:.*?)\)(?P=tag)"|{LITERAL}|'(?:[^'\\]|\\.)'"""
CALL = re.compile(rf'{NOT_CODE}|(?<![\w.>])(?P<name>(?:\w+::)*\w+)\((?=\s*R?")')
CONDITIONAL_CALL = re.compile(r'\btr\((?:[^"();]|\([^"()]*\))*\?\s*"')
HELPER_CLASS = re.compile(r"(?:struct|class) (\w+)[^{};]*\{[^{}]*?Q_DECLARE_TR_FUNCTIONS\(([\w:]+)\)")
HELPER_FUNCTION = re.compile(r'(\w+)(?: = \[\])?\(const char \*(\w+)[^)]*\)\s*\{\s*return \w+::translate\("([^"]+)", \2\b')
QOBJECT = re.compile(r"class (\w+)[^{};]*\{\s*Q_OBJECT")
NAMED_CONTEXT = re.compile(r'(?:translate\(\s*"|_NOOP3?\("|Q_DECLARE_TR_FUNCTIONS\()([\w:]+)')


class Sources:
    def __init__(self, top: Path) -> None:
        paths = sorted(path for layer in LAYERS for pattern in ("*.cpp", "*.h") for path in (top / layer).rglob(pattern))
        self.texts = {path.relative_to(top): path.read_text(encoding="utf-8") for path in paths}
        self.helpers = {
            path: {f"{name}::tr": context for name, context in HELPER_CLASS.findall(text)}
            | {name: context for name, _, context in HELPER_FUNCTION.findall(text)}
            for path, text in self.texts.items()
        }
        for path, text in self.texts.items():
            if re.search(r"^QString tr\(const char \*[^)]*\);", text, re.MULTILINE):
                self.helpers[path]["tr"] = self.helpers[path.with_suffix(".cpp")]["tr"]

    def visible_helpers(self, path: Path) -> dict[str, str]:
        """Maps each way to call a translation helper from this file to its context. The nearest definition wins."""
        files = [path]
        for file in files:
            included = map(Path, re.findall(r'#include "([^"]+)"', self.texts[file]))
            files.extend(header for header in included if header in self.texts and header not in files)
        found: dict[str, str] = {}
        for file in sorted(files, key=lambda file: file.parts[1] != path.parts[1]):
            for name, context in self.helpers[file].items():
                found.setdefault(name, context)
                found.setdefault(f"{file.parts[1]}::{name}", context)
        if re.search("Q_OBJECT|Q_DECLARE_TR_FUNCTIONS", self.texts.get(path.with_suffix(".h"), "")) and "tr" not in self.helpers[path]:
            found.pop("tr", None)  # the class's own tr() hides the free function
        return found

    def with_contexts(self, path: Path) -> str:
        helpers = self.visible_helpers(path)

        def rewrite(match: re.Match[str]) -> str:
            context = helpers.get((match["name"] or "").removeprefix("csis::"))
            return f'QCoreApplication::translate("{context}", ' if context else match[0]

        return CALL.sub(rewrite, self.texts[path])

    def problems(self, extracted: Path) -> Iterator[str]:
        everything = "\n".join(self.texts.values())
        classes, named = set(QOBJECT.findall(everything)), {"QObject", *NAMED_CONTEXT.findall(everything)}
        for context in ElementTree.parse(extracted).iter("context"):
            name = context.findtext("name", "")
            if name not in named and not (name.startswith("csis::") and name.rpartition("::")[2] in classes):
                text = context.findtext("message/source")
                yield f"{name} is not a context at run time ({text!r}). Add Q_OBJECT, or call the tr() of a class that has it."
        for path, source in self.texts.items():
            for match in CONDITIONAL_CALL.finditer(source):
                line = source.count("\n", 0, match.start()) + 1
                yield f"{path}:{line}: call tr() on each string, not on the condition."


def carry_over(old: Path, new: Path) -> str:
    """Keeps the translation of a string that moved to another context. Returns a summary."""

    def key(message: ElementTree.Element) -> tuple[str | None, ...]:
        return message.findtext("source"), message.findtext("comment"), message.get("numerus")

    known = {
        key(message): text
        for message in ElementTree.parse(old).iter("message")
        for text in message.iter("translation")
        if not text.get("type")
    }
    tree = ElementTree.parse(new)
    messages = list(tree.iter("message"))
    missing = 0
    for message in messages:
        for unfinished in message.findall("translation[@type='unfinished']"):
            if key(message) in known:
                message.remove(unfinished)
                message.append(copy.deepcopy(known[key(message)]))
            else:
                missing += 1
    tree.write(new, encoding="utf-8")
    return f"{old.name}: {len(messages)} strings, {missing} to translate, {len(known.keys() - map(key, messages))} no longer in the sources"


def differences(catalog: Path, extracted: Path) -> list[str]:
    """Lists the strings that only one of the files has. The English catalog holds only plurals."""

    def strings(path: Path) -> set[str]:
        return {
            f"{context.findtext('name')}: {message.findtext('source')!r} {message.findtext('comment', '')}"
            for context in ElementTree.parse(path).iter("context")
            for message in context.iter("message")
            if message.get("numerus") or not catalog.stem.endswith("_en")
        }

    have, need = strings(catalog), strings(extracted)
    return [f"{catalog.name} {'lacks' if text in need else 'no longer needs'} {text}" for text in sorted(have ^ need)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lupdate", type=Path, default=Path("/usr/lib/qt6/bin/lupdate"))
    parser.add_argument("--source", type=Path, default=Path(__file__).resolve().parents[1])
    parser.add_argument("--check", action="store_true", help="change nothing, and fail if a .ts file is outdated")
    options = parser.parse_args()
    sources = Sources(options.source)
    with tempfile.TemporaryDirectory(prefix="csis-lupdate-") as folder:
        for path in sources.texts:
            Path(folder, path).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, path).write_text(sources.with_contexts(path), encoding="utf-8")
        catalogs = sorted(options.source.glob("translations/*.ts"))
        for catalog in catalogs:
            updated = Path(shutil.copy(catalog, folder))
            flags = ["-silent", "-no-obsolete", "-locations", "none", "-disable-heuristic", "similartext", "-I", "."]
            if catalog.stem.endswith("_en") and not options.check:
                flags.append("-pluralonly")
            command = [options.lupdate, *flags, *sources.texts, "-ts", updated]
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            problems = [line for line in done.stderr.splitlines() if done.returncode or "without context" in line]
            problems += sources.problems(updated)
            if problems or done.returncode:
                print(*problems, f"{catalog.name} was not changed.", sep="\n", file=sys.stderr)
                return 1
            if options.check:  # one extraction serves all catalogs
                outdated = [line for other in catalogs for line in differences(other, updated)]
                if outdated:
                    print(*outdated, "Build the target lupdate, and translate the new strings.", sep="\n", file=sys.stderr)
                return 1 if outdated else 0
            print(carry_over(catalog, updated))
            subprocess.run(
                [options.lupdate.with_name("lconvert"), "-sort-contexts", "-locations", "none", updated, "-o", catalog], check=True
            )
    return 0


if __name__ == "__main__":
    sys.exit(main())
