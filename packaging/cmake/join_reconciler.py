# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""Joins the modules of the reconciler into programs of one file, each with only the code that it can reach.

usage: join_reconciler.py DIRECTORY OUTPUT.cpp
"""

import ast
import base64
import gzip
import hashlib
import io
import itertools
import re
import sys
import tokenize
from pathlib import Path


class Specializer(ast.NodeTransformer):
    """Fills in the constants of parts.py. It also removes docstrings, and annotations, which Python 3.6 cannot evaluate."""

    def __init__(self, constants: dict[str, bool | str]) -> None:
        self.constants = constants

    def generic_visit(self, node: ast.AST) -> ast.AST:
        super().generic_visit(node)
        if isinstance(node, ast.ClassDef | ast.With | ast.For | ast.If):
            node.body = node.body or [ast.Pass()]
        return node

    def visit_Name(self, node: ast.Name) -> ast.AST:
        return ast.Constant(self.constants[node.id]) if node.id in self.constants and isinstance(node.ctx, ast.Load) else node

    def visit_BoolOp(self, node: ast.BoolOp) -> ast.AST:
        self.generic_visit(node)
        while len(node.values) > 1 and isinstance(first := node.values[0], ast.Constant):
            node.values = [first] if bool(first.value) == isinstance(node.op, ast.Or) else node.values[1:]
        return node if len(node.values) > 1 else node.values[0]

    def visit_If(self, node: ast.If | ast.IfExp) -> ast.AST | list[ast.stmt]:
        self.generic_visit(node)
        return (node.body if node.test.value else node.orelse) if isinstance(node.test, ast.Constant) else node

    def visit_IfExp(self, node: ast.IfExp) -> ast.AST | list[ast.stmt]:
        return self.visit_If(node)

    def visit_While(self, node: ast.While) -> ast.AST | None:
        self.generic_visit(node)
        return None if isinstance(node.test, ast.Constant) and not node.test.value else node

    def visit_Expr(self, node: ast.Expr) -> ast.AST | None:
        return None if isinstance(node.value, ast.Constant) else self.generic_visit(node)

    def visit_FormattedValue(self, node: ast.FormattedValue) -> ast.AST:
        """Some versions of ast.unparse() would quote such a string in a way that only Python 3.12 can read."""
        if any(isinstance(part, ast.Constant) and isinstance(part.value, str | bytes) for part in ast.walk(node.value)):
            sys.exit(f"move the string out of the f-string of the reconciler: {ast.unparse(node.value)}")
        return self.generic_visit(node)

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        node.returns = None
        return self.generic_visit(node)

    def visit_arg(self, node: ast.arg) -> ast.AST:
        return ast.arg(node.arg)

    def visit_AnnAssign(self, node: ast.AnnAssign) -> ast.AST | None:
        return node.value and ast.Assign([node.target], self.visit(node.value), lineno=node.lineno)


def statements(path: Path, specializer: Specializer, seen: set[Path]) -> list[ast.stmt]:
    """Those of a module, with each relative import replaced by the statements of that module."""
    if path in seen:
        return []
    seen.add(path)
    found: list[ast.stmt] = []
    for node in specializer.visit(ast.parse(path.read_text())).body:
        if isinstance(node, ast.ImportFrom) and node.level:
            found += statements(path.with_name(f"{node.module}.py"), specializer, seen)
        else:
            found.append(node)
    return found


def defined_name(node: ast.stmt) -> str:
    if isinstance(node, ast.Import | ast.ImportFrom):
        return node.names[0].name.partition(".")[0]
    return ast.unparse(node.targets[0]) if isinstance(node, ast.Assign) else getattr(node, "name", "__main__")


def compact(source: str) -> str:
    """Launch scripts have a size limit, so it indents with tabs, and has no empty line and no space beside an operator."""
    lines = source.splitlines(keepends=True)
    tokens = list(tokenize.generate_tokens(io.StringIO(source).readline))
    for left, right in reversed(list(itertools.pairwise(tokens))):
        (row, end), (next_row, start) = left.end, right.start
        if row == next_row and left.string.strip() and tokenize.OP in (left.type, right.type) and lines[row - 1][end:start] == " ":
            lines[row - 1] = lines[row - 1][:end] + lines[row - 1][start:]
    return re.sub("(?m)^ +", lambda indent: "\t" * (len(indent[0]) // 4), "".join(line for line in lines if line.strip()))


def join(entry: Path, constants: dict[str, bool | str]) -> str:
    definitions: dict[str, ast.stmt] = {}
    for node in statements(entry, Specializer(constants), set()):
        if ast.dump(definitions.setdefault(defined_name(node), node)) != ast.dump(node):
            sys.exit(f"several modules of the reconciler define {defined_name(node)}")
    reached = ["__main__"]
    for name in reached:
        used = {node.id for node in ast.walk(definitions[name]) if isinstance(node, ast.Name)}
        reached.extend(used.intersection(definitions).difference(reached))
    body = [node for name, node in definitions.items() if name in reached]
    body.sort(key=lambda node: not isinstance(node, ast.Import | ast.ImportFrom))
    source = "# The reconciler of CSIS Studio. Its commented source is core/aws/reconciler.\n" + ast.unparse(ast.Module(body, [])) + "\n"
    text = compact(source)
    if ast.dump(ast.parse(text, feature_version=(3, 6))) != ast.dump(ast.parse(source)):
        sys.exit("removing spaces has changed the reconciler")
    return text


def main(directory: Path, output: Path) -> None:
    parts = ("accounts", "ebs", "efs")
    everything: dict[str, bool | str] = {f"WITH_{part.upper()}": True for part in (*parts, "live")}
    complete = join(directory / "boot.py", everything)
    loader = join(directory / "loader.py", everything | {"COMPLETE_DIGEST": hashlib.sha256(complete.encode()).hexdigest()})
    programs = {"reconciler": complete, "reconciler-loader": loader}
    for chosen in itertools.product((False, True), repeat=len(parts)):
        name = "-".join(["reconciler", *itertools.compress(parts, chosen), "userdata"])
        programs[name] = join(directory / "boot.py", dict(zip(everything, (*chosen, False), strict=True)))
    lines = ['#include "core/aws/reconciler.h"', '#pragma GCC diagnostic ignored "-Woverlength-strings"']
    lines.append(f"const std::array<csis::aws::ReconcilerProgram, {len(programs)}> csis::aws::ReconcilerProgram::all{{{{")
    for name, text in programs.items():
        packed = base64.b64encode(gzip.compress(text.encode(), mtime=0)).decode()
        views = [f'QByteArrayView(R"python({one})python", {len(one.encode())})' for one in (text, packed)]
        lines.append(f'{{QLatin1StringView("{name}.py"), {", ".join(views)}}},')
    output.write_text("\n".join([*lines, "}};", ""]))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
