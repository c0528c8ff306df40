// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/plainmessage.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis {
namespace {

constexpr auto plainArgument = "plain"_L1;

} // namespace

void setPlainMessage(Diagnostic &problem, const QString &sentence)
{
    problem.arguments.insert(plainArgument, sentence);
}

bool hasPlainMessage(const Diagnostic &problem)
{
    return problem.arguments.contains(plainArgument);
}

Diagnostic withPlainMessage(Diagnostic problem)
{
    problem.message = problem.arguments.value(plainArgument, problem.message);
    return problem;
}

QString plainList(const QStringList &names)
{
    return names.isEmpty() ? QCoreApplication::translate("csis", "none")
                           : u"'%1'"_s.arg(names.join(u"', '"_s));
}

QString withoutRunErrorPrefix(const QString &stored)
{
    return stored.startsWith(runErrorPrefix) ? stored.sliced(runErrorPrefix.size()) : stored;
}

} // namespace csis
