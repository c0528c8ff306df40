// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/launchscripts.h"

#include <QResource>

#include <map>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static std::map<QString, QString> builtInLaunchFunctions()
{
    Q_INIT_RESOURCE(launch);
    std::map<QString, QString> functions;
    for (const QString &name :
         {u"accounts"_s, u"fail"_s, u"install-accounts"_s, u"live-accounts"_s, u"live-runner"_s,
          u"live-storage"_s, u"mounting"_s, u"mount-ebs"_s, u"mount-efs"_s}) {
        const QString file = QString::fromUtf8(QResource(u":/launch/%1.sh"_s.arg(name)).uncompressedData());
        functions[name] = file.section(u"\n\n"_s, 1).trimmed();
    }
    return functions;
}

namespace csis::aws {

const QString &launchFunctions(const QString &name)
{
    static const std::map<QString, QString> functions = builtInLaunchFunctions();
    return functions.at(name);
}

} // namespace csis::aws
