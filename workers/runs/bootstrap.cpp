// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/bootstrap.h"

#include "core/aws/place.h"
#include "core/base/text.h"
#include "core/config/fileeditor.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/awscli.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/process/foreground.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/tools/providers.h"

#include <QDir>
#include <QLockFile>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

class Bootstrap
{
public:
    Bootstrap(const BootstrapRequest &request, const LoadedTree &tree, const model::AwsRuntime &runtime,
              cloud::AwsClient client)
        : m_request(request), m_tree(tree), m_runtime(runtime), m_client(std::move(client)),
          m_folder(request.tree.root + u"/_bootstrap/"_s + runtime.name),
          m_environment(cloud::environmentFor(runtime, tools::toolEnvironment()))
    {
        const model::Builder *builder = tree.configuration->defaultBuilder(config::BuilderClass::Instance);
        aws::setTool(m_tool, *tree.configuration, builder ? *builder : runtime);
    }

    /// Returns the closing message.
    Result<QString> run()
    {
        const Result<aws::BootstrapInputs> inputs = survey();
        if (!inputs)
            return std::unexpected(inputs.error());
        QDir().mkpath(m_folder);
        QLockFile lock(m_folder + u"/bootstrap.lock"_s);
        lock.setStaleLockTime(0);
        if (!lock.tryLock())
            return failure(
                u"bootstrap.locked"_s,
                tr("Cannot lock %1. Another bootstrap is running, or the directory is not writable.")
                    .arg(m_folder));
        const Result<bool> changes =
            inputs->isEmpty() ? false : generate(*inputs).and_then([this] { return planAndGate(); });
        if (!changes)
            return std::unexpected(changes.error());
        for (const QString &note : inputs->notes)
            m_request.report(note);
        if (m_request.planOnly)
            return *changes ? tr("Nothing was applied.") : tr("Nothing is missing.");
        if (*changes) {
            if (!m_request.approve(
                    tr("Apply this plan to account %1 in %2?").arg(inputs->account, m_runtime.region)))
                return failure(u"bootstrap.declined"_s,
                               tr("Not approved; nothing was applied. Use --yes to skip the prompt."));
            if (const auto applied = tool({u"apply"_s, u"-input=false"_s, u"tfplan"_s}); !applied)
                return std::unexpected(applied.error());
        }
        return declareClientGroup(*inputs).transform([&] {
            return *changes ? tr("The account is ready. Next: cs-image-system apply")
                            : tr("Nothing is missing.");
        });
    }

private:
    Result<aws::BootstrapInputs> survey() const
    {
        const auto caller = m_client.callerIdentity();
        if (!caller)
            return std::unexpected(caller.error());
        if (!m_runtime.accountId.isEmpty() && m_runtime.accountId != caller->account)
            return failure(u"bootstrap.account"_s,
                           tr("Runtime '%1' declares account %2, but the credentials belong to %3.")
                               .arg(m_runtime.name, m_runtime.accountId, caller->account));
        aws::BootstrapInputs needs = aws::bootstrapNeeds(*m_tree.configuration, m_runtime);
        needs.account = caller->account;
        if (m_request.noEndpoints)
            needs.interfaceEndpoints.clear();
        auto missing = cloud::findMissing(m_client, needs);
        if (missing) // an unreadable state fails the plan
            aws::keepManaged(
                *missing, needs,
                files::DiskFiles().read(m_folder + u"/terraform.tfstate"_s).value_or(QByteArray()));
        return missing;
    }

    Result<void> generate(const aws::BootstrapInputs &inputs)
    {
        // The files can contain decrypted values. The module is the shipped one, because older projects have
        // no copy of it.
        QFile::setPermissions(m_folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        return files::replaceFile(m_folder + u"/.gitignore"_s, "*\n")
            .and_then(files::dataFolder)
            .and_then([&](const QString &data) {
                return files::replaceFile(
                    m_folder + u"/main.tf"_s,
                    aws::bootstrapRoot(inputs, m_runtime,
                                       QDir(data).absoluteFilePath(u"tfmodules/aws_bootstrap"_s)));
            })
            .and_then([this] {
                return prepareTools(m_folder + u"/.tools"_s, *m_tree.configuration, false, m_environment);
            });
    }

    /// Returns whether the plan changes anything.
    Result<bool> planAndGate() const
    {
        QFile::remove(m_folder + u"/tfplan"_s);
        const Result<int> planned = tool({u"init"_s, u"-input=false"_s}).and_then([this](int) {
            return tool({u"plan"_s, u"-input=false"_s, u"-detailed-exitcode"_s, u"-out=tfplan"_s});
        });
        if (!planned)
            return std::unexpected(planned.error());
        if (*planned == 0)
            return false;
        // The only allowed deletion revokes access to buckets that no instance uses any more.
        const QStringList gate{u"gate-plan"_s,
                               u"--planfile"_s,
                               u"tfplan"_s,
                               u"--tofu"_s,
                               m_tool.tool,
                               u"--allow-destroy"_s,
                               u"module.bootstrap.aws_iam_role_policy.buckets"_s};
        if (process::runInForeground({u"cs-image-system"_s, gate, m_folder, m_environment},
                                     process::Terminal::Log)
                .value_or(1) != 0)
            return failure(u"bootstrap.gate"_s,
                           tr("The gate blocked the plan; nothing was applied. The root module is in %1.")
                               .arg(m_folder));
        return true;
    }

    Result<int> tool(const QStringList &arguments) const
    {
        Result<int> code = process::runInForeground(
            {m_tool.tool,
             m_tool.prepended + arguments.first(1) + QStringList{u"-no-color"_s} + arguments.sliced(1),
             m_folder, m_environment},
            process::Terminal::Log);
        if (code && *code != 0 && (*code != 2 || arguments.first() != "plan"_L1))
            return failure(u"bootstrap.tool"_s,
                           tr("`%1 %2` failed. Fix the error above and run bootstrap again.")
                               .arg(m_tool.tool, arguments.first()));
        return code;
    }

    Result<void> declareClientGroup(const aws::BootstrapInputs &inputs) const
    {
        if (!aws::viewOf(m_runtime).additionalGroups.isEmpty())
            return {};
        const Result<QString> group = cloud::findClientGroup(m_client, inputs);
        if (!group)
            return std::unexpected(group.error());
        if (group->isEmpty())
            return failure(u"bootstrap.group"_s,
                           tr("The new security group is not visible yet. Run bootstrap again."));
        const QByteArray before = m_tree.texts.value(m_runtime.file);
        config::FileEditor file(m_runtime.file, before);
        const QList<yaml::Node> entries = file.at(u"runtime_builders"_s).items();
        const auto entry = std::ranges::find(
            entries, m_runtime.displayName, [](const yaml::Node &node) { return node.find(u"name").text(); });
        file.setList(u"runtime_builders.%1.networking.addl_security_groups"_s.arg(entry - entries.begin()),
                     {*group});
        const auto saved = file.result().and_then([&](const QByteArray &bytes) {
            return files::saveDocument(QDir(m_request.tree.root).filePath(m_runtime.file), bytes,
                                       sha256Hex(before));
        });
        if (!saved)
            return failure(saved.error().id, tr("Add %1 to addl_security_groups in %2 yourself: %3")
                                                 .arg(*group, m_runtime.file, saved.error().message));
        m_request.report(tr("Added %1 to addl_security_groups in %2.").arg(*group, m_runtime.file));
        return {};
    }

    const BootstrapRequest &m_request;
    const LoadedTree &m_tree;
    const model::AwsRuntime &m_runtime;
    cloud::AwsClient m_client;
    QString m_folder;
    QProcessEnvironment m_environment;
    terraform::GatedRoot m_tool;
};

} // namespace

CommandAnswer bootstrapAccount(const BootstrapRequest &request)
{
    if (request.tree.target == Target::Sandbox)
        return refusal(
            tr("bootstrap: the sandbox already provides what the project needs; use --target cloud"));
    const Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const config::Configuration &configuration = *tree->configuration;
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        request.runtime.isEmpty() ? configuration.defaultBuilder(config::BuilderClass::Runtime)
                                  : configuration.builder(config::BuilderClass::Runtime, request.runtime));
    if (!runtime || !runtime->networking)
        return refusal(tr("bootstrap: select an AWS runtime that has `networking` with --runtime"));
    const Result<QString> result = cloud::clientOf(*runtime, QProcessEnvironment::systemEnvironment())
                                       .and_then([&](const cloud::AwsClient &client) {
                                           return Bootstrap(request, *tree, *runtime, client).run();
                                       });
    if (!result)
        return {result.error().id == "bootstrap.gate"_L1 ? 3 : 1,
                {},
                {u"bootstrap: "_s + result.error().message}};
    return {0, {*result}, {}};
}

} // namespace csis::runs
