// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "workers/project/addusers.h"
#include "workers/project/keysources.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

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
                "--from class.csv"};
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
        return tell(global,
                    runs::addUsers(deployedWithWarnings(global).options, {*list, m_group, global.dryRun}));
    }

private:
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
};

const RegisterCommand<AddCommand> registerAdd;

} // namespace
} // namespace csis::cli
