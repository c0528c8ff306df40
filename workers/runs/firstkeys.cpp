// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/firstkeys.h"

#include "core/aws/accountsettings.h"
#include "core/aws/projecttag.h"
#include "core/config/projectedit.h"
#include "core/config/projectids.h"
#include "core/lifecycle/loststate.h"
#include "core/lifecycle/removals.h"
#include "core/model/singlefile.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/rolepolicies.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

const model::AwsRuntime *impliedRuntime(const LoadedTree &tree)
{
    return tree.target == Target::Cloud && tree.configuration->isSingleFile
               ? aws::accountRuntimes(*tree.configuration).value(0)
               : nullptr;
}

bool hasRecordedBucket(const LoadedTree &tree)
{
    return std::ranges::any_of(tree.meta.stateLocations[u"workspaces"_s].map(),
                               [](const auto &root) { return root.second[u"type"_s].text() == "s3"_L1; });
}

// Deployed names stay. A checkout without records knows of them only by the role's tag.
bool lacksOriginalId(const LoadedTree &tree, const model::AwsRuntime &runtime)
{
    const model::GlobalSettings &settings = tree.configuration->settings;
    if (!settings.originalId.isEmpty() || settings.id.size() <= config::longestProjectId)
        return false;
    const QByteArray shortId = config::shortProjectId(settings.id).toUtf8();
    if (tree.texts.value(u"meta-state/"_s + meta::file::applied).contains(shortId))
        return true;
    if (tree.meta.files.contains(meta::file::applied) || !lifecycle::deployedItems(tree.meta).isEmpty())
        return false;
    const Result<cloud::Role> role = cloud::clientOf(runtime, QProcessEnvironment::systemEnvironment())
                                         .and_then([&](const cloud::AwsClient &client) {
                                             return cloud::findRole(client, runtime.sessionInstanceProfile);
                                         });
    return role && !aws::isOwn(settings, role->tags);
}

} // namespace

bool lacksStateKey(const LoadedTree &tree)
{
    return impliedRuntime(tree) &&
           tree.documents.value(model::singleFile).root.find(u"state").text().isEmpty() &&
           QDir(tree.configuration->root + u"/state"_s).entryList({u"*.tfstate"_s}, QDir::Files).isEmpty() &&
           (!lifecycle::needsStoredState(tree.meta) || hasRecordedBucket(tree));
}

bool lacksFirstKeys(const LoadedTree &tree)
{
    const model::AwsRuntime *runtime = impliedRuntime(tree);
    return runtime &&
           (lacksStateKey(tree) || aws::bootstrapNeeds(*tree.configuration, *runtime).lacksAccountId);
}

Result<QByteArray> withFirstKeys(const LoadedTree &tree, const QString &account, bool mayCreateBucket)
{
    const model::AwsRuntime *runtime = impliedRuntime(tree);
    if (!runtime)
        return tree.texts.value(model::singleFile);
    config::ProjectEdit file(tree.loaded(), tree.texts);
    const auto add = [&](const QString &key, const QString &value) {
        if (file.at(file.setting(key)).isMissing())
            file.addAfter(file.setting(key), u"region"_s, value);
        else
            file.set(file.setting(key), value, yaml::Writing::Text);
    };
    const bool addsState = lacksStateKey(tree) && (mayCreateBucket || lifecycle::needsStoredState(tree.meta));
    if (lacksOriginalId(tree, *runtime))
        add(u"original_id"_s, config::shortProjectId(tree.configuration->settings.id));
    if (addsState)
        add(u"state"_s, u"s3"_s);
    if (!account.isEmpty() && runtime->accountId.isEmpty() &&
        (addsState || aws::bootstrapNeeds(*tree.configuration, *runtime).lacksAccountId))
        add(u"account_id"_s, account);
    return file.contents(model::singleFile);
}

Result<LoadedTree> loadWithFirstKeys(const TreeOptions &options, Clock::Instant started, AccountId ifMissing)
{
    Result<LoadedTree> tree = loadTree(options, started);
    if (!tree || !tree->loads || !lacksFirstKeys(*tree))
        return tree;
    const model::AwsRuntime &runtime = *impliedRuntime(*tree);
    const Result<QString> account =
        runtime.accountId.isEmpty() && ifMissing == AccountId::AskSts
            ? cloud::askIdentity(runtime, QProcessEnvironment::systemEnvironment())
                  .transform([](const live::CallerIdentity &caller) { return caller.account; })
            : runtime.accountId;
    return account.and_then([&](const QString &id) { return withFirstKeys(*tree, id); })
        .and_then([&](const QByteArray &text) {
            TreeOptions edited = options;
            edited.edited.insert(model::singleFile, text);
            return loadTree(edited, started);
        });
}

} // namespace csis::runs
