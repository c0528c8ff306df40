// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/live/starter.h"

#include <QMap>

namespace csis::operations {

/// One step of a self-test, or one check within it.
struct SelfTestResult
{
    QString title;
    bool ok = false;
    bool simulated = false;
    int seconds = 0;
    QString detail;          ///< one line
    QString output;          ///< the end of the output of a step that failed
    bool isUntested = false; ///< it could not be tried, and `detail` says why
};

/// What a self-test has done so far. It is saved before and after each step, so that the cleanup can be
/// resumed.
struct SelfTestProgress
{
    live::StarterValues values; ///< without the subnets
    QStringList facts;          ///< versions and settings, for the report
    QStringList started;
    QStringList completed;
    QList<SelfTestResult> results;

    /// Whether the test has reached its last step, and none up to that one has failed.
    bool hasPassed(const QString &lastStep) const;

    QByteArray encode() const;
    /// Error: "self-test.progress".
    static Result<SelfTestProgress> decode(const QByteArray &bytes);

    /// Markdown for a bug report, without keys, account IDs or the identity that signed in. Each key of
    /// `privateTexts` is replaced by its value.
    QString report(const QString &summary, const QMap<QString, QString> &privateTexts) const;
};

} // namespace csis::operations
