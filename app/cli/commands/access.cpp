// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/overviewoutput.h"
#include "app/cli/table.h"
#include "core/base/names.h"
#include "core/base/suggest.h"
#include "core/model/itemname.h"
#include "core/model/lastday.h"
#include "core/operations/accesstable.h"
#include "core/overview/peopletext.h"
#include "workers/files/system.h"
#include "workers/instances/statusquery.h"
#include "workers/project/itemcommands.h"

#include <QJsonArray>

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
                "access\naccess user ann\naccess storage grades\naccess --people",
                Deployed::Status};
    }

    void declare(OptionSet &options) override
    {
        options.text("item", m_item, "A user, an instance or a storage (default: all)").namesItem(m_kinds);
        options.flag("--people", m_listsPeople,
                     "Show a row for each person, and ask the running instances for last logins and homes");
    }

    QString validate(const GlobalOptions &) const override
    {
        return m_listsPeople && !m_item.isEmpty() ? tr("access --people takes no name.") : QString();
    }

    int execute(const GlobalOptions &global) override
    {
        if (m_listsPeople)
            return showPeople(global);
        const auto show = [&](const model::ItemRef &item) { return showAccess(global, item); };
        const runs::CommandAnswer answer =
            m_item.isEmpty()
                ? show({})
                : runs::withItem(treeOptions(global), model::parseItemName(m_item, m_kinds), m_kinds, show);
        return answer.exit == 0 ? 0 : tell(global, answer);
    }

private:
    int showPeople(const GlobalOptions &global)
    {
        using overview::PeopleText;
        const runs::DeployedProject &project = deployedWithWarnings(global);
        if (const auto failed = project.failure())
            return tell(global, *failed);
        const operations::DeploymentStatus status =
            runs::queryStatus(project, {}, {.isQuick = true, .asksInstances = true});
        const overview::Summary summary = summaryOf(project, status);
        const QDateTime &now = summary.facts.now;
        const int code = status.problems.isEmpty() ? 0 : 1;
        QList<QStringList> rows{{u"PERSON"_s, u"INSTANCES"_s, u"SUDO"_s, u"KEYS"_s, u"LAST LOGIN"_s,
                                 u"HOME"_s, u"LAST DAY"_s, u"PENDING"_s}};
        QJsonArray people;
        for (const overview::PersonRow &person : summary.people) {
            people.append(PeopleText::toJson(person));
            QStringList &cells = rows.emplace_back();
            for (int column = 0; column < PeopleText::columnCount; ++column)
                cells.append(PeopleText::cell(person, PeopleText::Column(column), now));
        }
        QStringList silent;
        for (const operations::InstanceStatus &one : status.instances) {
            if (!one.id.isEmpty() && !one.people)
                silent.append(one.name);
        }
        if (global.json) {
            printJson({{u"people"_s, people},
                       {u"not_reported"_s, QJsonArray::fromStringList(silent)},
                       {u"problems"_s, QJsonArray::fromStringList(status.problems)},
                       {u"exit"_s, code}});
            return code;
        }
        QStringList lines =
            people.isEmpty() ? QStringList{tr("The project has no users.")} : tableLines(rows);
        if (const QString sources = PeopleText::sources(summary.people, now); !sources.isEmpty())
            lines << QString() << sources;
        for (const operations::InstanceStatus &one : status.instances) {
            if (!one.loginsProblem.isEmpty())
                lines.append(one.name + u": "_s + one.loginsProblem);
        }
        return tell(global, {code, lines, status.problems});
    }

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
            rows += rowsOf(instance, QDateTime::currentDateTimeUtc());
        printLine(rows.size() > 1         ? tableLines(rows).join(u'\n')
                  : wanted.kind.isEmpty() ? tr("The project has no instance with a login or a storage.")
                                          : tr("No instance has %1.").arg(wanted.name));
        complain(tr("This is what the YAML grants once it is applied. Everyone who can log in to an instance "
                    "can use its buckets and secrets."));
        return {};
    }

    static QList<QStringList> rowsOf(const AccessTable::Instance &instance, const QDateTime &now)
    {
        QList<QStringList> rows;
        const auto add = [&](const QString &access, const QStringList &entries) {
            if (!entries.isEmpty())
                rows.append({instance.name, access, entries.join(u", "_s)});
        };
        QStringList withSudo;
        QStringList without;
        QMap<QDate, QStringList> byLastDay;
        for (const AccessTable::Login &login : instance.logins) {
            if (login.until.isValid())
                byLastDay[login.until].append(login.user);
            if (!model::LastDay::isOver(login.until, now))
                (login.hasSudo ? withSudo : without)
                    .append(login.hasKey ? login.user : tr("%1 (no key)").arg(login.user));
        }
        add(tr("login with sudo"), withSudo);
        add(instance.hasDocker ? tr("login, and root through Docker") : tr("login"), without);
        for (const auto &[day, names] : byLastDay.asKeyValueRange())
            add((model::LastDay::isOver(day, now) ? tr("no login after %1 (UTC)") : tr("last day %1 (UTC)"))
                    .arg(day.toString(Qt::ISODate)),
                names);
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
    bool m_listsPeople = false;
};

const RegisterCommand<AccessCommand> registerAccess;

} // namespace
} // namespace csis::cli
