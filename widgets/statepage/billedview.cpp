// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/billedview.h"

#include "core/config/itemedits.h"
#include "core/cost/costtext.h"
#include "widgets/look/look.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/statepage/deployedmodel.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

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

QString billedTitle(const operations::BilledResource &one)
{
    if (!one.instance.isEmpty())
        return BilledView::tr("Snapshot of the root volume of %1").arg(one.instance);
    if (one.kind == "snapshot"_L1)
        return BilledView::tr("Snapshot of %1").arg(one.storage.isEmpty() ? one.name : one.storage);
    if (one.kind == "image"_L1)
        return BilledView::tr("AMI %1").arg(one.name);
    if (one.kind == "endpoint"_L1)
        return BilledView::tr("VPC endpoint %1").arg(one.name);
    if (one.kind == "bucket"_L1)
        return BilledView::tr("Bucket");
    return BilledView::tr("%1, which this project does not manage").arg(one.name);
}

cost::ItemCost billedCost(const operations::BilledResource &one)
{
    return {.item = {{}, one.id},
            .title = {},
            .monthly = one.monthly.value_or(0),
            .hasUsage = !one.monthly,
            .lines = {}};
}

} // namespace

BilledView::BilledView(Workspace *workspace)
    : m_workspace(workspace), m_title(new QLabel), m_list(new QTreeWidget),
      m_restore(new QPushButton(tr("Restore…"))), m_remove(new QPushButton(tr("Delete…")))
{
    m_title->setFont(look::Look::heading(font()));
    m_title->setToolTip(
        tr("A snapshot counts with the size of its volume. AWS bills only the blocks in use."));
    m_list->setAccessibleName(tr("What else is billed"));
    m_list->setHeaderLabels({tr("Resource"), tr("ID"), tr("Created"), tr("Cost")});
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    auto *header = new QHBoxLayout;
    header->setContentsMargins(look::space, look::spaceTiny, look::space, look::spaceTiny);
    header->setSpacing(look::spaceSmall);
    header->addWidget(m_title, 1);
    header->addWidget(m_restore);
    header->addWidget(m_remove);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    layout->addWidget(m_list);

    const auto start = [workspace](const std::optional<CommandRequest> &request) {
        if (request)
            Q_EMIT workspace->commandAsked(*request);
    };
    connect(m_restore, &QPushButton::clicked, this, [this, start] { start(restoration()); });
    connect(m_remove, &QPushButton::clicked, this, [this, start] { start(removal()); });
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &BilledView::refreshButtons);
    connect(workspace->live(), &LiveStatus::changed, this, &BilledView::refresh);
    hide();
}

void BilledView::refresh()
{
    const auto resources = m_workspace->live()->status().billed.value_or(QList<operations::BilledResource>());
    if (resources == m_resources)
        return;
    m_list->clear();
    m_resources = resources;
    cost::Estimate total;
    for (const operations::BilledResource &one : resources) {
        total.append(billedCost(one));
        m_list->addTopLevelItem(
            new QTreeWidgetItem({billedTitle(one), one.id,
                                 one.created.isValid() ? DeployedModel::timeText(one.created) : QString(),
                                 cost::CostText::amount(billedCost(one))}));
    }
    m_title->setText(tr("Also billed: up to %1").arg(cost::CostText::amount(total)));
    setVisible(!resources.isEmpty());
    refreshButtons();
}

void BilledView::refreshButtons()
{
    m_restore->setEnabled(restoration().has_value());
    m_remove->setEnabled(removal().has_value());
}

QList<operations::BilledResource> BilledView::selected() const
{
    QList<operations::BilledResource> chosen;
    for (QTreeWidgetItem *item : m_list->selectedItems())
        chosen.append(m_resources.value(m_list->indexOfTopLevelItem(item)));
    return chosen;
}

std::optional<CommandRequest> BilledView::restoration() const
{
    const QList<operations::BilledResource> chosen = selected();
    const auto project = m_workspace->configuration();
    if (chosen.size() != 1 || chosen.first().kind != "snapshot"_L1 || !project)
        return std::nullopt;
    const operations::BilledResource &snapshot = chosen.first();
    const CommandCatalog catalog(m_workspace);
    if (m_workspace->verdict()->meta.storageState.value(snapshot.storage).state == "destroyed"_L1)
        return catalog.request(u"undelete"_s,
                               {{u"name"_s, snapshot.storage}, {u"--snapshot"_s, snapshot.id}});
    const QString name = snapshot.storage.isEmpty() ? u"restored"_s : snapshot.storage + u"-restored"_s;
    return catalog.request(
        u"snapshot-restore"_s,
        {{u"name"_s, snapshot.id}, {u"--as"_s, config::freeName(*project, u"storages"_s, name)}});
}

std::optional<CommandRequest> BilledView::removal() const
{
    constexpr qsizetype mostLines = 12;
    QStringList ids;
    QStringList names;
    QStringList lines;
    QSet<QString> kinds;
    for (const operations::BilledResource &one : selected()) {
        ids.append(one.id);
        kinds.insert(one.kind);
        names.append(billedName(one));
        if (lines.size() < mostLines)
            lines.append(
                u"• %1, %2 (%3)"_s.arg(billedTitle(one), DeployedModel::timeText(one.created), one.id));
    }
    if (ids.size() > lines.size())
        lines.append(tr("… and %n more", nullptr, int(ids.size() - lines.size())));
    names.removeDuplicates();
    const CommandCatalog catalog(m_workspace);
    const auto deletion = [&](const QString &id, const QString &title, const QStringList &options) {
        CommandRequest request = catalog.request(id);
        request.title = title;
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

#include "moc_billedview.cpp"
