// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace csis::config {

enum class MergeChoice { Undecided, Mine, Theirs, Both };

/// One value or entry that both sides changed in different ways. A side that deleted it is empty.
struct TextConflict
{
    QStringList path; ///< keys and the names of entries; empty if the text is not YAML
    QByteArray mine;
    QByteArray theirs;
};

struct MergedText
{
    QByteArray bytes;
    QList<TextConflict> conflicts; ///< the same for any choices
};

/// Merges two edits of one text. YAML is merged by key and by the name of an entry, with its comments and
/// layout, and anything else by line. `choices` decides the conflicts in order. An undecided one keeps mine.
MergedText mergeTexts(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                      const QList<MergeChoice> &choices = {});

} // namespace csis::config
