// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/deployedrows.h"

namespace csis::overview {

/// A person who is declared, or who still has an account on an instance.
struct PersonRow
{
    /// The person's account on one instance.
    struct Account
    {
        QString instance;
        bool isDeclared = false;
        bool isDeployed = false;
        bool hasSudo = false; ///< as deployed or as declared
        bool loggedIn = false;
        QDate lastDay = {};                                       ///< the one that the instance enforces
        std::optional<operations::PeopleReport::Person> use = {}; ///< nothing if the instance has not said
        QDateTime reported = {};                                  ///< the time of `use`
        QDateTime recordedSince = {};                             ///< see operations::PeopleReport

        bool operator==(const Account &) const = default;
    };

    QString name;
    QString fullName = {};
    bool isUser = false; ///< an entry of `users`, unlike a removed person or an OS builder's administrator
    QList<Account> accounts = {};
    QStringList instances = {}; ///< of `accounts`
    bool hasSudo = false;       ///< on any of them
    int keys = 0;
    bool lacksKey = false; ///< the person is meant to log in, and has no key to do so
    bool loggedIn = false;
    QDate lastDay = {};    ///< as declared
    bool hasEnded = false; ///< the last day is over, and every instance enforces it
    /// The deployed instances that would let the person in after `lastDay`.
    QStringList unenforced = {};
    QDateTime lastLogin = {}; ///< the latest that an instance has reported
    /// Set if every instance has reported, and none has recorded a login since then.
    QDateTime noLoginSince = {};
    std::optional<qint64> homeBytes = {}; ///< of all measured homes; one that instances share counts once
    bool isHomeComplete = false;          ///< every home was measured
    QString pending = {};                 ///< what to do about the person's pending changes
    QStringList changes = {};             ///< those changes, in sentences

    model::ItemRef ref() const { return {QStringLiteral("users"), name}; }
    bool operator==(const PersonRow &) const = default;
};

/// Sorted by name. `rows` are those of deployedRows().
QList<PersonRow> peopleRows(const Facts &facts, const QList<DeployedRow> &rows);

} // namespace csis::overview
