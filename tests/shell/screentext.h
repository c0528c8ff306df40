// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QLibraryInfo>
#include <QRegularExpression>
#include <QTextDocumentFragment>

// Reads what Studio shows, under a pseudo-translation that puts dots on the vowels.
namespace csis::test {

inline constexpr QStringView plainVowels = u"aeiouAEIOU";
inline constexpr QStringView pseudoVowels = u"äëïöüÄËÏÖÜ";

inline QString withoutPseudo(QString text)
{
    for (qsizetype i = 0; i < plainVowels.size(); ++i)
        text.replace(pseudoVowels[i], plainVowels[i]);
    return text;
}

inline QString withPseudo(QString text)
{
    static const QRegularExpression vowel(
        QStringLiteral(R"((?:\{\w+\}|<[^>]*>|&\w+;)(*SKIP)(*FAIL)|[aeiouAEIOU])"));
    for (const QRegularExpressionMatch &match : vowel.globalMatch(QString(text)))
        text[match.capturedStart()] = pseudoVowels[plainVowels.indexOf(match.captured())];
    return text;
}

/// Compiles a catalog of every string that the German one has. Returns its path, or nothing if that failed.
inline QString makePseudoCatalog(const QString &folder)
{
    using namespace Qt::StringLiterals;
    const QString catalog =
        QString::fromUtf8(fileBytes(sourceDir() + u"/translations/cs-image-studio_de.ts"_s));
    const QRegularExpression message(u"(?s)<source>(.*?)</source>.*?(<translation.*?</translation>)"_s);
    QString pseudo;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : message.globalMatch(catalog)) {
        const QString text = withPseudo(match.captured(1));
        pseudo += catalog.sliced(done, match.capturedStart(2) - done);
        pseudo += u"<translation>%1</translation>"_s.arg(
            match.captured(2).contains(u"numerusform")
                ? u"<numerusform>%1</numerusform>"_s.arg(text).repeated(2)
                : text);
        done = match.capturedEnd();
    }
    const QString lrelease = QLibraryInfo::path(QLibraryInfo::BinariesPath) + u"/lrelease"_s;
    const bool isMade =
        writeBytes(folder + u"/pseudo.ts"_s, QString(pseudo + catalog.sliced(done)).toUtf8()) &&
        runCommand(lrelease, {u"pseudo.ts"_s}, folder).exit == 0;
    return isMade ? folder + u"/pseudo.qm"_s : QString();
}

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

/// Why a text does not belong on the screen of a project in one file. Empty if it does.
inline QString faultOfScreenText(QString text)
{
    using namespace Qt::StringLiterals;
    static const QList<std::pair<QString, QRegularExpression>> forbidden{
        {u"a command line"_s, QRegularExpression(u"cs-image-system|exit(ed with)? code"_s)},
        {u"an option"_s, QRegularExpression(uR"((?<![\w-])--[a-z])"_s)},
        {u"a resource address"_s, QRegularExpression(uR"(\bmodule\.\w|\baws_[a-z_]+\.\w)"_s)},
        {u"a backtick"_s, QRegularExpression(u"`"_s)},
        {u"an implied name"_s,
         QRegularExpression(
             uR"(\b(disks|machines|instance-image|builder|lifecycle|root module)\b|runtime '|csis_users)"_s)}};
    // What AWS or OpenTofu said, and who applied, as the backend stores it.
    static const QRegularExpression quoted(
        u"(?<=by )\\S+ on |refused by the simulation|is not simulated|Error acquiring the state lock|Unable to retrieve credentials"_s);
    static const QRegularExpression english(
        uR"((?<![\w'./-])(the|is|are|and|not|of|to|for|with|has|in|it|on|will|was)(?![\w/-]))"_s,
        QRegularExpression::UseUnicodePropertiesOption | QRegularExpression::CaseInsensitiveOption);
    for (const auto &[name, pattern] : forbidden) {
        if (withoutPseudo(text).contains(pattern))
            return name;
    }
    return text.remove(quoted).contains(english) ? u"untranslated text"_s : QString();
}

} // namespace csis::test
