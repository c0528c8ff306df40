// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/prices.h"
#include "core/rules/keyaccounts.h"
#include "core/rules/verdict.h"
#include "core/schema/field.h"
#include "widgets/look/pricebutton.h"

#include <QCoreApplication>

namespace csis::people {
class UserAddition;
}

namespace csis::shell {

/// A row of a form: a field at a path of keys, such as "runtimes.name" for the first mapping of a list.
struct FormField
{
    QString path;
    schema::Field field;
    QString value = {};                              ///< proposed
    QString fallback = {};                           ///< what an empty row means
    QList<std::pair<QString, QString>> options = {}; ///< values and their texts, if only these may be chosen
    bool isAsked = true;                             ///< otherwise `fallback` is written without a row
};

/// Decides what is asked when an item is added, and makes all the edits that it takes to put it to use.
class AddForm
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::AddForm)

public:
    /// What the user has entered so far, by path.
    using Values = QMap<QString, QString>;

    AddForm(rules::VerdictPtr verdict, QString kind, Values values = {}, rules::PublishedKeys published = {});

    /// The user agrees that a new user gets the files of a removed one with the same login name.
    void allowFormerLogin(bool isAllowed) { m_allowsFormerLogin = isAllowed; }
    /// Whether that agreement is needed.
    bool reusesLogin() const;
    /// Whether the edits give keys to a user who exists.
    bool givesKeys() const;

    /// The rows can depend on the values for which shapesRows() is true.
    QList<FormField> rows() const;
    static bool shapesRows(const QString &path);
    Result<QList<FileEdit>> edits(const QString &file) const;
    /// What the user should know before adding it.
    QStringList notes() const;
    /// The accounts whose published keys a new user gets.
    QList<rules::KeyAccount> accounts() const;
    /// The problems that the edits cause, by the path of their row, which is empty if none fits. `after` is
    /// the project with the edits.
    QMultiMap<QString, Diagnostic> problems(const rules::Verdict &after) const;
    /// What the new item costs. Empty if that is nothing.
    look::Price price(const rules::Verdict &after, const cost::PriceBook &prices) const;

private:
    FormField row(const QString &key, const QString &value = {}) const;
    QList<FormField> allRows() const;
    const model::AwsRuntime *instanceRuntime() const;
    QList<FormField> userRows() const;
    QList<FormField> storageRows() const;
    QList<FormField> instanceRows() const;
    QList<FormField> requiredRows() const;
    QString fittingImage() const;
    Result<people::UserAddition> userAddition() const;
    Result<QList<FileEdit>> userEdits(const QString &file) const;
    QMultiMap<QString, Diagnostic> accountProblems() const;
    QString valueOf(const FormField &row) const;
    QString groupOfImage(const QString &image) const;

    rules::VerdictPtr m_verdict;
    const config::Configuration &m_project;
    QString m_kind;
    Values m_values;
    rules::PublishedKeys m_published;
    bool m_allowsFormerLogin = false;
};

} // namespace csis::shell
