// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/modulecopy.h"

#include "core/config/modulereleases.h"
#include "workers/files/moduleupgrade.h"
#include "workers/files/treetemplate.h"
#include "workers/project/singlefileproject.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> upgradeReleasedModules(Checkout &checkout)
{
    const QString copy = moduleDirectory(*checkout.tree().configuration);
    QMap<QString, QByteArray> outdated = files::moduleTexts(copy);
    outdated.removeIf([](const auto &module) {
        return config::versionOfModule(module.value()) >= config::moduleVersion ||
               !config::isReleasedModule(module.value());
    });
    if (outdated.isEmpty())
        return {};
    return files::dataFolder()
        .and_then([&](const QString &data) { return files::compareModules(data + u"/tfmodules"_s, copy); })
        .and_then([&](files::ModuleUpgrade upgrade) {
            upgrade.changes.removeIf([&](const files::ModuleChange &change) {
                return !outdated.contains(change.path.section(u'/', 0, 0));
            });
            return files::upgradeModules(upgrade.changes, copy,
                                         checkout.path(u".csis/module-backups/"_s + checkout.session.id));
        })
        .and_then([&] {
            checkout.session.note(Notice::ModulesCopied,
                                  tr("Upgraded the project's OpenTofu modules to this version's. "
                                     "Commit them with the project."));
            return checkout.reload(); // what the modules can do decides some defaults
        });
}

} // namespace

StageResult prepareModules(Checkout &checkout)
{
    const RunRequest &request = checkout.request;
    Result<void> prepared;
    if (lacksImpliedModules(*checkout.tree().configuration)) {
        prepared = copyImpliedModules(*checkout.tree().configuration, request.keepsMetaState());
        if (prepared && !request.isSpeculative())
            checkout.session.note(
                Notice::ModulesCopied,
                tr("Copied the OpenTofu modules to tfmodules/. Commit them with the project."));
    } else if (!request.keepsMetaState() && !request.isSpeculative()) {
        prepared = upgradeReleasedModules(checkout);
    }
    return prepared ? StageResult::Done : checkout.session.fail(prepared.error());
}

} // namespace csis::runs
