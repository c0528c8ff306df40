// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::schema {

/// The heading under which a form shows a field, in the order of the form. A field of `Other` is shown only
/// if it is required or set, or on request.
enum class Section { General, Size, Storage, Access, Software, Schedule, Backups, Protection, Other };

/// What a form offers in place of the plain editor of a field's type.
enum class Control {
    Plain,
    Backup,   ///< a switch, and the keys of the mapping while it is on
    Schedule, ///< likewise
    Switched, ///< the key that such a switch writes, which needs no row of its own
    Weekdays,
    TimeOfDay,
    TimeZone,
    Date, ///< in ISO 8601; the entries of a list can be ranges
    PublicKeys,
    Script,
    Words, ///< a list of which several entries can be typed at once
};

/// The properties of an item that decide which of its fields apply.
struct Traits
{
    enum : unsigned {
        Ebs = 1,
        Efs = 2,
        S3 = 4,
        Permanent = 8,
        Ephemeral = 16,
        ImpliedAdmins = 32, ///< `admin` decides who has sudo
        ListedAdmins = 64,
    };
};

/// How a form presents a field.
struct Presentation
{
    QString label = {};
    Section section = Section::Other;
    unsigned onlyFor = 0; ///< the item needs one of these Traits; 0 for every item
    QString unit = {};
    Control control = Control::Plain;
    QStringList suggestions = {};

    /// `traits` is 0 if nothing is known about the item.
    bool appliesTo(unsigned traits) const { return onlyFor == 0 || traits == 0 || (onlyFor & traits) != 0; }
};

} // namespace csis::schema
