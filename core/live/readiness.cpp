// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/readiness.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

struct ReadinessText
{
    Q_DECLARE_TR_FUNCTIONS(csis::live::ReadinessText)
};

} // namespace

void Readiness::addUnchecked(const QString &what, const QString &cause)
{
    unchecked.append(what);
    if (!causes.contains(cause))
        causes.append(cause);
}

QString Readiness::uncheckedSentence() const
{
    return (causes.isEmpty() ? ReadinessText::tr("Not checked: %1")
                             : ReadinessText::tr("Not checked: %1. AWS denied the request or had no answer."))
        .arg(unchecked.join(u"; "_s));
}

QString Readiness::causesSentence() const
{
    return causes.isEmpty() ? QString() : ReadinessText::tr("Cause: %1").arg(causes.join(u"; "_s));
}

} // namespace csis::live
