// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linediff.h"
#include "core/rules/verdict.h"

namespace csis::shell {

/// Relates the lines of two versions of a project's files.
class LineMap
{
public:
    LineMap() = default;
    LineMap(const rules::Verdict &from, const rules::Verdict &to);

    LineMap reversed() const;
    bool isEdited(const QString &file, int first, int last) const;
    /// An edited line leads to what has replaced it, or else to the line before.
    int line(const QString &file, int line) const;
    /// Maps only the lines, so the result can be shown, but is no basis for an edit.
    Location map(Location where) const;

private:
    QHash<QString, QList<Hunk>> m_hunks;
};

/// The project as the views show it. Unfinished text must not take anything away from them, so what a
/// validation has lost comes from the one before.
struct ShownProject
{
    /// Its problems, digest and meta-state are always the latest. All its positions refer to its own `tree`.
    rules::VerdictPtr verdict;
    bool parses = false;     ///< the latest text was read to its end, and no key was lost to a typo
    bool loads = false;      ///< and its pending changes are known
    bool isRetained = false; ///< the items are those of an earlier text
    LineMap toText = {};     ///< from that text to the latest
    LineMap fromText = {};
};

ShownProject shownProject(const rules::Verdict &latest, const ShownProject &before);

} // namespace csis::shell
