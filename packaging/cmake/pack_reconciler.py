# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Joins the modules of the reconciler into programs that are small enough for EC2's user data.

usage: pack_reconciler.py DIRECTORY OUTPUT.cpp
"""

import ast
import base64
import itertools
import lzma
import re
import string
import sys
from pathlib import Path


class Stripper(ast.NodeTransformer):
    """Removes docstrings and annotations. Python 3.6 could not evaluate the latter."""

    def visit_Expr(self, node: ast.Expr) -> ast.AST | None:
        return None if isinstance(node.value, ast.Constant) else node

    def visit_ClassDef(self, node: ast.ClassDef) -> ast.AST:
        self.generic_visit(node)
        node.body = node.body or [ast.Pass()]
        return node

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        node.returns = None
        return self.generic_visit(node)

    def visit_arg(self, node: ast.arg) -> ast.AST:
        return ast.arg(node.arg)

    def visit_AnnAssign(self, node: ast.AnnAssign) -> ast.AST | None:
        return node.value and ast.Assign([node.target], node.value, lineno=node.lineno)


def statements(path: Path, seen: set[Path]) -> list[ast.stmt]:
    """Those of a module, with each relative import replaced by the statements of that module."""
    if path in seen:
        return []
    seen.add(path)
    found: list[ast.stmt] = []
    for node in Stripper().visit(ast.parse(path.read_text())).body:
        if isinstance(node, ast.ImportFrom) and node.level:
            found += statements(path.with_name(f"{node.module}.py"), seen)
        elif not isinstance(node, ast.ImportFrom) or node.module not in ("typing", "collections.abc"):
            found.append(node)
    return found


def shorten_names(scope: ast.AST, names: list[str], letters: str) -> None:
    short = ("".join(word) for length in (1, 2) for word in itertools.product(letters, repeat=length))
    renamed = dict(zip(dict.fromkeys(names), short, strict=False))
    for node in ast.walk(scope):
        field = {ast.Name: "id", ast.arg: "arg"}.get(type(node))
        if isinstance(node, ast.ExceptHandler) or (isinstance(node, ast.FunctionDef | ast.ClassDef) and not node.col_offset):
            field = "name"
        if field and getattr(node, field) in renamed:
            setattr(node, field, renamed[getattr(node, field)])


def shorten(module: ast.Module) -> None:
    """Local names become lowercase letters, and the names of functions and classes uppercase ones."""
    keywords = {node.arg for node in ast.walk(module) if isinstance(node, ast.keyword)}
    for function in (node for node in ast.walk(module) if isinstance(node, ast.FunctionDef)):
        names = [node.arg for node in ast.walk(function) if isinstance(node, ast.arg) and node.arg not in keywords]
        names += [node.id for node in ast.walk(function) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)]
        shorten_names(function, names, string.ascii_lowercase)
    names = [node.name for node in module.body if isinstance(node, ast.FunctionDef | ast.ClassDef)]
    if repeated := {name for name in names if names.count(name) > 1}:
        sys.exit(f"several modules of the reconciler define {', '.join(repeated)}")
    shorten_names(module, names, string.ascii_uppercase)


def without_spaces(line: str) -> str:
    """`line` is one that ast.unparse() wrote, so a string in it ends on the same line."""
    text = re.sub(r"""('(?:\\.|[^'])*'|"(?:\\.|[^"])*")|(?<!\w) | (?!\w)""", lambda match: match[1] or "", line.lstrip())
    return " " * ((len(line) - len(line.lstrip())) // 4) + text


def pack(entry: Path, omitted: set[Path]) -> str:
    module = ast.Module(statements(entry, omitted), [])
    shorten(module)
    imported = sorted({alias.name for node in module.body if isinstance(node, ast.Import) for alias in node.names})
    others = [ast.unparse(node) for node in module.body if not isinstance(node, ast.Import)]
    source = "\n".join(dict.fromkeys(["import " + ",".join(imported), *others]))
    compact = "".join(without_spaces(line) + "\n" for line in source.split("\n") if line)
    # A block of one simple statement goes on the line of its header.
    compact = re.sub(r"(?m)^( *)(\S.*:)\n\1 (\S.*(?<!:))\n(?!\1 )", r"\1\2\3\n", compact)
    if ast.dump(ast.parse(compact, feature_version=(3, 6))) != ast.dump(ast.parse(source)):
        sys.exit("removing spaces changed the reconciler")
    tuning = {"id": lzma.FILTER_LZMA1, "lc": 3, "pb": 0, "dict_size": 1 << 16, "mf": lzma.MF_BT2}
    packed = lzma.compress(compact.encode(), lzma.FORMAT_ALONE, filters=[tuning])
    return base64.b85encode(packed).decode().replace("{", ".")  # OpenTofu and Systems Manager would expand braces


def main(directory: Path, output: Path) -> None:
    optional = {directory / "nfs.py", directory / "packagenames.py"}
    programs = {
        "complete": pack(directory / "boot.py", set()),
        "fetching": pack(directory / "boot.py", set(optional)),
        "offline": pack(directory / "boot.py", optional | {directory / "fetch.py"}),
        "request": pack(directory / "request.py", set()),
        "upkeep": pack(directory / "upkeep.py", set()),
    }
    lines = [f'const QLatin1StringView csis::aws::{name}Program(R"({text})");' for name, text in programs.items()]
    output.write_text("\n".join(['#include "core/aws/reconciler.h"', *lines, ""]))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
