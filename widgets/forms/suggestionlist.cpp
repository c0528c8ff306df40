// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/forms/suggestionlist.h"

#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QAbstractTableModel>
#include <QAction>
#include <QHeaderView>
#include <QKeyEvent>
#include <QTreeView>
#include <QVariant>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::forms {
namespace {

constexpr int searchRole = Qt::UserRole;
constexpr int valueRole = Qt::UserRole + 1;

} // namespace

class SuggestionList::Model : public QAbstractTableModel
{
public:
    using QAbstractTableModel::QAbstractTableModel;

    /// Returns whether they are new.
    bool setSuggestions(const Suggestions &suggestions)
    {
        if (suggestions == m_suggestions)
            return false;
        beginResetModel();
        m_suggestions = suggestions;
        endResetModel();
        return true;
    }
    /// -1 if it is not listed.
    int rowOf(const QString &value) const
    {
        const auto found = std::ranges::find(*m_suggestions, value, &Suggestion::value);
        return found == m_suggestions->end() ? -1 : int(found - m_suggestions->begin());
    }
    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() || !m_suggestions ? 0 : int(m_suggestions->size());
    }
    int columnCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : 3; }
    QVariant data(const QModelIndex &index, int role) const override
    {
        const Suggestion &suggestion = m_suggestions->at(index.row());
        if (role == valueRole || (role == Qt::DisplayRole && index.column() == 0))
            return suggestion.value;
        if (role == Qt::DisplayRole)
            return index.column() == 1 ? suggestion.detail : suggestion.price;
        if (role == Qt::TextAlignmentRole && index.column() == 2)
            return int(Qt::AlignRight | Qt::AlignVCenter);
        if (role == searchRole || role == Qt::AccessibleTextRole)
            return QString(suggestion.value + u", "_s + suggestion.detail + u", "_s + suggestion.price);
        return {};
    }

private:
    Suggestions m_suggestions;
};

SuggestionList::SuggestionList(QLineEdit *line) : QCompleter(line), m_model(new Model(this)), m_line(line)
{
    auto *list = new QTreeView;
    list->setHeaderHidden(true);
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    list->setAllColumnsShowFocus(true);
    list->setAccessibleName(tr("Suggestions"));
    list->header()->setStretchLastSection(false);
    setModel(m_model);
    setPopup(list);
    setCompletionRole(searchRole);
    setFilterMode(Qt::MatchContains);
    setCaseSensitivity(Qt::CaseInsensitive);
    setMaxVisibleItems(12);
    line->setCompleter(this);
    line->installEventFilter(this);
    QAction *open =
        line->addAction(look::icon(u"chevron-down"_s, look::Role::Muted), QLineEdit::TrailingPosition);
    open->setText(tr("Show suggestions"));
    connect(open, &QAction::triggered, this, &SuggestionList::showAll);
    connect(this, qOverload<const QString &>(&QCompleter::activated), line, [line](const QString &value) {
        line->setText(value);
        Q_EMIT line->editingFinished();
    });
}

void SuggestionList::attach(QLineEdit *line, const Suggestions &suggestions)
{
    if (!suggestions)
        return;
    const auto *existing = qobject_cast<SuggestionList *>(line->completer());
    const SuggestionList *list = existing ? existing : new SuggestionList(line);
    if (list->m_model->setSuggestions(suggestions))
        list->fitColumns(*suggestions);
}

void SuggestionList::fitColumns(const QList<Suggestion> &suggestions) const
{
    auto *view = static_cast<QTreeView *>(popup());
    const auto widthOf = [&](QString Suggestion::*column) {
        QString longest;
        for (const Suggestion &one : suggestions) {
            if ((one.*column).size() > longest.size())
                longest = one.*column;
        }
        return longest.isEmpty() ? 0 : view->fontMetrics().horizontalAdvance(longest) + 2 * look::spaceLarge;
    };
    const int detail = std::min(widthOf(&Suggestion::detail), 60 * view->fontMetrics().averageCharWidth());
    QHeaderView *header = view->header();
    header->setMinimumSectionSize(0);
    header->resizeSection(0, widthOf(&Suggestion::value));
    header->setSectionResizeMode(1, QHeaderView::Stretch);
    header->resizeSection(2, widthOf(&Suggestion::price));
    view->setMinimumWidth(header->sectionSize(0) + detail + header->sectionSize(2) + look::spaceLarge);
}

QString SuggestionList::pathFromIndex(const QModelIndex &index) const
{
    return index.data(valueRole).toString();
}

bool SuggestionList::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_line && event->type() == QEvent::KeyPress && !popup()->isVisible() &&
        static_cast<QKeyEvent *>(event)->key() == Qt::Key_Down) {
        showAll();
        return true;
    }
    return QCompleter::eventFilter(watched, event);
}

void SuggestionList::showAll()
{
    if (m_line->isReadOnly())
        return;
    m_line->setFocus();
    setCompletionPrefix({});
    complete();
    const QModelIndex current = completionModel()->index(m_model->rowOf(m_line->text()), 0);
    popup()->setCurrentIndex(current);
    popup()->scrollTo(current, QAbstractItemView::PositionAtCenter);
}

} // namespace csis::forms

#include "moc_suggestionlist.cpp"
