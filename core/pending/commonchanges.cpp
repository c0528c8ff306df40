// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/commonchanges.h"

#include "core/model/internalports.h"
#include "core/pending/accesstext.h"
#include "core/pending/changetext.h"

#include <QMap>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

CommonChange::Topic topicOfKey(const QString &key)
{
    using enum CommonChange::Topic;
    if (key == "public_keys"_L1 || key == "docker"_L1)
        return Access;
    return key == model::internalPortsKey ? Ports : key.startsWith("tags."_L1) ? Tags : Other;
}

// A line stays in its row if it cannot be undone, or if the row says more about it.
bool canBeCommon(const events::PendingItem &item, const ChangeLine &line)
{
    const SettingChange *change = item.setting(line.key);
    return item.action == events::PendingItem::Action::Update && line.weight == ChangeLine::Weight::Routine &&
           item.obstacle.isEmpty() && !item.changedInAws.contains(line.key) &&
           (!change || change->obstacle.isEmpty());
}

} // namespace

CommonChanges::CommonChanges(const QList<events::PendingItem> &items)
{
    const auto withAccess =
        std::ranges::find_if(items, [](const auto &one) { return !one.access.isEmpty(); });
    for (const QString &sentence : AccessText::sentences(items))
        m_changes.append({CommonChange::Topic::Access, sentence, withAccess->ref(), u"users"_s});

    QMap<std::pair<QString, QString>, QList<model::ItemRef>> itemsByLine;
    for (const events::PendingItem &item : items) {
        for (const ChangeLine &line : RowText::lines(item)) {
            if (!line.isAboutAccess && canBeCommon(item, line))
                itemsByLine[{line.key, line.text}].append(item.ref());
        }
    }
    for (const auto &[line, affected] : itemsByLine.asKeyValueRange()) {
        if (affected.size() < 2)
            continue;
        const auto &[key, text] = line;
        QStringList names;
        for (const model::ItemRef &item : std::as_const(affected)) {
            names.append(item.name);
            m_covered.insert({item, text});
        }
        m_changes.append(
            {topicOfKey(key), tr("On %1: %2").arg(ChangeText::list(names), text), affected.first(), key});
    }
    std::ranges::stable_sort(m_changes, {}, &CommonChange::topic);
}

bool CommonChanges::covers(const model::ItemRef &item, const ChangeLine &line) const
{
    return line.isAboutAccess || m_covered.contains({item, line.text});
}

QString CommonChanges::title(CommonChange::Topic topic)
{
    const std::array titles{tr("Access"), tr("Ports"), tr("Tags"), tr("Settings")};
    return titles.at(std::size_t(topic));
}

QString CommonChanges::labels(const QList<ChangeLine> &lines)
{
    QStringList all;
    for (const ChangeLine &line : lines)
        all.append(line.isAboutAccess ? tr("access") : line.key.section(u'.', 0, 0));
    all.removeAll(QString());
    all.removeDuplicates();
    return all.join(u", "_s);
}

} // namespace csis::pending
