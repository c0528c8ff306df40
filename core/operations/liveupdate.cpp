// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/liveupdate.h"

#include "core/aws/reconciler.h"
#include "core/operations/verification.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::operations {

LiveUpdate::LiveUpdate(Action action, const config::Configuration &configuration, const meta::MetaState &meta,
                       const aws::InstanceView &view, const meta::InstanceContents &known,
                       const QString &launchScript)
    : m_action(action), m_opened(configuration.opened), m_known(known)
{
    lifecycle::InstanceUpdates updates(configuration, meta);
    m_declared = updates.declared(view, known);
    const QString root = meta::InstanceContents::rootVolume;
    m_expected.insert(root, {root, updates.declaredSize(view, root)});
    // OpenTofu normalizes the text of the launch script and of the published declaration.
    const auto normalized = [](const QString &text) { return text.normalized(QString::NormalizationForm_C); };
    for (const aws::MountView &mount : view.mounts) {
        const int size = updates.declaredSize(view, mount.storage);
        const int applied = meta.storageState.value(mount.storage).facts.value(u"size"_s).toInt();
        m_expected.insert(mount.storage,
                          {mount.type == "s3"_L1 ? QString() : normalized(aws::oneLine(mount.mountPoint)),
                           size, applied == 0 || applied == size});
    }
    const std::optional<aws::AccountList> accounts = updates.declaredAccounts(view, known);
    m_accountsDigest = accounts ? accounts->digest() : QString();
    const aws::RecordedMounts mounts = aws::recordedMounts(configuration, meta, view);
    m_request = {{u"action"_s, action == Action::Update   ? u"update"_s
                               : action == Action::Secure ? u"secure"_s
                                                          : u"report"_s},
                 {u"mounts"_s, normalized(mounts.text)},
                 {u"awaits_launch"_s, known.hasReconciler && known.report.time.isEmpty()}};
    if (action == Action::Report)
        return;
    m_withoutId = mounts.withoutId;
    QString declaration = accounts ? aws::textOf(accounts->entries()) : QString();
    if (m_withoutId.isEmpty())
        declaration += aws::textOf(aws::settingEntries(view));
    m_request.insert("declaration"_L1, normalized(declaration + mounts.text));
    if (accounts && updates.inheritsAccounts(view) && !aws::createsAccounts(launchScript)) {
        QJsonObject uids;
        for (const aws::Login &login : accounts->logins)
            uids.insert(login.name, login.uid);
        m_request.insert("inherits"_L1, QJsonArray{accounts->group, uids});
    }
    m_request.insert("fetches"_L1, m_declared.fetchesAccounts);
    m_request.insert("grows_root"_L1, m_expected[root].size > 0);
    m_request.insert("launched"_L1, aws::textOf(aws::AccountList::fromLaunchScript(launchScript).entries()));
}

QString LiveUpdate::script(const QDateTime &now, const QDateTime &deadline, qint64 attempt) const
{
    constexpr qsizetype largestCommand = 90000; // SSM takes about 97 KB
    QJsonObject request = m_request;
    request.insert("time"_L1, double(now.toMSecsSinceEpoch()) / 1000);
    request.insert("attempt"_L1, attempt);
    if (QString command = aws::reconcilerCommand(request, deadline); command.size() <= largestCommand)
        return command;
    // The copy in the request is only for an instance that cannot fetch it.
    request.insert("declaration"_L1, QString());
    return aws::reconcilerCommand(request, deadline);
}

QJsonObject reportIn(const QString &output)
{
    QJsonObject json;
    for (const QString &line : output.split(u'\n')) {
        if (line.startsWith(reportPrefix))
            json = QJsonDocument::fromJson(line.sliced(reportPrefix.size()).toUtf8()).object();
    }
    return json;
}

LiveUpdate::Outcome LiveUpdate::outcome(const QString &output, const QDateTime &now) const
{
    if (isSimulated(output))
        return simulated(now);
    const QJsonObject json = reportIn(output);
    Outcome outcome{m_known, json.contains("time"_L1), {}, {}};
    if (json.contains("starting"_L1))
        outcome.awaited.append(tr("its launch script has not started"));
    if (!outcome.hasReport)
        return outcome;
    meta::InstanceReport &report = outcome.contents.report = {};
    report.time = printable(json.value("time"_L1).toString());
    report.userdata = aws::oneLine(json.value("userdata"_L1).toString());
    outcome.contents.hasReconciler = json.value("installed"_L1).toBool();
    if (json.value("logins"_L1).isArray()) {
        outcome.logins.emplace();
        for (const QJsonValue name : json.value("logins"_L1).toArray())
            outcome.logins->append(printable(name.toString()));
    }
    outcome.people = PeopleReport::fromInstance(json.value("people"_L1));
    if (outcome.people) // an encrypted name must not reach the output
        outcome.people->people.removeIf(
            [this](const auto &one) { return printable(one.key()) != one.key(); });
    readProblems(json, outcome);
    readAccounts(json, outcome);
    readUpkeep(json.value("upkeep"_L1).toObject(), outcome);
    outcome.contents.fileSystems.clear();
    for (const auto &[name, expected] : m_expected.asKeyValueRange())
        readFileSystem(name, json.value("mounts"_L1)[expected.path], outcome);
    report.confirmed = report.problems.isEmpty() && report.userdata != "waiting"_L1;
    if (report.problems.isEmpty() && report.userdata == "waiting"_L1)
        outcome.awaited.append(tr("its first boot has not finished"));
    else if (report.isUserdataRunning() && !m_known.report.isUserdataRunning())
        outcome.awaited.append(tr("its userdata is running"));
    return outcome;
}

LiveUpdate::Outcome LiveUpdate::simulated(const QDateTime &now) const
{
    Outcome outcome{
        m_action == Action::Update || m_known.report.time.isEmpty() ? m_declared : m_known, true, {}, {}};
    if (m_action == Action::Report) {
        outcome.contents.accounts = m_known.accounts;
        outcome.contents.managesAccounts = m_known.managesAccounts;
    }
    outcome.contents.hasReconciler = m_known.hasReconciler || m_action == Action::Update;
    outcome.contents.report = {
        .time = now.toUTC().toString(Qt::ISODate), .confirmed = true, .simulated = true};
    for (const auto &[name, expected] : m_expected.asKeyValueRange()) {
        outcome.mountPoints.append(expected.path);
        if (!expected.isResized)
            outcome.contents.fileSystems[name].size = m_known.fileSystems.value(name).size;
    }
    return outcome;
}

void LiveUpdate::readProblems(const QJsonObject &report, Outcome &outcome) const
{
    meta::InstanceContents &contents = outcome.contents;
    if (contents.hasReconciler)
        contents.fetchesAccounts = m_declared.fetchesAccounts;
    for (const QJsonValue problem : report["problems"_L1].toArray()) {
        const QString kind = problem["kind"_L1].toString();
        const QString message = problem["message"_L1].toString();
        if (kind == "fetch"_L1) {
            contents.fetchesAccounts = false;
            contents.report.notices.append(
                printable(tr("it cannot fetch its declaration at boot; its role needs ssm:GetParameter (%1)")
                              .arg(message)));
            continue;
        }
        const QString subject = kind + u' ' + problem["name"_L1].toString();
        contents.report.problems.append(printable(subject.trimmed() + u": "_s + message));
        outcome.isInstalling |= problem["working"_L1].toBool();
        if (problem["waiting"_L1].toBool())
            outcome.awaited.append(contents.report.problems.last());
    }
    for (const QJsonValue notice : report["notices"_L1].toArray())
        contents.report.notices.append(printable(notice.toString()));
    for (const QString &storage : m_withoutId)
        contents.report.problems.append(
            tr("meta-state has no ID for storage %1; apply it first").arg(storage));
}

void LiveUpdate::readAccounts(const QJsonObject &report, Outcome &outcome) const
{
    if (m_accountsDigest.isEmpty())
        return;
    QMap<QString, meta::AccountRecord> &accounts = outcome.contents.accounts;
    if (report["accounts"_L1].toString() != m_accountsDigest) {
        // A difference that meta-state knows of is pending, not a problem.
        if (m_action == Action::Update ||
            (outcome.contents.hasReconciler && accounts == m_declared.accounts)) {
            outcome.awaited.append(tr("it has other accounts than the declared ones, from a newer "
                                      "declaration or because it cannot fetch this one"));
            outcome.contents.report.problems.append(outcome.awaited.last());
        }
        return;
    }
    QStringList failed = report["failed_users"_L1].toVariant().toStringList();
    if (!report["sshd"_L1].toBool())
        failed += m_declared.accounts.keys();
    accounts = m_declared.accounts;
    // Until an update has inherited all accounts, the former members may still have theirs.
    outcome.contents.managesAccounts |=
        m_action == Action::Update &&
        std::ranges::none_of(report["problems"_L1].toArray(),
                             [](const QJsonValue &one) { return one["kind"_L1] == "accounts"_L1; });
    for (const QString &name : std::as_const(failed))
        accounts.insert(aws::oneLine(name), lifecycle::InstanceUpdates::unconfirmed(
                                                m_known.accounts.value(name), accounts.value(name)));
}

void LiveUpdate::readUpkeep(QJsonObject upkeep, Outcome &outcome) const
{
    meta::InstanceContents &contents = outcome.contents;
    contents.upkeep = upkeep.take("entries"_L1).toVariant().toStringList();
    for (QString &entry : contents.upkeep)
        entry = printable(entry);
    for (QJsonValueRef part : upkeep) {
        if (part.isString()) {
            part = printable(part.toString());
            continue;
        }
        QJsonObject values = part.toObject();
        for (QJsonValueRef value : values) {
            if (value.isString())
                value = printable(value.toString());
        }
        part = values;
    }
    contents.report.upkeep = meta::InstanceReport::fromJson(upkeep).upkeep;
    // Until an update has delivered them, they are pending.
    for (const QString &entry : m_declared.upkeep) {
        const bool isExpected = m_action == Action::Update || m_known.upkeep.contains(entry);
        if (isExpected && !contents.upkeep.contains(entry) && contents.report.problems.isEmpty())
            contents.report.problems.append(tr("the entry `%1` is not in effect").arg(entry));
    }
}

void LiveUpdate::readFileSystem(const QString &name, const QJsonValue &found, Outcome &outcome) const
{
    const Expected expected = m_expected.value(name);
    if (!found.isObject() && !expected.path.isEmpty())
        return;
    outcome.mountPoints.append(expected.path);
    meta::InstanceReport &report = outcome.contents.report;
    meta::FileSystemRecord record = m_declared.fileSystems.value(name);
    const bool isSizeSecret = expected.size > 0 && record.size != QString::number(expected.size);
    if (found["total"_L1].isDouble() && !isSizeSecret)
        report.disks.insert(name, {found["used"_L1].toInteger(), found["total"_L1].toInteger()});
    if (const int size = found["size"_L1].toInt(); size < 0) {
        report.notices.append(tr("the file system of %1 is not grown with its volume; that needs XFS or "
                                 "ext4, no LVM, and growpart for a partition")
                                  .arg(name));
    } else if (size < expected.size) {
        // 0 is unknown: an earlier version mounted it, or cloud-init grew it.
        record.size =
            size == 0 && m_action == Action::Report ? m_known.fileSystems.value(name).size : QString();
        if (m_action == Action::Update && expected.isResized && report.problems.isEmpty()) {
            outcome.awaited.append(tr("the volume of %1 does not have its new size yet").arg(name));
            report.problems.append(outcome.awaited.last());
        }
    }
    if (m_declared.fileSystems.contains(name))
        outcome.contents.fileSystems.insert(name, record);
}

QString LiveUpdate::printable(const QString &text) const
{
    return aws::oneLine(m_opened ? m_opened->conceal(text) : text);
}

} // namespace csis::operations
