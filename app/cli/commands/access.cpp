// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/table.h"
#include "core/base/suggest.h"
#include "core/model/itemname.h"
#include "core/operations/accesstable.h"
#include "workers/files/system.h"
#include "workers/project/itemcommands.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

using operations::AccessTable;

/// `access`.
class AccessCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"access",
                "Show who can log in where, and which storages each instance reaches",
                CommandGroup::Reference,
                DryRun::readOnly(),
                {Globals::Project | Globals::Json},
                "access\naccess user ann\naccess storage grades"};
    }

    void declare(OptionSet &options) override
    {
        options.text("item", m_item, "A user, an instance or a storage (default: all)").namesItem(m_kinds);
    }

    int execute(const GlobalOptions &global) override
    {
        const auto show = [&](const model::ItemRef &item) { return showAccess(global, item); };
        const runs::CommandAnswer answer =
            m_item.isEmpty()
                ? show({})
                : runs::withItem(treeOptions(global), model::parseItemName(m_item, m_kinds), m_kinds, show);
        return answer.exit == 0 ? 0 : tell(global, answer);
    }

private:
    static runs::CommandAnswer showAccess(const GlobalOptions &global, const model::ItemRef &wanted)
    {
        const Result<runs::LoadedTree> tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        if (const auto failed = runs::loadFailure(tree))
            return *failed;
        const config::Configuration &project = *tree->configuration;
        AccessTable table = AccessTable::of(project, tree->meta);
        if (const model::Item *item = wanted.kind.isEmpty() ? nullptr : project.item(wanted))
            table = table.about(item->ref());
        else if (!wanted.kind.isEmpty())
            return {2,
                    {},
                    {tr("'%1' is not declared").arg(wanted.name) +
                     didYouMeanText(didYouMean(wanted.name, project.names(wanted.kind)))}};
        if (global.json) {
            printJson(table.toJson());
            return {};
        }
        QList<QStringList> rows{{u"INSTANCE"_s, u"ACCESS"_s, u"WHO OR WHAT"_s}};
        for (const AccessTable::Instance &instance : std::as_const(table.instances))
            rows += rowsOf(instance);
        printLine(rows.size() > 1         ? tableLines(rows).join(u'\n')
                  : wanted.kind.isEmpty() ? tr("The project has no instance with a login or a storage.")
                                          : tr("No instance has %1.").arg(wanted.name));
        complain(tr("This is what the YAML grants once it is applied. Everyone who can log in to an instance "
                    "can use its buckets and secrets."));
        return {};
    }

    static QList<QStringList> rowsOf(const AccessTable::Instance &instance)
    {
        QList<QStringList> rows;
        const auto add = [&](const QString &access, const QStringList &entries) {
            if (!entries.isEmpty())
                rows.append({instance.name, access, entries.join(u", "_s)});
        };
        QStringList withSudo;
        QStringList without;
        for (const AccessTable::Login &login : instance.logins)
            (login.hasSudo ? withSudo : without)
                .append(login.hasKey ? login.user : tr("%1 (no key)").arg(login.user));
        add(tr("login with sudo"), withSudo);
        add(instance.hasDocker ? tr("login, and root through Docker") : tr("login"), without);
        if (!instance.managesAccounts)
            add(tr("unknown logins"), {tr("its AMI or Okta decides them")});
        for (const AccessTable::Place &place : instance.places) {
            const QString access = place.type == "s3"_L1
                                       ? (place.isWritable ? tr("bucket") : tr("bucket, read-only"))
                                       : (place.isWritable ? tr("mount") : tr("mount, read-only"));
            add(access, {place.storage.isEmpty() ? place.location
                                                 : tr("%1 at %2").arg(place.storage, place.location)});
        }
        add(tr("secrets"), instance.secrets);
        add(tr("IAM policies"), instance.policies);
        for (const QString &filter : instance.unfiltered)
            add(tr("without live updates"), {filter == "nfs"_L1 ? tr("any user can act as root on EFS")
                                                                : tr("any user can read its user data")});
        return rows;
    }

    const QStringList m_kinds{u"users"_s, u"instances"_s, u"storages"_s};
    QString m_item;
};

const RegisterCommand<AccessCommand> registerAccess;

} // namespace
} // namespace csis::cli
