// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A stand-in for OpenTofu and AWS. It reads only generated files and command lines, and writes the JSON that
// the real program would.

#include "core/gate/storedvalue.h"
#include "core/lifecycle/emit.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace csis::test {

using namespace Qt::StringLiterals;

struct SimulatedObject
{
    QString id;
    QString setting; ///< the value of the tag `Setting`
};

/// What a plan would do to one module call.
struct SimulatedChange
{
    QString module;
    QString movedFrom;
    QStringList actions;
    SimulatedObject before;
    QString setting;
    bool imports = false;

    QString name() const { return module.section(u'_', 1); }
    bool isNoOp() const { return actions == QStringList{u"no-op"_s} && movedFrom.isEmpty() && !imports; }
};

/// The state of one root module, in which each module call has one resource.
class SimulatedRoot
{
public:
    explicit SimulatedRoot(QString type) : m_type(std::move(type)) {}

    QMap<QString, SimulatedObject> objects; ///< by module address
    qint64 serial = 0;

    QByteArray state() const
    {
        if (serial == 0)
            return {};
        QJsonArray resources = m_holder;
        for (const auto &[module, object] : objects.asKeyValueRange()) {
            const QJsonObject attributes{{u"id"_s, object.id}, {u"setting"_s, object.setting}};
            resources.append(
                QJsonObject{{u"module"_s, module},
                            {u"mode"_s, u"managed"_s},
                            {u"type"_s, m_type},
                            {u"name"_s, u"this"_s},
                            {u"instances"_s, QJsonArray{QJsonObject{{u"attributes"_s, attributes}}}}});
        }
        return QJsonDocument(QJsonObject{{u"version"_s, 4},
                                         {u"lineage"_s, m_type},
                                         {u"serial"_s, serial},
                                         {u"resources"_s, resources}})
            .toJson(QJsonDocument::Compact);
    }

    void push(const QByteArray &state)
    {
        const QJsonDocument document = QJsonDocument::fromJson(state);
        serial = document["serial"_L1].toInteger();
        m_holder = {document["resources"_L1][0]};
    }

    QList<SimulatedChange> plan(const lifecycle::Emission &emission, const lifecycle::Root &root) const
    {
        static const QRegularExpression call(uR"re(module "(\w+)")re"_s);
        static const QRegularExpression setting(uR"re(Setting"? += "(\w+)")re"_s);
        static const QRegularExpression moved(uR"(moved \{\s+from = (\S+)\s+to +\= (\S+))"_s);
        static const QRegularExpression imported(
            uR"re(import \{\s+to = (module\.\w+)\S+\s+id = "(\S+)")re"_s);
        QMap<QString, QString> wanted;
        QString hcl;
        for (const lifecycle::EmittedFile &file : emission.files) {
            if (!file.path.startsWith(root.folder) || !file.path.endsWith(".tf"_L1))
                continue;
            const QString text = QString::fromUtf8(file.bytes);
            hcl += text;
            if (const QRegularExpressionMatch match = call.match(text); match.hasMatch())
                wanted.insert(u"module."_s + match.captured(1), setting.match(text).captured(1));
        }
        QMap<QString, SimulatedChange> changes;
        for (const auto &[module, object] : objects.asKeyValueRange())
            changes.insert(module, {.before = object});
        for (const QRegularExpressionMatch &move : moved.globalMatch(hcl)) {
            if (!changes.contains(move.captured(1)) || changes.contains(move.captured(2)))
                continue;
            SimulatedChange &change = changes[move.captured(2)] = changes.take(move.captured(1));
            change.movedFrom = change.movedFrom.isEmpty() ? move.captured(1) : change.movedFrom;
        }
        for (const QRegularExpressionMatch &one : imported.globalMatch(hcl)) {
            if (!changes.contains(one.captured(1)))
                changes.insert(one.captured(1), {.before = {one.captured(2), {}}, .imports = true});
        }
        for (const auto &[module, value] : wanted.asKeyValueRange())
            changes[module].setting = value;
        const QStringList options = argumentsOf(root, lifecycle::StepKind::Plan);
        for (const auto &[module, change] : changes.asKeyValueRange()) {
            change.module = module;
            if (!wanted.contains(module))
                change.actions = {u"delete"_s};
            else if (change.before.id.isEmpty())
                change.actions = {u"create"_s};
            else if (options.contains(u"-replace="_s + address(module)))
                change.actions = {u"delete"_s, u"create"_s};
            else
                change.actions = {change.before.setting == change.setting ? u"no-op"_s : u"update"_s};
        }
        m_isHolderDeclared = hcl.contains(gate::sharedRecordsName);
        return changes.values();
    }

    /// The real gate's result for the last plan().
    gate::Verdict gate(const QList<SimulatedChange> &changes, const lifecycle::Root &root,
                       const gate::Guards &guards) const
    {
        QJsonArray entries;
        const auto add = [&](const QString &address, const QStringList &actions, const QString &previous) {
            const QJsonObject change{{u"actions"_s, QJsonArray::fromStringList(actions)},
                                     {u"before"_s, QJsonObject()},
                                     {u"after"_s, QJsonObject()}};
            QJsonObject entry{{u"address"_s, address},
                              {u"mode"_s, u"managed"_s},
                              {u"type"_s, m_type},
                              {u"change"_s, change}};
            if (!previous.isEmpty())
                entry.insert(u"previous_address"_s, previous);
            entries.append(entry);
        };
        for (const SimulatedChange &change : changes)
            add(address(change.module), change.actions,
                change.movedFrom.isEmpty() ? QString() : address(change.movedFrom));
        if (!m_holder.isEmpty())
            add(u"terraform_data.holder"_s, {m_isHolderDeclared ? u"no-op"_s : u"delete"_s}, {});
        const QJsonObject plan{{u"format_version"_s, u"1.2"_s},
                               {u"terraform_version"_s, u"1.11.5"_s},
                               {u"resource_changes"_s, entries}};
        const QStringList arguments = argumentsOf(root, lifecycle::StepKind::Gate);
        gate::Whitelist whitelist;
        for (qsizetype i = 1; i < arguments.size(); ++i) {
            if (arguments[i - 1] == "--allow-destroy"_L1)
                whitelist.allowed.append(arguments[i]);
        }
        gate::Verdict verdict =
            gate::judge(*gate::readPlan(QJsonDocument(plan).toJson(), {true, false}), whitelist);
        const gate::StoredValue stored = *gate::readStoredValue(state(), gate::sharedRecordsName);
        gate::applyGuards(verdict, guards, gate::PlanState{stored.lineage, stored.serial, stored.revision});
        return verdict;
    }

private:
    QString address(const QString &module) const { return u"%1.%2.this"_s.arg(module, m_type); }

    static QStringList argumentsOf(const lifecycle::Root &root, lifecycle::StepKind kind)
    {
        return std::ranges::find(root.deferred, kind, &lifecycle::Step::kind)->arguments;
    }

    QString m_type;
    QJsonArray m_holder;
    mutable bool m_isHolderDeclared = false;
};

} // namespace csis::test
