// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/mentions.h"
#include "widgets/editpage/references.h"
#include "widgets/editpage/treeassist.h"
#include "widgets/workspace/palette.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::shell {

/// Finds definitions, references, problems and items in the project.
class Navigator : public QObject
{
    Q_OBJECT
public:
    Navigator(Workspace *workspace, ReferencesView *references);
    void showMentions(const model::ItemRef &item);
    /// Every item and file, for "Go to".
    QList<PaletteEntry> destinations();
Q_SIGNALS:
    void referencesFound();

private:
    std::optional<config::Mention> mentionAt(const QString &file, int line, int column) const;
    /// The overlay, builder or setting that decides the value on a line.
    Location sourceOfValue(const QString &file, int line) const;
    void definition(const QString &file, int line, int column);
    void referencesAt(const QString &file, int line, int column);
    void nextProblem(bool forward);

    Workspace *m_workspace;
    ReferencesView *m_references;
    TreeAssist m_assist;
};

} // namespace csis::shell
