// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/mergedialog.h"

#include "core/yaml/reader.h"
#include "widgets/look/look.h"
#include "widgets/operations/editsheet.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

QByteArray withLineFeeds(const QByteArray &bytes)
{
    return QString::fromUtf8(bytes).replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n').toUtf8();
}

} // namespace

MergeDialog::MergeDialog(const QString &file, const QByteArray &base, const QByteArray &mine,
                         const QByteArray &theirs, QWidget *parent, Other other)
    : QDialog(parent), m_file(file), m_base(withLineFeeds(base)), m_mine(withLineFeeds(mine)),
      m_theirs(withLineFeeds(theirs))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"compare-window"_s);
    setWindowTitle(tr("Merge %1").arg(file));
    resize(920, 640);
    m_heading->setWordWrap(true);
    m_heading->setTextFormat(Qt::PlainText);
    m_heading->setFont(look::Look::heading(font()));
    m_result->setAccessibleName(tr("The result, compared with your version"));
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(look::spaceSmall);
    layout->addWidget(m_heading);
    if (const auto conflicts = config::mergeTexts(m_base, m_mine, m_theirs).conflicts; !conflicts.isEmpty())
        layout->addWidget(
            makeConflicts(conflicts, other == Other::Disk ? tr("Theirs, on disk") : tr("Theirs")), 1);
    layout->addWidget(new QLabel(m_result->accessibleName()));
    layout->addWidget(m_result, 3);
    layout->addLayout(makeButtons());
    merge();
}

QWidget *MergeDialog::makeConflicts(const QList<config::TextConflict> &conflicts, const QString &theirTitle)
{
    const auto shown = [](const QByteArray &text) {
        return text.isEmpty() ? tr("(deleted)") : QString::fromUtf8(text).trimmed();
    };
    auto *list = new QTreeWidget;
    list->setAccessibleName(tr("Conflicts"));
    list->setHeaderLabels({tr("Conflict"), tr("Mine"), theirTitle, tr("Keep")});
    list->setRootIsDecorated(false);
    list->setSelectionMode(QAbstractItemView::NoSelection);
    list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list->header()->setSectionResizeMode(QHeaderView::Stretch);
    list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    for (const config::TextConflict &conflict : conflicts) {
        const QString place = conflict.path.isEmpty() ? m_file : conflict.path.join(u" › "_s);
        auto *row = new QTreeWidgetItem(list, {place, shown(conflict.mine), shown(conflict.theirs)});
        for (const int column : {0, 1, 2})
            row->setToolTip(column, Qt::convertFromPlainText(row->text(column)));
        auto *choice = m_choices.emplaceBack(new QComboBox);
        choice->addItems(
            {tr("choose…"), tr("mine"), tr("theirs"), tr("both, mine first")}); // as in MergeChoice
        choice->setAccessibleName(tr("Version of %1").arg(place));
        list->setItemWidget(row, 3, choice);
        connect(choice, &QComboBox::activated, this, &MergeDialog::merge);
    }
    return list;
}

QLayout *MergeDialog::makeButtons()
{
    auto *buttons = new QHBoxLayout;
    const auto addDecision = [&](const QString &text, config::MergeChoice decision) {
        auto *button = new QPushButton(text);
        buttons->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, decision] {
            for (QComboBox *choice : std::as_const(m_choices))
                choice->setCurrentIndex(int(decision));
            merge();
        });
    };
    if (!m_choices.isEmpty()) {
        addDecision(tr("&Mine in every conflict"), config::MergeChoice::Mine);
        addDecision(tr("&Theirs in every conflict"), config::MergeChoice::Theirs);
    }
    auto *cancel = new QPushButton(tr("Cancel"));
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_use);
    m_use->setDefault(true);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_use, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT taken(m_merged);
    });
    return buttons;
}

void MergeDialog::merge()
{
    QList<config::MergeChoice> choices;
    for (const QComboBox *choice : std::as_const(m_choices))
        choices.append(config::MergeChoice(choice->currentIndex()));
    const QByteArray merged = config::mergeTexts(m_base, m_mine, m_theirs, choices).bytes;
    m_merged = QString::fromUtf8(merged);
    const ChangeRows rows = changeRows(m_file, QString::fromUtf8(m_mine), m_merged, int(merged.count('\n')));
    QList<preview::LineMark> marks;
    for (const int mark : rows.marks)
        marks.append(preview::LineMark(mark));
    const bool differs = rows.places > 0;
    m_result->setCode(m_file, differs ? rows.text : m_merged);
    m_result->setMarks(differs ? marks : QList<preview::LineMark>(), true);
    m_result->setLineNumbers(differs ? rows.numbers : QList<int>());

    const auto problemOf = [this](const QByteArray &bytes) {
        return yaml::read({m_file, bytes}).diagnostics.value(0).message;
    };
    const bool wasYaml = (m_file.endsWith(".yaml"_L1) || m_file.endsWith(".yml"_L1)) &&
                         problemOf(m_mine).isEmpty() && problemOf(m_theirs).isEmpty();
    const QString problem = wasYaml ? problemOf(merged) : QString();
    const auto open = int(choices.count(config::MergeChoice::Undecided));
    m_use->setEnabled(open == 0 && (problem.isEmpty() || !choices.contains(config::MergeChoice::Both)));
    m_heading->setText(
        open > 0 ? tr("Choose a version for %n conflict(s). All other changes of both sides are kept.",
                      nullptr, open)
        : !problem.isEmpty() ? tr("The result is not valid YAML: %1").arg(problem)
        : choices.isEmpty()  ? tr("The changes do not conflict. The result has those of both sides.")
                             : tr("Every conflict is decided. All other changes of both sides are kept."));
}

} // namespace csis::shell

#include "moc_mergedialog.cpp"
