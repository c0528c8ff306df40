// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/manualwindow.h"

#include "widgets/look/look.h"

#include <QAbstractTextDocumentLayout>
#include <QFrame>
#include <QHBoxLayout>
#include <QListWidget>
#include <QRegularExpression>
#include <QResource>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBlockFormat>
#include <QTextBrowser>
#include <QTextCursor>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE cannot be used inside a namespace.
static void initManualResource()
{
    Q_INIT_RESOURCE(manual);
}

namespace csis::shell {

ManualWindow::ManualWindow(QWidget *parent) : QDialog(parent)
{
    initManualResource();
    setWindowTitle(tr("Manual"));
    resize(960, 700);
    // Screenshots are not compiled in.
    static const QRegularExpression omitted(u"^(<!--|!\\[).*$"_s, QRegularExpression::MultilineOption);
    auto *text = new QTextBrowser;
    text->setAccessibleName(tr("Manual"));
    text->setFrameShape(QFrame::NoFrame);
    text->setOpenLinks(false);
    text->setMarkdown(
        QString::fromUtf8(QResource(u":/manual/studio.md"_s).uncompressedData()).remove(omitted));
    text->document()->setDocumentMargin(2 * look::space);
    auto *sections = new QListWidget;
    sections->setAccessibleName(tr("Sections"));
    sections->setFrameShape(QFrame::NoFrame);
    sections->setFixedWidth(220);
    sections->setSpacing(look::spaceTiny);
    QList<QTextBlock> headings;
    for (QTextBlock block = text->document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (format.headingLevel() != 2)
            continue;
        format.setTopMargin(2 * look::space);
        QTextCursor(block).setBlockFormat(format);
        headings.append(block);
        sections->addItem(block.text());
    }
    connect(sections, &QListWidget::currentRowChanged, text, [text, headings](int row) {
        text->verticalScrollBar()->setValue(
            int(text->document()->documentLayout()->blockBoundingRect(headings.value(row)).top()));
    });
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addWidget(sections);
    layout->addWidget(text, 1);
    text->setFocus();
}

} // namespace csis::shell

#include "moc_manualwindow.cpp"
