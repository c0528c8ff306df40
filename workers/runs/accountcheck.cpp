// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/accountcheck.h"

#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/meta/applied.h"
#include "workers/cloud/accounts.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<QString> verifyAccount(const LoadedTree &tree, const model::AwsRuntime &runtime,
                              const QStringList &roots, const QProcessEnvironment &environment)
{
    return verifyAccount(tree, runtime, roots, cloud::askIdentity(runtime, environment));
}

Result<QString> verifyAccount(const LoadedTree &tree, const model::AwsRuntime &runtime,
                              const QStringList &roots, const Result<live::CallerIdentity> &identity)
{
    const auto &opened = tree.configuration->opened;
    const auto wrong = [&](const QString &cause, const QString &sentence) {
        const QString message =
            cause + u' ' +
            (tree.target == Target::Sandbox
                 ? tr("Restore account_id, or start over with `%1`.").arg(mention(Remedies::resetSandbox()))
                 : tr("Sign in to the right account, or correct the runtime's profile_name or account_id."));
        const auto hidden = [&](const QString &text) { return opened ? opened->conceal(text) : text; };
        return failureWith(
            u"account.wrong"_s, hidden(message),
            {hidden(sentence),
             {tree.target == Target::Sandbox ? Remedies::resetSandbox() : Remedies::signIn()}});
    };
    const QString elsewhere =
        tr("This project belongs to AWS account %1, but you are signed in to account %2.");
    if (identity && !runtime.accountId.isEmpty() && identity->account != runtime.accountId)
        return wrong(tr("Wrong AWS account: runtime '%1' declares account %2, but the credentials belong to "
                        "account %3.")
                         .arg(runtime.name, runtime.accountId, identity->account),
                     elsewhere.arg(runtime.accountId, identity->account));

    // Without an answer from STS, the provider still enforces the declared account.
    const QString account = identity ? identity->account : runtime.accountId;
    const meta::AppliedRoots applied = meta::appliedRoots(tree.meta);
    for (const QString &root : roots) {
        const QString recorded =
            opened ? opened->clear(applied.value(root).account) : applied.value(root).account;
        if (recorded.isEmpty() || recorded == account)
            continue;
        if (!identity)
            return wrong(
                tr("Cannot confirm that the credentials belong to account %1, where '%2' was applied: %3.")
                    .arg(recorded, root, identity.error().message),
                tr("It could not be confirmed that you are signed in to AWS account %1: %2.")
                    .arg(recorded, identity.error().message));
        return wrong(
            tr("Wrong AWS account: '%1' was applied in account %2, but the credentials belong to account %3.")
                .arg(root, recorded, account),
            elsewhere.arg(recorded, account));
    }
    if (!identity)
        return std::unexpected(identity.error());
    return account;
}

QStringList rootsOf(const config::Configuration &configuration, const model::AwsRuntime &runtime)
{
    using enum config::BuilderClass;
    QStringList names;
    for (const config::BuilderPtr &builder :
         configuration.builders.value(Storage) + configuration.builders.value(Instance)) {
        if (aws::runtimeOf(configuration, *builder) == &runtime)
            names.append(builder->name);
    }
    return names;
}

} // namespace csis::runs
