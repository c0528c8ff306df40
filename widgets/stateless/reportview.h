// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelesscheck.h"

#include <QTextBrowser>

namespace csis::stateless {

/// Read-only lists under headings. Every entry is shown literally, and empty lists are left out.
class ReportView : public QTextBrowser
{
    Q_OBJECT
public:
    explicit ReportView(const QString &name);

    void addSection(const QString &title, const QStringList &entries);
    void showCheck(const desk::StatelessCheck &check, const QString &folder);
};

} // namespace csis::stateless
