// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/importtable.h"

#include "widgets/look/paddeddelegate.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QTreeView>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

/// Keeps the space of the tick in a row that has none, so that the names line up.
class ImportNameDelegate : public look::PaddedDelegate
{
public:
    using PaddedDelegate::PaddedDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyleOptionViewItem shifted = option;
        if (!index.data(Qt::CheckStateRole).isValid()) {
            const QStyle *style = option.widget->style();
            style->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
            shifted.rect.adjust(style->pixelMetric(QStyle::PM_IndicatorWidth) +
                                    (2 * (style->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1)),
                                0, 0, 0);
        }
        PaddedDelegate::paint(painter, shifted, index);
    }
};

} // namespace

ImportTable::ImportTable()
    : m_model(new ImportModel(this)), m_view(new QTreeView), m_summary(new QLabel), m_details(new QLabel)
{
    m_view->setObjectName(u"import-rows"_s);
    m_view->setAccessibleName(tr("Rows of the list"));
    m_view->setAccessibleDescription(tr("Space changes the tick of the selected rows."));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new look::PaddedDelegate(m_view));
    m_view->setItemDelegateForColumn(ImportModel::LoginColumn, new ImportNameDelegate(m_view));
    m_view->setRootIsDecorated(false);
    m_view->setUniformRowHeights(true);
    m_view->setAllColumnsShowFocus(true);
    m_view->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_view->header()->setSectionsMovable(false);
    m_view->installEventFilter(this);
    const int character = fontMetrics().averageCharWidth();
    m_view->setColumnWidth(ImportModel::LoginColumn, 24 * character);
    m_view->setColumnWidth(ImportModel::RowColumn, 8 * character);
    m_view->setColumnWidth(ImportModel::ResultColumn, 22 * character);
    setFocusProxy(m_view);
    m_summary->setFont(look::Look::heading(font()));
    for (QLabel *label : {m_summary, m_details}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    // The table must not jump when another row is clicked.
    m_details->setMinimumHeight(2 * fontMetrics().lineSpacing());
    m_details->setAlignment(Qt::AlignTop);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, look::spaceSmall, 0, 0);
    layout->setSpacing(look::spaceTiny);
    layout->addWidget(m_summary);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_details);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &ImportTable::showCurrentRow);
    setImport({});
}

void ImportTable::setImport(const people::UserImport &import)
{
    m_model->setImport(import);
    QString summary = import.rows.isEmpty() ? tr("No rows have been read.") : import.summary();
    if (!import.absent.isEmpty())
        summary +=
            u' ' + (import.absent.size() == 1
                        ? tr("1 user of the project is not on the list.")
                        : tr("%1 users of the project are not on the list.").arg(import.absent.size()));
    m_summary->setText(summary);
    showCurrentRow();
}

void ImportTable::showCurrentRow()
{
    const QString details =
        m_view->currentIndex().siblingAtColumn(ImportModel::DetailsColumn).data().toString();
    const bool showsHint = !m_view->currentIndex().isValid() && m_model->rowCount() > 0;
    m_details->setText(showsHint
                           ? tr("Select a row to read its details in full. Space changes the tick of the "
                                "selected rows.")
                           : details);
    m_details->setForegroundRole(showsHint ? QPalette::PlaceholderText : QPalette::WindowText);
}

bool ImportTable::eventFilter(QObject *watched, QEvent *event)
{
    const auto *key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event) : nullptr;
    if (!key || key->key() != Qt::Key_Space || key->modifiers().testFlag(Qt::ControlModifier))
        return QWidget::eventFilter(watched, event);
    m_model->toggle(m_view->currentIndex(), m_view->selectionModel()->selectedRows());
    return true;
}

} // namespace csis::shell

#include "moc_importtable.cpp"
