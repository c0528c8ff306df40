// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/itemhistory.h"

#include "core/base/remedies.h"
#include "core/pending/accesstext.h"
#include "core/pending/historytext.h"
#include "core/runreview/changerows.h"
#include "core/runreview/reviewtext.h"
#include "widgets/run/historyview.h"
#include "widgets/run/runname.h"
#include "widgets/statepage/applyhistorywindow.h"
#include "widgets/statepage/statetables.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QString historyLine(const events::PendingItem &change, const model::ItemRef &subject)
{
    if (subject.kind == "users"_L1 && change.kind != subject.kind) {
        events::PendingItem own = change;
        own.access.removeIf([&subject](const AccessChange &one) { return one.user != subject.name; });
        return pending::AccessText::sentences({own}).join(u' ');
    }
    // A past run's advice may no longer hold.
    runreview::ChangeRow row = runreview::ChangeRows::ofPending({change}).rows.first();
    row.advice.clear();
    row.isApplicable = true;
    return withoutCodeMarks(runreview::ReviewText::line(row));
}

} // namespace

ItemHistory::ItemHistory(Workspace *workspace) : m_workspace(workspace)
{
    setAccessibleName(tr("History of the selected item"));
    setFrameShape(QFrame::NoFrame);
    workspace->refresher()->add(u"history"_s, this, [this] {
        if (isInView(parentWidget())) // it reads all records
            refresh();
    });
    setOpenLinks(false);
    document()->setDocumentMargin(look::space);
    connect(this, &QTextBrowser::anchorClicked, this, [workspace](const QUrl &link) {
        if (link.hasFragment())
            Q_EMIT workspace->pastRunNeeded(link.fragment());
        else
            ApplyHistoryWindow::showFor(workspace, workspace->selection()->item());
    });
    connect(&look::Look::instance(), &look::Look::changed, this, [this] { setHtml(m_html); });
}

void ItemHistory::refresh()
{
    const model::ItemRef item = m_workspace->selection()->item();
    QString html = tr("Select an instance, a storage or a user to see its history.");
    if (m_workspace->configuration() && !item.name.isEmpty()) {
        const QString known = runsHtml(item) + sharedHtml(item) + recordsHtml(item);
        html = u"<h3>%1</h3>%2"_s.arg(item.name.toHtmlEscaped(),
                                      known.isEmpty() ? tr("Nothing is recorded about it for this target.")
                                                      : known);
    }
    if (std::exchange(m_html, html) != html)
        setHtml(html);
}

QString ItemHistory::runsHtml(const model::ItemRef &item) const
{
    QString html;
    QStringList names{item.name};
    for (const desk::PastRun &past : std::as_const(m_workspace->project()->runs)) {
        if (!past.options.applies() || past.target != run::targetName(m_workspace->target()))
            continue;
        QString lines;
        for (const events::PendingItem &change : past.changes) {
            const bool isOwn = change.kind == item.kind && names.contains(change.name);
            if (!isOwn && (item.kind != "users"_L1 ||
                           !std::ranges::contains(change.access, item.name, &AccessChange::user)))
                continue;
            if (isOwn)
                names.append(change.formerName);
            const bool isLeft = past.remaining && std::ranges::contains(past.remaining->items, change.ref(),
                                                                        &events::PendingItem::ref);
            lines += u"<br>"_s + (isLeft ? tr("Not finished: %1").arg(historyLine(change, item))
                                         : historyLine(change, item))
                                     .toHtmlEscaped();
        }
        if (!lines.isEmpty())
            html += u"<p><a href=\"#%1\">%2</a> · %3%4</p>"_s.arg(
                past.id.toHtmlEscaped(), run::whenText(past.started, QDateTime::currentDateTime()),
                run::verdictWord(past), lines);
    }
    return html.isEmpty() ? html : u"<h4>%1</h4>%2"_s.arg(tr("Applies from this folder"), html);
}

QString ItemHistory::sharedHtml(const model::ItemRef &item) const
{
    using pending::HistoryText;
    QString html;
    for (const pending::HistoryEntry &entry : pending::applyHistory(m_workspace->verdict()->meta)) {
        if (!entry.concerns(item) ||
            std::ranges::contains(m_workspace->project()->runs, entry.run, &desk::PastRun::id))
            continue;
        QStringList lines{u"%1 · %2 · %3"_s.arg(run::whenText(entry.time(), QDateTime::currentDateTime()),
                                                HistoryText::result(entry.result), HistoryText::who(entry))};
        for (const pending::AppliedChange &change : entry.changes) {
            if (change.concerns(item))
                lines.append(HistoryText::change(change));
        }
        html += u"<p style=\"white-space:pre-wrap\">%1</p>"_s.arg(lines.join(u'\n').toHtmlEscaped());
    }
    return html.isEmpty() ? html
                          : u"<h4>%1</h4>%2<p><a href=\"history\">%3</a></p>"_s.arg(
                                tr("Other applies"), html, tr("History of applies…"));
}

QString ItemHistory::recordsHtml(const model::ItemRef &item) const
{
    const rules::Verdict &verdict = *m_workspace->verdict();
    QString html;
    for (const StateTable &table :
         stateTables(verdict.meta, verdict.loaded.configuration.get(), verdict.pending)) {
        QStringList texts;
        for (const StateRow &row : table.rows) {
            if (row.item == item)
                texts.append(row.details ? row.details(verdict.meta).trimmed() : row.cells.join(u" · "_s));
        }
        texts.removeDuplicates();
        if (!texts.isEmpty())
            html += u"<h4>%1</h4><p style=\"white-space:pre-wrap\">%2</p>"_s.arg(
                tr("Meta-state: %1").arg(table.title), texts.join(u'\n').toHtmlEscaped());
    }
    return html;
}

} // namespace csis::shell

#include "moc_itemhistory.cpp"
