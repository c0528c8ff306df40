// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/pastrun.h"
#include "widgets/run/runconfiguration.h"
#include "widgets/workspace/views.h"

#include <QPointer>
#include <QWidget>

#include <functional>

namespace csis::shell {

/// Everything that belongs to the open project, and ends with it. As the parent of an action or the context
/// of a connection, it keeps those from reaching the next project.
struct OpenProject : QObject
{
    OpenProject() = default;
    ~OpenProject() override { qDeleteAll(windows); }
    Q_DISABLE_COPY_MOVE(OpenProject)

    QString root; ///< empty while no project is open
    QStringList files;
    QStringList unsaved;
    QMap<QString, run::RunConfiguration> namedRuns;
    rules::VerdictPtr verdict;
    rules::VerdictPtr latest;
    int settledErrors = 0; ///< how many there were when the user began to type
    ViewsPtr views;
    bool isValidated = false; ///< the verdict is that of the current text
    bool isTargetValidated = false;
    bool isDeployedInCloud = false; ///< when it was opened
    QList<desk::PastRun> runs;
    QList<QPointer<QWidget>> windows;
    QList<std::function<void()>> afterValidation;
    int comingQuestions = 0; ///< dialogs that wait for the validation
};

} // namespace csis::shell
