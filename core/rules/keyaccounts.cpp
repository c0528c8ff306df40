// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/keyaccounts.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

struct KeyAccountText
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::KeyAccount)
};

QRegularExpressionMatch sitePrefixOf(const QString &text)
{
    static const QRegularExpression prefix(uR"(\A(?:https?://)?(?:www\.)?git(hub|lab)(?:\.com/|:\s*))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return prefix.match(text);
}

} // namespace

Result<KeyAccount> KeyAccount::on(Site site, const QString &text)
{
    // The name becomes part of a URL, so it has no slash and does not begin with a dot.
    static const QRegularExpression name(uR"(\A@?(\w[\w.-]{0,254}?)(?:\.keys|/)?\z)"_s);
    const QString whole = text.trimmed();
    if (isPlaceholder(whole))
        return failure(
            u"key.account"_s,
            KeyAccountText::tr("This is a placeholder, and not a user name on %1. If an account does "
                               "have this name, enter the address of its profile.")
                .arg(siteName(site)));
    const QRegularExpressionMatch match =
        name.match(siteOf(whole) == site ? whole.sliced(sitePrefixOf(whole).capturedLength()) : whole);
    if (!match.hasMatch())
        return failure(u"key.account"_s,
                       KeyAccountText::tr(
                           "This is not a user name on %1. Enter the name from the address of the profile.")
                           .arg(siteName(site)));
    return KeyAccount{site, match.captured(1)};
}

std::optional<KeyAccount::Site> KeyAccount::siteOf(const QString &text)
{
    const QRegularExpressionMatch match = sitePrefixOf(text);
    if (!match.hasMatch())
        return std::nullopt;
    return match.captured(1).toLower() == "hub"_L1 ? Site::GitHub : Site::GitLab;
}

bool KeyAccount::isPlaceholder(const QString &text)
{
    static const QRegularExpression placeholder(
        uR"(\A(?:git(?:hub|lab):\s*)?@?[(<\[]?(?:[-–—?./_]+|0|none|no|nope|yes|na|n[/.-]a|#n/a|nan|nil|null|true|false)"
        uR"(|tb[ad]|todo|pending|later|missing|empty|blank|nothing|idk|not yet|none yet|not applicable|no account|no key)"
        uR"(|ja|nein|keine?[nrs]?|k\.a|oui|non|aucune?|ningun[oa]|nessuno|nenhum|geen)[.!)>\]]?\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return placeholder.match(text).hasMatch();
}

QString KeyAccount::siteName(Site site)
{
    return site == Site::GitHub ? u"GitHub"_s : u"GitLab"_s;
}

QList<KeyAccount> accountsWithoutKeys(const QList<KeyAccount> &accounts, const PublishedKeys &known)
{
    QList<KeyAccount> missing;
    for (const KeyAccount &account : accounts) {
        if (!(known.contains(account) && known[account]) && !missing.contains(account))
            missing.append(account);
    }
    return missing;
}

} // namespace csis::rules
