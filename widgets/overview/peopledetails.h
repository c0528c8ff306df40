// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/peoplerows.h"

#include <QTextBrowser>

namespace csis::shell {

/// The labelled facts of the selected person, or the names of several.
class PeopleDetails : public QTextBrowser
{
    Q_OBJECT

public:
    PeopleDetails();

    void setPeople(const QList<overview::PersonRow> &people, const QDateTime &now);

private:
    QString m_html;
};

} // namespace csis::shell
