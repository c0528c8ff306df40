// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/tools/variables.h"

#include "core/live/profiles.h"
#include "workers/tools/say.h"

#include <QFileInfo>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::tools {
namespace {

// Any other option is rejected, so that one which a later OpenTofu adds is too.
QString firstUnsafeArgument(const QString &value)
{
    static const QRegularExpression harmless(
        uR"(\A(no-color|input|compact-warnings|concise|consolidate-\w+|deprecation|parallelism|lock-timeout|)"
        uR"(upgrade|lockfile|plugin-dir|reconfigure|var|var-file)(=|\z)|\A(lock|refresh)=true\z|)"
        uR"(\Abackend-config=(access_key|secret_key|token|profile|role_arn|username|password|client_\w+_pem|)"
        uR"(sse_customer_key|credentials|access_token|encryption_key)=)"_s);
    static const QRegularExpression dashes(u"\\A--?"_s);
    const QStringList words = live::splitShellWords(value);
    for (qsizetype i = 0; i < words.size(); ++i) {
        QString option = words[i];
        // A value can be the next word.
        if (!option.contains(u'=') && i + 1 < words.size() && !words[i + 1].startsWith(u'-'))
            option += u'=' + words[++i];
        const QString name = option.section(u'=', 0, 0); // the value may be a secret
        if (!harmless.match(option.remove(dashes)).hasMatch() ||
            option.startsWith("var=ephemeral_present="_L1))
            return name;
    }
    return {};
}

// Returns why a variable is unsafe, or an empty string.
QString objectionTo(const QString &name, const QString &value)
{
    if (value.isEmpty())
        return {};
    if (name == "TF_WORKSPACE"_L1 && value != "default"_L1)
        return tr("it selects another state than the project's");
    if (name == "TF_VAR_ephemeral_present"_L1)
        return tr("it decides whether ephemeral instances are planned");
    const QString argument = name.startsWith("TF_CLI_ARGS"_L1) ? firstUnsafeArgument(value) : QString();
    return argument.isEmpty()
               ? QString()
               : tr("its option %1 can change the state that is used or what is planned").arg(argument);
}

} // namespace

Result<void> checkToolVariables(const QProcessEnvironment &environment)
{
    for (const QString &name : environment.keys()) {
        if (const QString objection = objectionTo(name, environment.value(name)); !objection.isEmpty())
            return failure(u"tool.environment"_s,
                           tr("%1 is set, and %2. Run `unset %1` and try again.").arg(name, objection));
    }
    return {};
}

void dropUnsafeToolVariables(QProcessEnvironment &environment)
{
    for (const QString &name : environment.keys()) {
        if (name == "TF_DATA_DIR"_L1 || !objectionTo(name, environment.value(name)).isEmpty())
            environment.remove(name);
    }
}

void replaceMissingCliConfiguration()
{
    for (const char *name : {"TF_CLI_CONFIG_FILE", "TERRAFORM_CONFIG"}) {
        // What a relative path names depends on where OpenTofu runs.
        if (const QFileInfo file(qEnvironmentVariable(name)); file.isAbsolute() && !file.exists())
            qputenv(name, "/dev/null");
    }
}

} // namespace csis::tools
