// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

#include <QStringList>

namespace csis {

/// The value of a setting that is off or absent. An empty text means that the value is not known.
inline const QString unsetValue = QStringLiteral("none");
/// Shown in place of an encrypted value.
inline const QString hiddenValue = QStringLiteral("***");

inline QString flagValue(bool value)
{
    return value ? QStringLiteral("true") : QStringLiteral("false");
}

inline QString valueOrUnset(const QString &text)
{
    return text.isEmpty() ? unsetValue : text;
}

/// As in "[a, b]".
inline QString listValue(const QStringList &entries)
{
    return entries.isEmpty() ? unsetValue : u'[' + entries.join(QLatin1StringView(", ")) + u']';
}

inline QStringList entriesOfListValue(const QString &value)
{
    return value.startsWith(u'[') ? value.sliced(1).chopped(1).split(QLatin1StringView(", ")) : QStringList();
}

/// What it takes or means to change a setting, from the mildest to the most serious.
enum class Consequence { InPlace, Waiting, Access, Restart, LostProtection, Replacement, Deletion };

/// A YAML key of an item, with the value that is in effect and the declared one.
struct SettingChange
{
    QString key;
    QString before; ///< empty for a new item
    QString after;
    Consequence consequence = Consequence::InPlace;
    QString owner = {};     ///< the person or the mounted storage whose key it is, if it is not the item's
    QString obstacle = {};  ///< why no apply makes this change, and what does, in sentences
    bool isInside = false;  ///< the instance itself carries it out, so it must run
    Location location = {}; ///< events do not have it
    Advice advice = {};     ///< for `obstacle`
    QString label = {};     ///< what people call the new value, such as the time of a snapshot

    friend bool operator==(const SettingChange &, const SettingChange &) = default;
};

/// A change of a list, in which order does not matter. Many common entries are shortened to "…".
SettingChange listChange(const QString &key, QStringList before, QStringList after);

} // namespace csis
