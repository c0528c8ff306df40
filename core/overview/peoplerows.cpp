// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/peoplerows.h"

#include "core/lifecycle/instanceupdates.h"
#include "core/lifecycle/moves.h"
#include "core/model/lastday.h"
#include "core/overview/overviewtext.h"
#include "core/pending/accesstext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

void addUp(PersonRow &person)
{
    QMap<QString, operations::PeopleReport::Person> homes;
    bool isDeployed = false;
    bool areAllRecorded = true;
    person.isHomeComplete = true;
    for (const PersonRow::Account &account : std::as_const(person.accounts)) {
        person.instances.append(account.instance);
        person.hasSudo |= account.hasSudo;
        person.loggedIn |= account.loggedIn;
        if (!account.isDeployed)
            continue;
        isDeployed = true;
        if (person.lastDay.isValid() && (!account.lastDay.isValid() || account.lastDay > person.lastDay))
            person.unenforced.append(account.instance);
        areAllRecorded &= account.recordedSince.isValid();
        person.noLoginSince = std::max(person.noLoginSince, account.recordedSince);
        const operations::PeopleReport::Person use = account.use.value_or(operations::PeopleReport::Person());
        person.lastLogin = std::max(person.lastLogin, use.lastLogin);
        auto &home = homes[use.sharedHome.isEmpty() ? account.instance : u' ' + use.sharedHome];
        if (use.homeBytes && use.measured >= home.measured)
            home = use;
    }
    if (!isDeployed || !areAllRecorded || person.lastLogin.isValid())
        person.noLoginSince = {};
    for (const operations::PeopleReport::Person &home : std::as_const(homes)) {
        person.isHomeComplete &= home.homeBytes.has_value();
        if (home.homeBytes)
            person.homeBytes = person.homeBytes.value_or(0) + *home.homeBytes;
    }
}

/// Joins the declared accounts, those in meta-state, and what the instances have reported.
class PeopleBuilder
{
public:
    PeopleBuilder(const Facts &facts, const QList<DeployedRow> &rows)
        : m_facts(facts), m_project(facts.project()), m_rows(rows),
          m_meta(lifecycle::withDeclaredMoves(m_project, facts.meta)),
          m_updates(facts.configuration ? *facts.configuration : m_project, m_meta)
    {
    }

    QList<PersonRow> people()
    {
        addNames();
        QMap<QString, const DeployedRow *> instances;
        for (const model::Instance &instance : m_project.instances)
            instances.insert(instance.name, nullptr);
        for (const DeployedRow &row : m_rows) {
            if (row.isInstance())
                instances.insert(row.item.name, &row);
        }
        for (const auto &[name, row] : instances.asKeyValueRange())
            addInstance(name, row);
        addChanges();
        for (PersonRow &person : m_people) {
            addUp(person);
            const bool isOver = model::LastDay::isOver(person.lastDay, m_facts.now);
            person.hasEnded = isOver && person.unenforced.isEmpty();
            person.lacksKey = person.isUser && person.keys == 0 && !isOver &&
                              std::ranges::any_of(person.accounts, &PersonRow::Account::isDeclared);
        }
        return m_people.values();
    }

private:
    void addNames()
    {
        for (const model::User &user : m_project.users) {
            QStringList names{user.firstName, user.lastName};
            // A project in one file implies these two.
            names.removeIf([&](const QString &one) {
                return one == user.name || one == u'-' || one.contains("ENC["_L1);
            });
            m_people.insert(user.name, {.name = user.name,
                                        .fullName = names.join(u' '),
                                        .isUser = true,
                                        .keys = int(user.publicKeys.size()),
                                        .lastDay = user.until});
        }
        for (const DeployedRow &row : m_rows) {
            if (!row.isPerson())
                continue;
            PersonRow &person = m_people[row.item.name];
            person.name = row.item.name;
            person.pending = OverviewText::pending(row);
            if (!row.formerName.isEmpty())
                m_newNames.insert(row.formerName, person.name);
        }
    }

    /// Null for an account that belongs to none of the people.
    PersonRow::Account *accountOf(const QString &name, const QString &instance)
    {
        const auto person = m_people.find(m_newNames.value(name, name));
        if (person == m_people.end())
            return nullptr;
        if (person->accounts.isEmpty() || person->accounts.last().instance != instance)
            person->accounts.append({instance});
        return &person->accounts.last();
    }

    /// `row` is null unless the instance is deployed.
    void addInstance(const QString &name, const DeployedRow *row)
    {
        const auto known = row ? m_updates.known(name, meta::instanceId(m_meta, name)) : std::nullopt;
        const meta::InstanceContents contents = known.value_or(meta::InstanceContents());
        addDeclared(name, row != nullptr, contents);
        if (!row)
            return;
        const auto status =
            std::ranges::find(m_facts.status.instances, row->id, &operations::InstanceStatus::id);
        const operations::PeopleReport report = status == m_facts.status.instances.end()
                                                    ? operations::PeopleReport()
                                                    : status->people.value_or(operations::PeopleReport());
        for (const auto &[user, record] : contents.accounts.asKeyValueRange()) {
            PersonRow::Account *account = accountOf(user, name);
            if (!account)
                continue;
            account->isDeployed = true;
            account->hasSudo |= record.sudo;
            account->lastDay = QDate::fromString(record.until, Qt::ISODate);
            account->loggedIn = row->loggedIn && row->loggedIn->contains(user);
            if (PersonRow &person = m_people[m_newNames.value(user, user)]; !person.isUser)
                person.keys = std::max(person.keys, int(record.keys.size()));
            if (const auto use = report.people.constFind(user); use != report.people.cend()) {
                account->use = *use;
                account->reported = report.time;
                account->recordedSince = report.since;
            }
        }
    }

    void addDeclared(const QString &name, bool isDeployed, const meta::InstanceContents &known)
    {
        const model::Instance *entry =
            m_facts.configuration ? m_facts.configuration->instance(name) : nullptr;
        const std::optional<aws::InstanceView> view = entry ? m_updates.viewOf(*entry) : std::nullopt;
        if (!view)
            return;
        const std::optional<aws::AccountList> list =
            isDeployed ? m_updates.declaredAccounts(*view, known)
                       : view->firstBoot.transform([](const aws::FirstBoot &boot) { return boot.accounts; });
        for (const aws::Login &login : list ? list->logins : QList<aws::Login>()) {
            if (PersonRow::Account *account = accountOf(login.name, name)) {
                account->isDeclared = true;
                account->hasSudo = login.sudo;
            }
        }
        // The AMI or an identity system may have given them an account.
        const model::Group *group = m_project.group(view->group);
        if (!isDeployed || !group)
            return;
        const bool isManaged = known.managesAccounts && list && !list->group.isEmpty();
        for (const model::User &user : m_project.users) {
            if (user.until.isValid() && (!isManaged || user.managed == false) &&
                !known.accounts.contains(user.name) &&
                (group->members.contains(user.name) || group->admins.contains(user.name)))
                m_people[user.name].unenforced.append(name);
        }
    }

    void addChanges()
    {
        QHash<QString, QList<events::PendingItem>> itemsByUser;
        for (const pending::Pending &item : m_facts.pending) {
            for (const AccessChange &change : item.access)
                itemsByUser[change.user].append({.root = {},
                                                 .kind = item.kind,
                                                 .name = item.name,
                                                 .updates = item.updates,
                                                 .access = {change},
                                                 .power = item.power});
        }
        for (PersonRow &person : m_people) {
            person.changes = pending::AccessText::sentences(itemsByUser.value(person.name));
            person.changes.removeAll(QString());
        }
    }

    const Facts &m_facts;
    const config::Configuration &m_project;
    const QList<DeployedRow> &m_rows;
    const meta::MetaState m_meta;
    lifecycle::InstanceUpdates m_updates;
    QMap<QString, PersonRow> m_people;
    QHash<QString, QString> m_newNames; ///< by the name under which an account is still deployed
};

} // namespace

QList<PersonRow> peopleRows(const Facts &facts, const QList<DeployedRow> &rows)
{
    return facts.hasProject ? PeopleBuilder(facts, rows).people() : QList<PersonRow>();
}

} // namespace csis::overview
