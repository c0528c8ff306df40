// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/facts.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::overview {

DriftCheck DriftCheck::fromOutput(const QByteArray &json, const QString &errorOutput, const QDateTime &time)
{
    const QJsonDocument report = QJsonDocument::fromJson(json);
    DriftCheck check{time,
                     {},
                     report["unavailable"_L1].toVariant().toStringList(),
                     (errorOutput + u'\n' + QString::fromUtf8(json)).trimmed(),
                     report["not_compared"_L1].toVariant().toStringList(),
                     report["needs_apply"_L1].toBool()};
    if (!report["drift"_L1].isArray())
        check.unavailable.append(report["text"_L1].toString(errorOutput));
    for (const QJsonValue one : report["drift"_L1].toArray())
        check.drift.append(operations::Drift::fromJson(one));
    return check;
}

QList<operations::Drift> Facts::allDrift() const
{
    QList<operations::Drift> all = drift ? drift->drift : QList<operations::Drift>();
    for (const operations::Drift &one : status.drift) {
        if (!all.contains(one))
            all.append(one);
    }
    return all;
}

void Facts::setProject(const rules::Verdict &verdict)
{
    hasProject = true;
    configuration = verdict.loaded.configuration;
    meta = verdict.meta;
    pending = verdict.pending.items;
    errors = verdict.count(Severity::Error);
}

const config::Configuration &Facts::project() const
{
    static const config::Configuration nothingDeclared;
    return configuration ? configuration->forEmission() : nothingDeclared;
}

} // namespace csis::overview
