// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/screenwords.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QRegularExpression>
#include <QTextDocumentFragment>

// Reads what Studio shows.
namespace csis::test {

inline QStringList textsOfModel(const QAbstractItemModel &model, const QModelIndex &parent = {})
{
    QStringList texts;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column)
            texts.append(model.index(row, column, parent).data().toString());
        if (const QModelIndex first = model.index(row, 0, parent); model.hasChildren(first))
            texts += textsOfModel(model, first);
    }
    return texts;
}

inline bool isInPreview(const QWidget *widget)
{
    return widget && (QByteArrayView(widget->metaObject()->className()).startsWith("csis::preview::") ||
                      isInPreview(widget->parentWidget()));
}

/// The visible text of a window and its dialogs, except for the editor, HCL and logs.
inline QStringList screenTexts(const QWidget &window)
{
    QStringList texts;
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        const bool isCode =
            (widget->inherits("QPlainTextEdit") && widget->window() == &window) || isInPreview(widget);
        if (!widget->isVisible() || isCode || widget->inherits("QHeaderView"))
            continue;
        if (const auto *view = qobject_cast<const QAbstractItemView *>(widget); view && view->model())
            texts += textsOfModel(*view->model());
        for (const char *property : {"text", "plainText", "currentText", "placeholderText"}) {
            const QString text = widget->property(property).toString();
            texts += (Qt::mightBeRichText(text) ? QTextDocumentFragment::fromHtml(text).toPlainText() : text)
                         .split(u'\n');
        }
    }
    texts.removeAll(QString());
    return texts;
}

/// The sentences and phrases that occur more than once. Numbers do not count as a difference, so those about
/// s01 and s02 or about room1 and room2 are the same.
inline QStringList repeatedSentences(const QStringList &texts)
{
    constexpr qsizetype fewestWords = 5;
    static const QRegularExpression end(QStringLiteral(R"([.;](?: |$)| · )"));
    static const QRegularExpression number(QStringLiteral(R"(\d+)"));
    static const QRegularExpression word(QStringLiteral(R"((?<!\w)\w)"));
    QSet<QString> seen;
    QStringList repeated;
    for (const QString &text : texts) {
        for (const QString &sentence : text.split(end)) {
            const QString shape = sentence.simplified().remove(number);
            if (shape.count(word) >= fewestWords && seen.contains(shape))
                repeated.append(sentence);
            seen.insert(shape);
        }
    }
    return repeated;
}

} // namespace csis::test
