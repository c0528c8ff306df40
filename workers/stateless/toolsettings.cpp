// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/toolsettings.h"

#include "workers/runs/planinputs.h"
#include "workers/store/say.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {

QList<Diagnostic> checkToolSettings(const QString &root, const QProcessEnvironment &environment)
{
    QList<Diagnostic> errors;
    const auto add = [&errors](const QString &id, const QString &message) {
        errors.append({id, Severity::Error, message, {}, {}, {}});
    };
    const QString file =
        QDir(root).filePath(environment.value(u"TF_DATA_DIR"_s, u".terraform"_s)) + u"/environment"_s;
    const QString requested = environment.value(u"TF_WORKSPACE"_s);
    const QString workspace =
        requested.isEmpty() ? QString::fromUtf8(runs::contentsOf(file)).trimmed() : requested;
    if (!workspace.isEmpty() && workspace != "default"_L1)
        add(u"stateless.workspace"_s, say("%1 selects the workspace '%2', but an estate has no workspaces. "
                                          "Select the default one, and give each environment its own estate.")
                                          .arg(requested.isEmpty() ? file : u"TF_WORKSPACE"_s, workspace));
    // Only the option is named, because its value may be secret.
    static const QRegularExpression option(
        uR"((?:^|[\s"'])--?(var|var-file|target|target-file|exclude|exclude-file|replace|destroy|refresh|refresh-only|state)(?=$|[\s="']))"_s);
    for (const QString &name :
         {u"TF_CLI_ARGS"_s, u"TF_CLI_ARGS_plan"_s, u"TF_CLI_ARGS_apply"_s, u"TF_CLI_ARGS_destroy"_s}) {
        if (const QRegularExpressionMatch found = option.match(environment.value(name)); found.hasMatch())
            add(u"stateless.tool-arguments"_s,
                say("%1 has the option -%2, which stateless mode does not pass on. Unset it, and pass "
                    "variables with --var or --var-file.")
                    .arg(name, found.captured(1)));
    }
    return errors;
}

} // namespace csis::stateless
