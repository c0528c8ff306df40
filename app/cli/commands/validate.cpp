// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/problemtext.h"
#include "core/base/remedies.h"
#include "core/config/singlefileloader.h"
#include "core/events/codec.h"
#include "app/cli/usagecheck.h"
#include "core/model/singlefile.h"
#include "core/rules/fixes.h"
#include "core/rules/publickeys.h"
#include "core/rules/repeatedproblems.h"
#include "core/rules/report.h"
#include "workers/cloud/accounts.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/runs/events.h"
#include "workers/runs/tree.h"
#include "workers/sandbox/sandbox.h"
#include "workers/tools/providers.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// That of the sandbox holds its address and its keys, and nothing of the caller's account.
Result<QProcessEnvironment> accountEnvironment(const GlobalOptions &global, const runs::LoadedTree &tree)
{
    const QProcessEnvironment own = QProcessEnvironment::systemEnvironment();
    if (global.target != runs::Target::Sandbox)
        return own;
    const csis::sandbox::Sandbox sandbox(treeRoot(global));
    const auto running = sandbox.status();
    if (!running)
        return failureWith(u"sandbox.stopped"_s, {tr("The sandbox is not running."), {Remedies::startSandbox()}});
    return sandbox.environment(own, *tree.configuration, *running);
}

class ValidateCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"validate", "Check the configuration and report all problems", CommandGroup::Main, DryRun::readOnly(),
                {Globals::Project | Globals::Json | Globals::Verbose}, "validate --account"};
    }

    void declare(OptionSet &options) override
    {
        options.text("--format", m_format, "The output format; github prints workflow annotations", OptionSet::Presence::Optional,
                     {u"text"_s, u"json"_s, u"sarif"_s, u"github"_s});
        options.flag("--account", m_account, "Also check the VPCs, subnets, security groups, zones, DNS settings and instance roles in the account");
        options.flag("--refresh", m_refresh, "Ignore cached responses").needs("--account");
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (global.json && m_format == "github"_L1)
            warnIgnored(u"validate --format github"_s, u"--json"_s);
        return {};
    }

    int execute(const GlobalOptions &global) override
    {
        const Result<runs::LoadedTree> tree =
            runs::loadWholeProject(treeOptions(global), files::SystemClock().now());
        runs::Validated validated;
        QList<Diagnostic> &found = validated.found;
        if (tree) {
            live::AccountLook account;
            QStringList unreachable;
            if (m_account && tree->configuration) {
                const Result<QProcessEnvironment> environment = accountEnvironment(global, *tree);
                if (!environment) {
                    complain(u"validate --account: "_s + environment.error().message);
                    return 2;
                }
                account = cloud::lookAtAccounts(*tree->configuration, *environment, {.refresh = m_refresh, .meta = tree->meta});
                for (const auto &[runtime, facts] : account.runtimes.asKeyValueRange()) {
                    if (!facts.identity && !facts.vpcs)
                        unreachable.append(runtime);
                }
            }
            validated = runs::validateTree(*tree, !global.noDryRun, tools::toolEnvironment(), {}, m_account ? &account : nullptr);
            found += runs::validateInactiveOverlays(treeOptions(global), files::SystemClock().now());
            // Studio checks unasked, so the rule only warns.
            for (const QString &runtime : std::as_const(unreachable))
                found.append({u"account.identity"_s, Severity::Error,
                              tr("runtime '%1': nothing was checked, because not even the account's identity could be read; sign in, or leave out --account").arg(runtime),
                              tree->configuration->locate(tree->configuration->builder(config::BuilderClass::Runtime, runtime)->ref()), {}, {}});
        } else {
            Diagnostic failed;
            failed.id = tree.error().id;
            failed.message = tree.error().message;
            failed.where.file = treeRoot(global);
            found.append(failed);
        }
        const auto errors = std::ranges::count_if(found, [](const Diagnostic &one) { return one.severity == Severity::Error; });
        constexpr int noIdentity = 2;
        const auto code = [&] { return errors == 0 ? 0 : lacksIdentity(found) ? noIdentity : 1; };
        if (m_format == "sarif"_L1) {
            printJson(rules::sarif(found, validated.silenced, QStringLiteral(CSIS_VERSION)));
            return code();
        }
        if (m_format == "github"_L1) {
            for (const QString &line : rules::githubAnnotations(found))
                printLine(line);
            return code();
        }
        if (global.json || m_format == "json"_L1) {
            QJsonArray list;
            const config::Loaded loaded = tree ? tree->loaded() : config::Loaded();
            if (tree)
                rules::addKeyFileFixes(found, {loaded, tree->texts, tree->meta}, files::DiskFiles(), files::SystemEnvironment());
            for (Diagnostic &one : found) {
                if (tree)
                    one.fixes = rules::fixesOf({loaded, tree->texts, tree->meta}, one);
                list.append(events::toJson(one));
            }
            for (const rules::Silenced &one : std::as_const(validated.silenced)) {
                QJsonObject object = events::toJson(one.finding);
                object.insert(u"silenced"_s, one.reason);
                list.append(object);
            }
            printJson(list);
            return code();
        }
        if (tree && tree->configuration->isSingleFile) // JSON keeps every rule
            rules::dropRepeatedProblems(found, tree->loaded().documents.value(model::singleFile).root);
        if (!tree)
            complain(u"Error reading config file : "_s + tree.error().message);
        else
            printProblems(found, treeRoot(global), !global.verbose);
        if (!validated.silenced.isEmpty())
            complain(u"%1 silenced"_s.arg(validated.silenced.size()));
        const int ends = code();
        if (errors == 0)
            printLine(u"Validation successful."_s);
        else if (ends != noIdentity) // the rest was judged all the same
            complain(u"Validation failed with %1 error(s)."_s.arg(std::ranges::count(found, Severity::Error, &Diagnostic::severity)));
        return ends;
    }

private:
    QString m_format;
    bool m_account = false;
    bool m_refresh = false;
};

const RegisterCommand<ValidateCommand> registerValidate;

} // namespace
} // namespace csis::cli
