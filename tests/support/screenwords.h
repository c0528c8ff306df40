// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/program.h"
#include "tests/support/testmain.h"

#include <QLibraryInfo>
#include <QRegularExpression>

// Checks the words of a text that Studio shows, under a pseudo-translation that puts dots on the vowels.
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

/// What a text has that is meant for a terminal. Empty if it has nothing of the kind.
inline QString terminalWordsIn(const QString &text)
{
    using namespace Qt::StringLiterals;
    static const QList<std::pair<QString, QRegularExpression>> forbidden{
        {u"a command line"_s,
         QRegularExpression(
             uR"(cs-image-system|exit(ed with)? code|\baws (ec2|sso|configure|login|service-quotas)\b)"_s)},
        {u"an option"_s, QRegularExpression(uR"((?<![\w-])--[a-z])"_s)},
        {u"a resource address"_s, QRegularExpression(uR"(\bmodule\.\w|\baws_[a-z_]+\.\w)"_s)},
        {u"an unfilled placeholder"_s, QRegularExpression(u"[\ufff9-\ufffb]"_s)},
        {u"a backtick"_s, QRegularExpression(u"`"_s)}};
    for (const auto &[name, pattern] : forbidden) {
        if (withoutPseudo(text).contains(pattern))
            return name;
    }
    return {};
}

/// Whether a text names something that the author of a csis.yaml has never written.
inline bool hasImpliedName(const QString &text)
{
    using namespace Qt::StringLiterals;
    static const QRegularExpression implied(
        uR"(\b(disks|machines|instance-image|shared-state|builder|root module|workspace|posix)\b|)"
        uR"((?<!“)\blifecycle\b|[Rr]untime '|'(aws|team)'|group team\b|csis_users)"_s);
    return withoutPseudo(text).contains(implied);
}

/// Why a text does not belong on the screen of a project in one file. Empty if it does.
inline QString faultOfScreenText(QString text)
{
    using namespace Qt::StringLiterals;
    // What AWS or OpenTofu said, and who applied, as the backend stores it.
    static const QRegularExpression quoted(
        u"(?<=by )\\S+ on |refused by the simulation|is not simulated|Error acquiring the state lock|Unable to retrieve credentials"_s);
    static const QRegularExpression english(
        uR"((?<![\w'./-])(the|is|are|and|not|of|to|for|with|has|in|it|on|will|was)(?![\w/-]))"_s,
        QRegularExpression::UseUnicodePropertiesOption | QRegularExpression::CaseInsensitiveOption);
    if (const QString words = terminalWordsIn(text); !words.isEmpty())
        return words;
    if (hasImpliedName(text))
        return u"an implied name"_s;
    return text.remove(quoted).contains(english) ? u"untranslated text"_s : QString();
}

} // namespace csis::test
