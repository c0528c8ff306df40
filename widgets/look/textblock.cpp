// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/textblock.h"

#include <QAbstractTextDocumentLayout>
#include <QFrame>
#include <QSizeF>
#include <QTextOption>
#include <QtMath>

namespace csis::look {

TextBlock::TextBlock(const QString &html, QWidget *parent) : QTextBrowser(parent)
{
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setOpenLinks(false);
    viewport()->setAutoFillBackground(false);
    document()->setDocumentMargin(0);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
            [this](const QSizeF &size) { setFixedHeight(qCeil(size.height())); });
    setHtml(html);
    setAccessibleName(toPlainText().simplified().left(80));
}

} // namespace csis::look

#include "moc_textblock.cpp"
