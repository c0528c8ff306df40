// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/table.h"
#include "workers/project/addusers.h"
#include "workers/project/keysources.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QStringList importTable(const people::UserImport &import)
{
    QList<QStringList> rows{{u"ROW"_s, u"LOGIN"_s, u"RESULT"_s, u"DETAILS"_s}};
    for (const people::RowResult &row : import.rows)
        rows.append(
            {QString::number(row.row), row.name, people::RowResult::label(row.status), row.details()});
    return tableLines(rows) << import.summary();
}

QJsonObject importJson(const people::UserImport &import)
{
    QJsonArray rows;
    for (const people::RowResult &row : import.rows)
        rows.append(QJsonObject{{u"row"_s, row.row},
                                {u"name"_s, row.name},
                                {u"result"_s, people::RowResult::word(row.status)},
                                {u"reason"_s, row.remarks.join(u' ')},
                                {u"keys"_s, QJsonArray::fromStringList(row.keys)}});
    return {{u"rows"_s, rows},
            {u"absent"_s, QJsonArray::fromStringList(import.namesWith(people::RowResult::Status::Absent))}};
}

class AddCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"add",
                "Add users with their SSH keys",
                CommandGroup::Resources,
                {{"user",
                  "Add one user or everyone in a list, or give a key to a user",
                  DryRun::supported(tr("Shows the fingerprints, and edits nothing.")),
                  {Globals::Project | Globals::Json},
                  Deployed::Records}},
                "add user NAME --github ACCOUNT\nadd user NAME --ssh-key id_ed25519.pub --admin\nadd user "
                "--from class.csv --skip-bad-rows"};
    }

    void declare(OptionSet &options) override
    {
        options.text("name", m_user.name, "The login name (default: the name on GitHub or GitLab)");
        options.list("--key", m_keys, "An SSH public key");
        options.list("--ssh-key", m_keyFiles, "A file with SSH public keys").takesFile();
        options.text("--github", m_github, "Take the keys that this GitHub user has published");
        options.text("--gitlab", m_gitlab, "Take the keys that this GitLab user has published");
        options.flag("--admin", m_user.isAdmin, "Give the user sudo");
        Option &list = options
                           .text("--from", m_listFile,
                                 "A CSV file or a list with one person in each row; - reads standard input")
                           .takesFile();
        for (const char *single : {"name", "--key", "--ssh-key", "--github", "--gitlab", "--admin"})
            list.excludes(single);
        options
            .list("--column", m_columns,
                  "ROLE=COLUMN takes the login, key, github, gitlab, admin, first-name or last-name from the "
                  "column with this title or number, or from none")
            .needs("--from");
        options
            .flag("--skip-bad-rows", m_skipsBadRows,
                  "Add the good rows of a list that has bad ones, and then exit with code 4")
            .needs("--from");
        options.text("--until", m_until,
                     "The last day on which the user, or everyone on the list, can log in (YYYY-MM-DD)");
        options.list("--restore-access", m_restored,
                     "Add this person although a user of that name was removed; they get that user's files");
        options
            .text("--group", m_group,
                  "The group, in a project in separate files (default: the first that has an image)")
            .takesName({u"groups"_s});
    }

    QString validate(const GlobalOptions &) const override
    {
        if (const auto choices = people::ListColumns::parseChoices(m_columns); !choices)
            return u"--column: "_s + choices.error().message;
        if (const Result<QDate> day = lastDay(); !day)
            return u"--until: "_s + day.error().message;
        if (!m_until.isNull() && m_until.trimmed().isEmpty())
            return tr("--until needs a date.");
        return (m_user.name + m_github + m_gitlab + m_listFile).isEmpty()
                   ? tr("add user: Give a login name, or a list with --from FILE.")
                   : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        Result<people::UserList> list = m_listFile.isEmpty() ? readUser() : readList();
        if (!list)
            return tell(global, runs::refusal(list.error()));
        list->restored = m_restored;
        list->setLastDay(*lastDay());
        auto [answer, import, isAccepted] = runs::addUsers(deployedWithWarnings(global).options,
                                                           {*list, m_group, global.dryRun, m_skipsBadRows});
        if (isAccepted)
            answer.out = (m_listFile.isEmpty() ? import.notes : importTable(import)) + answer.out;
        answer.out = list->notes + answer.out;
        return tell(global, answer, m_listFile.isEmpty() ? QJsonObject() : importJson(import));
    }

private:
    Result<QDate> lastDay() const { return people::readLastDay(m_until, QDateTime::currentDateTimeUtc()); }

    Result<people::UserList> readList() const
    {
        return runs::readListFile(m_listFile).transform([&](const QString &text) {
            return people::readUserListAs(text, *people::ListColumns::parseChoices(m_columns));
        });
    }

    Result<people::UserList> readUser()
    {
        using enum rules::KeyAccount::Site;
        Result<void> read;
        for (const QString &key : std::as_const(m_keys))
            read = read.and_then([&] { return m_user.addKeys(key); });
        for (const QString &file : std::as_const(m_keyFiles))
            read = read.and_then([&] { return addKeyFile(file); });
        if (read && !m_github.isNull())
            read = m_user.addAccount(GitHub, m_github);
        if (read && !m_gitlab.isNull())
            read = m_user.addAccount(GitLab, m_gitlab);
        if (m_user.name.isEmpty())
            m_user.name = m_user.accounts.value(0).name;
        return read.transform([this] { return people::UserList{{m_user}}; });
    }

    Result<void> addKeyFile(const QString &file)
    {
        return runs::readKeyFile(file).transform([this](const QStringList &keys) { m_user.keys += keys; });
    }

    people::NewUser m_user;
    QStringList m_keys;
    QStringList m_keyFiles;
    QString m_github;
    QString m_gitlab;
    QString m_listFile;
    QStringList m_columns;
    QStringList m_restored;
    QString m_group;
    QString m_until;
    bool m_skipsBadRows = false;
};

const RegisterCommand<AddCommand> registerAdd;

} // namespace
} // namespace csis::cli
