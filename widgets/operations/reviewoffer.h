// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// How an everyday operation ends: with a message that offers to review it or to take it back.
class ReviewOffer
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::ReviewOffer)

public:
    using Texts = QMap<QString, QByteArray>;

    static void show(Workspace *workspace, const QString &text, const std::function<void()> &takeBack = {});
    /// For an operation that has only edited files, which had the contents `before`.
    static void showForEdit(Workspace *workspace, const QString &text, const Texts &before);
    /// The current contents of the project's files.
    static Texts textsOf(Workspace *workspace);
};

} // namespace csis::shell
