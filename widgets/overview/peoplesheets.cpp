// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/peoplesheets.h"

#include "core/model/lastday.h"
#include "core/overview/overviewtext.h"
#include "core/overview/peopleedits.h"
#include "core/pending/changetext.h"
#include "core/people/userremoval.h"
#include "core/rules/keyreader.h"
#include "core/rules/publickeys.h"
#include "core/rules/trialedit.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/keylookup.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using overview::PeopleEdits;
using pending::ChangeText;

/// An edit of some users, and what a sheet shows of it.
class PeopleEditPreview
{
public:
    PeopleEditPreview(const rules::VerdictPtr &verdict, const QStringList &names, const QString &button,
                      const QString &undoText)
        : m_verdict(verdict), m_edits(verdict->loaded, verdict->tree.files, names),
          m_outcome{.edits = QList<FileEdit>(),
                    .undoText = undoText,
                    .apply = button,
                    .notes = {},
                    .text = [verdict](const QString &file) { return verdict->tree.files.value(file); }}
    {
    }

    PeopleEdits &edits() { return m_edits; }
    EditSheet::Outcome &outcome() { return m_outcome; }

    /// Adds the errors that the edits cause, and what they do to logins and sudo.
    EditSheet::Outcome with(const Result<QList<FileEdit>> &edits)
    {
        constexpr qsizetype mostProblems = 3;
        m_outcome.edits = edits;
        if (!edits || edits->isEmpty())
            return m_outcome;
        const rules::Verdict before = rules::validateEdited(m_verdict->tree);
        const rules::Verdict after = rules::validateEdited(m_verdict->tree, *edits);
        QList<Diagnostic> problems = config::newErrors(before.diagnostics, after.diagnostics);
        for (const Diagnostic &one : after.diagnostics) {
            if (one.id == "user.until-not-enforced"_L1 && one.severity == Severity::Warning &&
                !std::ranges::contains(before.diagnostics, one.message, &Diagnostic::message))
                problems.append(one);
        }
        for (const Diagnostic &problem : problems.mid(0, mostProblems))
            m_outcome.problems.insert({}, problem);
        if (before.loaded.configuration && after.loaded.configuration)
            m_outcome.notes += PeopleEdits::accessChanges(*before.loaded.configuration,
                                                          *after.loaded.configuration, m_verdict->meta);
        return m_outcome;
    }

private:
    rules::VerdictPtr m_verdict;
    PeopleEdits m_edits;
    EditSheet::Outcome m_outcome;
};

/// `prepare` reads the sheet's fields, and returns what another thread does with them.
template<class Prepare> void openWith(EditSheet *sheet, Workspace *workspace, Prepare prepare)
{
    sheet->setMake([workspace, prepare]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = workspace->validated();
        return verdict ? EditSheet::Job(prepare(verdict)) : EditSheet::Job();
    });
    sheet->open();
}

EditSheet::Outcome lastDayOutcome(const rules::VerdictPtr &verdict, const QStringList &names,
                                  const QString &text)
{
    PeopleEditPreview preview(verdict, names, PeopleSheets::tr("Set the last day"),
                              PeopleSheets::tr("set the last day of %1").arg(ChangeText::list(names)));
    preview.outcome().explanation =
        PeopleSheets::tr(
            "Sets the last day on which %1 can log in. After one apply, each instance ends the login "
            "and its sessions by itself. No file is deleted.")
            .arg(ChangeText::list(names));
    const Result<QDate> day = model::LastDay::parse(text);
    if (!day)
        return preview.with(std::unexpected(day.error()));
    if (!day->isValid())
        return preview.outcome();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    preview.outcome().notes.append(
        model::LastDay::isOver(*day, now)
            ? PeopleSheets::tr("That day is over, so the next apply ends the login at once.")
            : PeopleSheets::tr("The day ends at midnight UTC, which is %1 your time.")
                  .arg(overview::OverviewText::dateAndTime(model::LastDay::end(*day))));
    QStringList restored;
    for (const model::User &user : verdict->loaded.configuration->users) {
        if (names.contains(user.name) && model::LastDay::isOver(user.until, now))
            restored.append(user.name);
    }
    if (!restored.isEmpty() && !model::LastDay::isOver(*day, now))
        preview.outcome().notes.append(
            PeopleSheets::tr("This restores the ended login of %1.").arg(ChangeText::list(restored)));
    return preview.with(preview.edits().setLastDay(*day));
}

EditSheet::Outcome keyOutcome(const rules::VerdictPtr &verdict, const QString &name, const QString &text,
                              const rules::PublishedKeys &published)
{
    PeopleEditPreview preview(verdict, {name}, PeopleSheets::tr("Add the key"),
                              PeopleSheets::tr("add a key of %1").arg(name));
    if (text.isEmpty())
        return preview.outcome();
    Result<QStringList> keys = QStringList();
    if (const auto site = rules::KeyAccount::siteOf(text)) {
        const Result<rules::KeyAccount> account = rules::KeyAccount::on(*site, text);
        if (!account)
            return preview.with(std::unexpected(account.error()));
        KeyLookup::offer(preview.outcome(), {*account}, published);
        keys = published.value(*account, QStringList());
    } else {
        keys = rules::readPublicKeys(text);
    }
    if (!keys)
        return preview.with(std::unexpected(keys.error()));
    for (const QString &key : std::as_const(*keys))
        preview.outcome().fingerprints.append(rules::describePublicKey(key));
    const Result<QList<FileEdit>> edits = preview.edits().addKeys(*keys);
    if (edits && edits->isEmpty() && !keys->isEmpty())
        preview.outcome().notes.append(PeopleSheets::tr("%1 has that key already.").arg(name));
    return preview.with(edits);
}

} // namespace

void PeopleSheets::setLastDay(Workspace *workspace, const QStringList &names)
{
    if (!workspace->requireValidated([=] { setLastDay(workspace, names); }))
        return;
    const config::Configuration &project = *workspace->verdict()->loaded.configuration;
    QSet<QDate> days;
    for (const QString &name : names) {
        if (const model::User *user = project.user(name))
            days.insert(user->until);
    }
    // Selecting a whole class must not lock out its teacher.
    QStringList administrators = people::UserRemoval::administratorsAmong(project, names);
    if (administrators.size() == names.size())
        administrators.clear();
    EditSheet *sheet = makeEditSheet(workspace, tr("Set the last day"), {});
    QLineEdit *day =
        sheet->addLine(tr("Last day"), days.size() == 1 ? days.begin()->toString(Qt::ISODate) : QString());
    day->setPlaceholderText(tr("Year, month and day, as in 2027-06-30"));
    const QCheckBox *withAdministrators = sheet->addTick(
        tr("Also for the administrators: %1").arg(ChangeText::list(administrators)).replace(u'&', u"&&"_s),
        false);
    openWith(sheet, workspace, [=](const rules::VerdictPtr &verdict) {
        QStringList chosen = names;
        if (!withAdministrators->isChecked())
            chosen.removeIf([&](const QString &name) { return administrators.contains(name); });
        return [verdict, chosen, text = day->text(), ticks = administrators.isEmpty() ? 0 : 1] {
            EditSheet::Outcome made = lastDayOutcome(verdict, chosen, text);
            made.ticks = ticks;
            return made;
        };
    });
}

void PeopleSheets::clearLastDay(Workspace *workspace, const QStringList &names)
{
    if (!workspace->requireValidated([=] { clearLastDay(workspace, names); }))
        return;
    EditSheet *sheet = makeEditSheet(
        workspace, tr("Clear the last day"),
        tr("After the next apply, %1 can log in without an end. A login that has ended works again.")
            .arg(ChangeText::list(names)));
    openWith(sheet, workspace, [names](const rules::VerdictPtr &verdict) {
        return [verdict, names] {
            PeopleEditPreview preview(verdict, names, tr("Clear the last day"),
                                      tr("clear the last day of %1").arg(ChangeText::list(names)));
            return preview.with(preview.edits().setLastDay({}));
        };
    });
}

void PeopleSheets::setSudo(Workspace *workspace, const QStringList &names, bool hasSudo)
{
    if (!workspace->requireValidated([=] { setSudo(workspace, names, hasSudo); }))
        return;
    const QString title = hasSudo ? tr("Give sudo") : tr("Take sudo away");
    const QString people = ChangeText::list(names);
    EditSheet *sheet = makeEditSheet(
        workspace, title,
        (hasSudo ? tr("Gives sudo to %1 with the next apply. With sudo, a person can read and change "
                      "everyone's files on an instance.")
                 : tr("Takes sudo away from %1 with the next apply."))
            .arg(people));
    openWith(sheet, workspace, [=](const rules::VerdictPtr &verdict) {
        return [=] {
            PeopleEditPreview preview(
                verdict, names, title,
                (hasSudo ? tr("give sudo to %1") : tr("take sudo from %1")).arg(people));
            EditSheet::Outcome made =
                preview.with(hasSudo ? preview.edits().giveSudo() : preview.edits().takeSudo());
            if (made.edits && made.notes.isEmpty())
                made.notes.append(tr("This changes nobody's sudo on any instance."));
            return made;
        };
    });
}

void PeopleSheets::addKey(Workspace *workspace, const QString &name)
{
    if (!workspace->requireValidated([=] { addKey(workspace, name); }))
        return;
    EditSheet *sheet =
        makeEditSheet(workspace, tr("Add a key of %1").arg(name),
                      tr("After the next apply, whoever has the private key can log in as %1.").arg(name));
    QPlainTextEdit *key =
        sheet->addText(tr("SSH public key"), tr("Paste the key, or type github:NAME or gitlab:NAME"));
    QObject::connect(sheet->addButton(tr("Open a key file…")), &QPushButton::clicked, sheet, [=] {
        workspace->chooseKey(sheet, [key](const QString &text) { key->setPlainText(text); });
    });
    const auto *lookup = new KeyLookup(sheet, workspace);
    openWith(sheet, workspace, [=](const rules::VerdictPtr &verdict) {
        return std::bind_front(keyOutcome, verdict, name, key->toPlainText().trimmed(), lookup->published());
    });
}

} // namespace csis::shell
