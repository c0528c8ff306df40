// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/pinning.h"
#include "core/operations/reality.h"
#include "core/operations/settingsdrift.h"

#include <QJsonObject>
#include <QSet>

namespace csis::operations {

/// One difference between the records and what is there.
struct Drift {
    QString kind;  ///< "pin", "image", "storage", "instance", "builder", "account"
    QString name;
    QString drift; ///< "missing", "foreign", "changed", "stale"
    QString detail;
    bool hard = false; ///< no run goes on with it
    QString snapshot = {}; ///< the newest one of a missing volume
    QString resource = {}; ///< the address of what is not as it was applied
    QString setting = {};  ///< the key of the value that differs, unless that resource is gone
    QStringList added = {}; ///< the entries that a list, such as the inbound rules, has only in AWS
    QString root = {};      ///< the root module of `resource`

    QJsonObject toJson() const;
    static Drift fromJson(const QJsonValue &json);
    friend bool operator==(const Drift &, const Drift &) = default;
};

/// The answer of a state query.
struct StateReport {
    QString run;
    QJsonObject reality;
    QList<Drift> drift;
    QStringList unavailable; ///< what could not be asked, and why
    QStringList notes;       ///< what is so on purpose: a machine that is switched off
    QStringList notCompared; ///< what is managed, and only a plan compares
    QMap<model::ItemRef, ValuesInAws> valuesInAws = {};
    QStringList unrecorded = {}; ///< the details of the resources that no entry and no record has
    bool hasNoAnswer = false; ///< every request failed
    QList<Untracked> unrecordedResources = {}; ///< whether or not an entry has their name
    QSet<QString> verifiedRoots = {}; ///< all of their resources were read, and are as the last apply left them
    QStringList rootsWithoutValues = {}; ///< their last apply did not record what to compare their parts with

    bool isHard() const;
    /// True when something is missing, foreign or changed, or could not be asked.
    bool isStrictlyWrong() const;
    int count(const QString &drift) const;

    /// generated/state-report.json.
    QByteArray encode() const;
    /// The counts, for the summary of a run.
    QJsonObject counts() const;
};

/// Compares the records with each other and with what the accounts answered.
StateReport compareState(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality, const QString &run);

/// An older report whose lines about records alone are replaced by those of `now`: what was said of an account stays until it
/// is asked again.
QByteArray withRecordsOf(const StateReport &now, const QByteArray &older);

/// What to take over of what the accounts have and no record names.
struct Import {
    bool images = true;
    bool storages = true;
};
RecordChange importState(const config::Configuration &configuration, const meta::MetaState &meta, const Reality &reality, const Import &what,
                         const QString &run);

} // namespace csis::operations
