// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/statelessenvironment.h"

#include "workers/desk/survey.h"

#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace csis::desk {

Result<QProcessEnvironment> statelessEnvironment(const StatelessOptions &options,
                                                 const Preferences &preferences)
{
    if (const Result<void> valid = options.validate(); !valid)
        return std::unexpected(valid.error());
    if (const QFileInfo folder(options.folder); !folder.isDir() || !folder.isExecutable())
        return failure(u"stateless.usage"_s,
                       StatelessOptions::tr("Cannot open the folder %1. Check its path and permissions.")
                           .arg(options.folder));
    QProcessEnvironment environment = runEnvironment(preferences);
    if (options.sandboxProject.isEmpty() && !options.profile.isEmpty()) {
        environment.insert(u"AWS_PROFILE"_s, options.profile);
        // These would take precedence over the chosen profile.
        for (const QString &name :
             {u"AWS_ACCESS_KEY_ID"_s, u"AWS_SECRET_ACCESS_KEY"_s, u"AWS_SESSION_TOKEN"_s,
              u"AWS_WEB_IDENTITY_TOKEN_FILE"_s, u"AWS_ROLE_ARN"_s})
            environment.remove(name);
    }
    return environment;
}

} // namespace csis::desk
