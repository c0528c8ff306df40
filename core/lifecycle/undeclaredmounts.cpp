// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/undeclaredmounts.h"

#include "core/base/placeholders.h"
#include "core/base/remedies.h"
#include "core/lifecycle/moves.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

struct MountText
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::MountText)
};

} // namespace

void explainUndeclaredMounts(QList<Diagnostic> &problems, const config::Configuration &configuration,
                             const meta::MetaState &meta)
{
    for (const model::Instance &instance : configuration.instances) {
        for (const model::StorageMapping &mount : instance.storages) {
            const model::ItemRef storage{u"storages"_s, mount.storage};
            if (configuration.storage(mount.storage) || !isRecorded(meta, storage))
                continue;
            const Location where = instance.placeOf(mount.node.find(u"name"));
            const Advice advice{
                MountText::tr("Storage '%1' is deployed, but no longer declared. Restore its entry, "
                              "or take it out of the `storages` of '%2'.")
                    .arg(mount.storage, instance.name),
                {Remedies::undelete(storage.kind, storage.name)}};
            for (Diagnostic &problem : problems) {
                if (problem.id == "reference.unresolved"_L1 && problem.where == where) {
                    problem = {problem.id, problem.severity, offering(advice), where};
                    problem.advice = advice;
                }
            }
        }
    }
}

} // namespace csis::lifecycle
