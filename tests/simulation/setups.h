// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Projects and programs that several tests with simulated runs set up.
#pragma once

#include "tests/simulation/project.h"

namespace csis::test {

using namespace Qt::StringLiterals;

inline void copyQuickstart(const SimulatedProject &project)
{
    QVERIFY(QDir().mkpath(project.request.root));
    CSIS_ENDS_WITH(runCommand(u"cp"_s,
                              {u"-r"_s, sourceDir() + u"/examples/quickstart/."_s,
                               sourceDir() + u"/tfmodules"_s, u"."_s},
                              project.request.root),
                   0);
    project.edit("../../tfmodules", "tfmodules", u"cfg/_config.yml"_s);
    replaceExampleKeys(project.request.root);
}

/// Puts a shell script first on PATH, until the project ends.
inline void addProgram(const SimulatedProject &project, const QString &name, const QByteArray &script)
{
    const QString path = project.request.root + u"-bin/"_s + name;
    QFile::remove(path); // an earlier one cannot be overwritten while it is being started
    QVERIFY(writeBytes(path, "#!/bin/sh\n" + script) &&
            QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner));
    qputenv("PATH", QFileInfo(path).path().toUtf8() + ':' + qgetenv("PATH"));
}

inline Reply oktaReply(const QByteArray &request)
{
    const QByteArray path = request.split(' ').value(1);
    return {200, path.endsWith("/service_token") ? R"({"bearer_token": "token"})"
                 : path.endsWith("/servers")     ? R"({"list": []})"
                                                 : R"({"list": [{"id": "one"}]})"};
}

inline void useOkta(const SimulatedProject &project, const QString &address)
{
    copyQuickstart(project);
    const QString builders = u"cfg/builders.yml"_s;
    project.edit("type: posix",
                 "type: okta-tf\n    server_registry: {api_host: '" + address.toUtf8() + "', team: lab}",
                 builders);
    project.edit("identity_types: [posix]", "identity_types: [okta]", builders);
    project.edit("preinstalled: [efs]", "preinstalled: [efs, okta]", builders);
    QVERIFY(writeBytes(project.path(u"state/people.tfstate"_s),
                       R"({"version": 4, "serial": 1, "lineage": "identity", "resources": [], "outputs":
                           {"group_enrollment_tokens": {"value": {"research": "token"}}}})"));
    qputenv("OKTAPAM_KEY", "key");
    qputenv("OKTAPAM_SECRET", "secret");
}

} // namespace csis::test
