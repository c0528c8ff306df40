// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

// What one cell of a list of people looks like.
namespace csis::people::cells {

/// Without the characters that are invisible or that control a terminal.
QString printable(QString text);
/// Shortened to fit in a message.
QString excerpt(const QString &cell);

bool isEmail(const QString &cell);
/// As github:NAME or the address of a profile is.
bool isAccount(const QString &cell);
/// A key, an account or an email address, which no title is.
bool isPersonal(const QString &cell);
/// A valid login name that is not written like a word of a title or like a person's name.
bool isTypicalLogin(const QString &cell);
/// An email address and an account give their name. Any other cell stays as it is.
QString loginIn(const QString &cell);
/// Whether it begins with a word that is usual above or below a list, such as "Students" or "Total".
bool isUsualCaption(const QString &cell);

} // namespace csis::people::cells
