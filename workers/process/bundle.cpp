// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/bundle.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::process {
namespace {

bool isInBundle()
{
    return QCoreApplication::applicationFilePath().endsWith("/bin/.loader"_L1);
}

} // namespace

QString ownProgram()
{
    return isInBundle() ? QCoreApplication::applicationDirPath() + u'/' + QCoreApplication::applicationName()
                        : QCoreApplication::applicationFilePath();
}

QString bundledProgram(const QString &name)
{
    return isInBundle() ? QDir::cleanPath(QCoreApplication::applicationDirPath() +
                                          u"/../libexec/csis-studio/"_s + name)
                        : name;
}

} // namespace csis::process
