// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/billedcommands.h"

#include "core/config/itemedits.h"
#include "core/overview/overviewtext.h"
#include "widgets/operations/commandcatalog.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QString billedName(const operations::BilledResource &one)
{
    for (const QString &name : {one.instance, one.storage, one.name}) {
        if (!name.isEmpty())
            return name;
    }
    return one.id;
}

} // namespace

QString BilledCommands::title(const operations::BilledResource &one)
{
    if (!one.instance.isEmpty())
        return tr("Snapshot of the root volume of %1").arg(one.instance);
    if (one.kind == "snapshot"_L1)
        return tr("Snapshot of %1").arg(one.storage.isEmpty() ? one.name : one.storage);
    if (one.kind == "image"_L1)
        return tr("AMI %1").arg(one.name);
    if (one.kind == "endpoint"_L1)
        return tr("VPC endpoint %1").arg(one.name);
    if (one.kind == "address"_L1)
        return tr("Fixed address of %1").arg(one.name);
    if (one.kind == "bucket"_L1)
        return tr("Bucket");
    return tr("%1, which this project does not manage").arg(one.name);
}

cost::ItemCost BilledCommands::costOf(const operations::BilledResource &one)
{
    return {.item = {{}, one.id},
            .title = {},
            .monthly = one.monthly.value_or(0),
            .hasUsage = !one.monthly,
            .lines = {}};
}

QList<PaletteEntry> BilledCommands::entries() const
{
    QList<PaletteEntry> all;
    for (const auto &[text, request] :
         {std::pair(tr("Restore…"), restoration()), std::pair(tr("Delete…"), removal())}) {
        if (request)
            all.append({u"billed."_s + text, text, {}, {}, [workspace = m_workspace, request] {
                            Q_EMIT workspace->commandAsked(*request);
                        }});
    }
    return all;
}

std::optional<CommandRequest> BilledCommands::restoration() const
{
    const auto project = m_workspace->configuration();
    if (m_resources.size() != 1 || m_resources.first().kind != "snapshot"_L1 || !project)
        return std::nullopt;
    const operations::BilledResource &snapshot = m_resources.first();
    const CommandCatalog catalog(m_workspace);
    if (m_workspace->verdict()->meta.storageState.value(snapshot.storage).state == "destroyed"_L1)
        return catalog.request(u"undelete"_s,
                               {{u"name"_s, snapshot.storage}, {u"--snapshot"_s, snapshot.id}});
    const QString name = snapshot.storage.isEmpty() ? u"restored"_s : snapshot.storage + u"-restored"_s;
    return catalog.request(
        u"snapshot-restore"_s,
        {{u"name"_s, snapshot.id}, {u"--as"_s, config::freeName(*project, u"storages"_s, name)}});
}

std::optional<CommandRequest> BilledCommands::removal() const
{
    constexpr qsizetype mostLines = 12;
    QStringList ids;
    QStringList names;
    QStringList lines;
    QSet<QString> kinds;
    for (const operations::BilledResource &one : m_resources) {
        ids.append(one.id);
        kinds.insert(one.kind);
        names.append(billedName(one));
        if (lines.size() < mostLines)
            lines.append(
                u"• %1, %2 (%3)"_s.arg(title(one), overview::OverviewText::dateAndTime(one.created), one.id));
    }
    if (ids.size() > lines.size())
        lines.append(tr("… and %n more", nullptr, int(ids.size() - lines.size())));
    names.removeDuplicates();
    const CommandCatalog catalog(m_workspace);
    const auto deletion = [&](const QString &id, const QString &heading, const QStringList &options) {
        CommandRequest request = catalog.request(id);
        request.title = heading;
        request.explanation += u"\n\n"_s + lines.join(u'\n');
        request.arguments += ids + options;
        // No field may add to what the dialog lists.
        request.fields.clear();
        request.declaration.clear();
        request.confirmation = tr("Delete");
        request.namesToConfirm = names;
        return request;
    };
    if (kinds == QSet{u"snapshot"_s})
        return deletion(u"snapshot-delete"_s, tr("Delete %n snapshot(s)", nullptr, int(ids.size())), {});
    if (kinds == QSet{u"image"_s})
        return deletion(u"dispose"_s, tr("Delete %n AMI(s)", nullptr, int(ids.size())), {u"--no-dry-run"_s});
    if (kinds == QSet{u"endpoint"_s})
        return catalog.request(u"bootstrap-remove"_s);
    return std::nullopt;
}

} // namespace csis::shell
