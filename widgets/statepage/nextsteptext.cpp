// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/nextsteptext.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/runscope.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"
#include "core/pending/changetext.h"
#include "core/pending/rowtext.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

QString NextStepText::of(const model::ItemRef &item) const
{
    const model::Builder *builder = m_project.builder(
        item.kind == aws::storagesKind ? config::BuilderClass::Storage : config::BuilderClass::Instance,
        lifecycle::rootOfItem(m_project, m_meta, item));
    if (builder && !aws::runtimeOf(m_project, *builder))
        return tr("Another program manages its builder, %1, so no apply changes it.").arg(builder->name);
    const pending::Pending *change = m_pending.find(item);
    if (!change)
        return ofUnchanged(item);
    QString text = ofPending(*change);
    if (const auto root = std::ranges::find(m_roots, change->root, &lifecycle::Root::name);
        root != m_roots.end() && !root->mayApply && pending::isApplicable(*change))
        text += u'\n' + tr("That waits until config.%1 or the run configuration allows applying %2.")
                            .arg(lifecycle::applyKeyOf(*root), root->name);
    return text;
}

QString NextStepText::ofPending(const pending::Pending &change) const
{
    if (!m_project.item(change.ref())) {
        const QString fate = change.action == pending::Pending::Action::Forget
                                 ? tr("The next apply stops managing it, and it stays in AWS.")
                             : change.obstacle.isEmpty()
                                 ? tr("The next apply removes it if the gate allows it.")
                                 : tr("No apply removes it until you confirm its deletion.");
        const QString keep = m_project.isSingleFile
                                 ? tr("Declare it again to keep it.")
                                 : tr("Declare it again to keep it, or choose the overlay that declares it.");
        return u"%1 %2 %3"_s.arg(tr("It is no longer declared."), fate, keep);
    }
    if (const SettingChange *state = change.setting(u"state"); state && pending::isApplicable(change))
        return tr("The next apply changes it from %1 to %2. Set “state: %1” to prevent that.")
            .arg(state->before, state->after);
    return forStudio(pending::RowText::describe(change));
}

QString NextStepText::ofUnchanged(const model::ItemRef &item) const
{
    const bool isStorage = item.kind == aws::storagesKind;
    if (meta::Resources(m_meta).find(item.kind, item.name).retained)
        return tr("It stays in AWS, but this project no longer manages it.");
    if (isStorage && !lifecycle::isDeployed(m_meta, item))
        return tr("This storage was destroyed. Only its history remains.");
    if (!lifecycle::isDeployed(m_meta, item))
        return tr("It is not launched. These are the parameters that were last generated for it.");
    const model::Storage *storage = isStorage ? m_project.storage(item.name) : nullptr;
    if (!m_project.item(item))
        return tr("It is no longer declared.");
    if (!storage)
        return tr("No change is pending for it.");
    const auto *builder =
        m_project.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, storage->type);
    QStringList states{u"active"_s, u"archived"_s, u"destroyed"_s};
    states.removeAll(storage->state);
    if (!builder || !builder->traits().archives)
        states.removeAll(u"archived"_s);
    return tr("Its state matches the configuration. To change it, set “state” to %1.")
        .arg(states.join(tr(" or ")));
}

} // namespace csis::shell
