// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/base/result.h"

namespace csis::stateless {

/// The record store that --init-records creates in the directory of a root module that has none. Unless
/// keep() is called, nothing remains of it.
class NewRecordStore
{
public:
    explicit NewRecordStore(QString root);
    ~NewRecordStore();
    Q_DISABLE_COPY_MOVE(NewRecordStore)

    /// Creates the directory and returns its path. Errors: "stateless.records".
    Result<QString> create() const;
    /// Names the store in the settings file, so that every later run uses it, and keeps it out of git.
    Result<void> keep(const QString &estate) const;

private:
    QString m_root;
};

/// The sentences that end a run without records if some of its `errors` need them. Otherwise empty.
QString recordsAdvice(const QList<Diagnostic> &errors);

} // namespace csis::stateless
