// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QMap>
#include <QStringList>

#include <functional>

namespace csis::rules {

/// An account on a site that publishes its users' SSH keys.
struct KeyAccount
{
    enum class Site { GitHub, GitLab };

    Site site = Site::GitHub;
    QString name;

    /// `text` is a user name, with or without @, or the address of a profile. Error: "key.account".
    static Result<KeyAccount> on(Site site, const QString &text);
    /// The site that a text names by itself, as github:NAME or the address of a profile does.
    static std::optional<Site> siteOf(const QString &text);
    static QString siteName(Site site);

    /// Whether a text is what people write for "I have none". Strangers have accounts of such names.
    static bool isPlaceholder(const QString &text);

    friend auto operator<=>(const KeyAccount &, const KeyAccount &) = default;
};

/// What the sites have answered so far. A success has at least one key, as cleanPublicKey() returns it.
using PublishedKeys = QMap<KeyAccount, Result<QStringList>>;

using KeysFetched = std::function<void(const KeyAccount &account, const Result<QStringList> &keys)>;

/// The accounts that have not been asked for, or not with success, each once.
QList<KeyAccount> accountsWithoutKeys(const QList<KeyAccount> &accounts, const PublishedKeys &known);

} // namespace csis::rules
