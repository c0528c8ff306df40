// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A simulated OpenTofu. It evaluates the real generated files and modules, and applies them to a
// SimulatedAccount.
#include "core/base/tofustate.h"
#include "core/gate/planfile.h"
#include "tests/simulation/account.h"
#include "tests/simulation/provider.h"

#include <QUuid>

#include <sys/file.h>
#include <zip.h>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

namespace {

using AttributesByAddress = QMap<QString, QJsonObject>;

QJsonObject objectIn(const QByteArray &json)
{
    return QJsonDocument::fromJson(json).object();
}

// A remote backend is a file beside the account.
QString statePath(const QJsonValue &backend = readAttributes(u".terraform/backend.hcl"_s))
{
    return backend[u"bucket"].isString()
               ? u"%1.states/%2/%3"_s.arg(SimulatedAccount::path(), backend[u"bucket"].toString(),
                                          backend[u"key"].toString())
               : backend[u"path"].toString(u"terraform.tfstate"_s);
}

/// The fields that identify a resource in a plan.
QJsonObject partsOfAddress(const QString &address)
{
    static const QRegularExpression form(uR"(\A(?:(module\.[^.]+)\.)?(\w+)\.([\w-]+)(\[.*\])?\z)"_s);
    const QRegularExpressionMatch match = form.match(address);
    return {
        {u"address"_s, address},
        {u"mode"_s, u"managed"_s},
        {u"type"_s, match.captured(2)},
        {u"name"_s, match.captured(3)},
        {u"module_address"_s, match.hasCaptured(1) ? match.captured(1) : QJsonValue(QJsonValue::Undefined)},
        {u"index"_s, QJsonDocument::fromJson(match.captured(4).toUtf8())[0]}};
}

QString typeOfAddress(const QString &address)
{
    return partsOfAddress(address).value(u"type").toString();
}

AttributesByAddress resourcesOfState(const QByteArray &json)
{
    AttributesByAddress resources;
    const TofuState state = readTofuState(json).value_or(TofuState());
    for (const StateResource &resource : state.resources) {
        for (const StateInstance &one : resource.instances) {
            const QString index = one.index.isString()   ? u"[\"%1\"]"_s.arg(one.index.toString())
                                  : one.index.isDouble() ? u"[%1]"_s.arg(one.index.toInt())
                                                         : QString();
            resources.insert((resource.module.isEmpty() ? QString() : resource.module + u'.') +
                                 resource.type + u'.' + resource.name + index,
                             one.attributes);
        }
    }
    return resources;
}

QByteArray stateWith(QJsonObject state, const AttributesByAddress &resources)
{
    QJsonArray entries;
    for (const auto &[address, attributes] : resources.asKeyValueRange()) {
        QJsonObject entry = partsOfAddress(address);
        entry.remove(u"address");
        entry.insert(u"module", entry.take(u"module_address"));
        entry.insert(u"instances", QJsonArray{QJsonObject{{u"index_key"_s, entry.take(u"index")},
                                                          {u"attributes"_s, attributes}}});
        entries.append(entry);
    }
    state.insert(u"version", 4);
    state.insert(u"serial", state.value(u"serial").toInt());
    state.insert(u"lineage", state.value(u"lineage").toString());
    state.insert(u"resources", entries);
    return QJsonDocument(state).toJson();
}

bool isWithin(const QString &address, const QString &prefix)
{
    return address == prefix || address.startsWith(prefix + u'.') || address.startsWith(prefix + u'[');
}

// The ID of a parameter is its name, from which a run tells whether it is still declared.
QJsonObject attributesOf(const ConfiguredResource &resource, const QJsonObject &before)
{
    QJsonObject after = plannedAttributes(resource, before);
    if (resource.type == "aws_ssm_parameter"_L1 && before.isEmpty())
        after.insert(u"id", after.value(u"name"));
    return after;
}

/// Compares the root module in the current directory with its refreshed state.
class Planner
{
public:
    explicit Planner(const QStringList &arguments) : m_arguments(arguments) {}

    void save(const QString &path)
    {
        QJsonObject variables;
        if (m_arguments.contains("-var=ephemeral_present=false"_L1))
            variables.insert(u"ephemeral_present", false);
        ModuleInterpreter root(u"."_s, {}, variables, std::bind_front(&Planner::plan, this));
        const QJsonObject state = objectIn(fileBytes(statePath()));
        refresh(root);
        const QByteArray refreshed = stateWith(state, m_prior);
        const QJsonObject outputs = root.run(std::bind_front(&Planner::isTargeted, this));
        for (const auto &[address, before] : m_prior.asKeyValueRange()) {
            const bool isForgotten =
                std::ranges::any_of(root.literalBlocks("removed"),
                                    [&](const auto &block) { return isWithin(address, block[u"from"_s]); });
            if (isTargeted(address))
                m_changes.prepend(change(address, {isForgotten ? u"forget"_s : u"delete"_s}, before, {}));
        }
        QJsonObject outputChanges;
        for (const QString &name : outputs.keys()) {
            const QJsonValue before = state[u"outputs"][name][u"value"];
            outputChanges.insert(
                name,
                QJsonObject{{u"actions"_s, QJsonArray{before == outputs[name] ? u"no-op"_s : u"update"_s}},
                            {u"before"_s, before},
                            {u"after"_s, outputs[name]}});
        }
        const QJsonObject region{
            {u"region"_s,
             QJsonObject{{u"constant_value"_s, root.literalBlocks("provider").value(0).value(u"region"_s)}}}};
        const QJsonObject providers{
            {u"aws"_s, QJsonObject{{u"name"_s, u"aws"_s}, {u"expressions"_s, region}}}};
        const QByteArray json =
            QJsonDocument(QJsonObject{{u"format_version"_s, u"1.2"_s},
                                      {u"complete"_s, isTargeted({})},
                                      {u"resource_changes"_s, m_changes},
                                      {u"resource_drift"_s, m_drift},
                                      {u"output_changes"_s, outputChanges},
                                      {u"configuration"_s, QJsonObject{{u"provider_config"_s, providers}}}})
                .toJson();
        zip_t *archive = zip_open(qPrintable(path), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
        zip_file_add(archive, "tfstate", zip_source_buffer(archive, refreshed.data(), refreshed.size(), 0),
                     0);
        zip_file_add(archive, "json", zip_source_buffer(archive, json.data(), json.size(), 0), 0);
        zip_close(archive);
    }

private:
    bool isTargeted(const QString &address) const
    {
        const QStringList targets = m_arguments.filter(u"-target="_s);
        return targets.isEmpty() || std::ranges::any_of(targets, [&](const QString &option) {
                   return isWithin(address, option.section(u'=', 1));
               });
    }

    void refresh(const ModuleInterpreter &root)
    {
        const SimulatedAccount account;
        const AttributesByAddress stored = resourcesOfState(fileBytes(statePath()));
        for (const auto &[former, before] : stored.asKeyValueRange()) {
            QString address = former;
            for (const auto &move : root.literalBlocks("moved")) {
                if (isWithin(address, move[u"from"_s]))
                    m_moved.insert(address.replace(0, move[u"from"_s].size(), move[u"to"_s]), former);
            }
            const QString type = typeOfAddress(address);
            const bool isRead = type.startsWith("aws_"_L1) && !m_arguments.contains("-refresh=false"_L1);
            const QJsonObject now = isRead ? account.find(type, before[u"id"].toString()) : before;
            if (now != before)
                m_drift.append(change(address, {now.isEmpty() ? u"delete"_s : u"update"_s}, before, now));
            if (!now.isEmpty())
                m_prior.insert(address, now);
        }
        if (!root.literalBlocks("import").isEmpty())
            failWith(u"the simulation cannot import"_s);
    }

    QJsonObject plan(const ConfiguredResource &resource)
    {
        if (resource.type == "terraform_remote_state"_L1) {
            QJsonObject outputs =
                objectIn(fileBytes(statePath(resource.arguments[u"config"]))).value(u"outputs").toObject();
            for (QJsonValueRef output : outputs)
                output = output.toObject().value(u"value");
            return {{u"outputs"_s, outputs}};
        }
        if (resource.isData)
            return readDataSource(resource);
        const QJsonObject before = m_prior.take(resource.address);
        QJsonObject after = attributesOf(resource, before);
        const QStringList causes = forcesReplacement(resource.type, before, after);
        if (!before.isEmpty() &&
            (!causes.isEmpty() || m_arguments.contains(u"-replace="_s + resource.address))) {
            after = attributesOf(resource, {});
            m_changes.append(change(resource.address, {u"delete"_s, u"create"_s}, before, after, causes));
        } else {
            m_changes.append(change(resource.address,
                                    {before.isEmpty()  ? u"create"_s
                                     : before == after ? u"no-op"_s
                                                       : u"update"_s},
                                    before, after));
        }
        return after;
    }

    QJsonObject change(const QString &address, const QJsonArray &actions, const QJsonObject &before,
                       const QJsonObject &after, const QStringList &causes = {}) const
    {
        QJsonArray paths;
        for (const QString &cause : causes)
            paths.append(QJsonArray{cause});
        QJsonObject entry = partsOfAddress(address);
        if (m_moved.contains(address))
            entry.insert(u"previous_address", m_moved[address]);
        entry.insert(u"change", QJsonObject{{u"actions"_s, actions},
                                            {u"before"_s, before.isEmpty() ? QJsonValue() : before},
                                            {u"after"_s, after.isEmpty() ? QJsonValue() : after},
                                            {u"after_unknown"_s, QJsonObject()},
                                            {u"replace_paths"_s, paths}});
        return entry;
    }

    QStringList m_arguments;
    AttributesByAddress m_prior; ///< what the configuration has not claimed yet
    QMap<QString, QString> m_moved;
    QJsonArray m_changes;
    QJsonArray m_drift;
};

void applyPlan(const QByteArray &planFile)
{
    const QJsonObject plan = objectIn(*gate::planMember(planFile, "json"));
    QJsonObject state = objectIn(*gate::planMember(planFile, "tfstate"));
    if (state.value(u"serial").toInt() != objectIn(fileBytes(statePath())).value(u"serial").toInt())
        failWith(u"Saved plan is stale"_s);
    AttributesByAddress resources = resourcesOfState(*gate::planMember(planFile, "tfstate"));
    QFile turn(SimulatedAccount::path() + u".lock"_s); // root modules are applied side by side
    if (!turn.open(QIODevice::WriteOnly) || ::flock(turn.handle(), LOCK_EX) != 0)
        failWith(u"cannot lock the account"_s);
    SimulatedAccount account;
    account.set(u"apply"_s, QUuid::createUuid().toString(), u"state"_s, statePath());
    QString error;
    QStringList failed;
    QStringList attached; // nothing makes an attachment wait for the end of another
    for (const QJsonObject &one : account.all(u"aws_volume_attachment"_s))
        attached.append(one[u"volume_id"].toString());
    for (const QJsonValue entry : plan[u"resource_changes"].toArray()) {
        const QString address = entry[u"address"].toString();
        const QString type = entry[u"type"].toString();
        const QJsonArray actions = entry[u"change"][u"actions"].toArray();
        const QJsonObject before = entry[u"change"][u"before"].toObject();
        const QJsonObject after = entry[u"change"][u"after"].toObject();
        if (before == after)
            continue;
        const QString module = entry[u"module_address"].toString();
        if (failed.contains(module))
            continue;
        QString refusal = account.refusalOf(address);
        if (before.isEmpty() && attached.contains(after[u"volume_id"].toString()) &&
            type == "aws_volume_attachment"_L1)
            refusal = u"VolumeInUse"_s;
        const auto report = [&](const char *what) {
            std::printf("%s: %s complete after 0s\n", qPrintable(address), what);
        };
        if (actions.contains("delete"_L1) && (refusal.isEmpty() || !after.isEmpty())) {
            account.put(type, resources.take(address).value(u"id").toString(), {});
            report("Destruction");
        }
        if (!refusal.isEmpty()) {
            // The provider stops an instance before it changes its type.
            if (actions.contains("update"_L1) && before[u"instance_type"] != after[u"instance_type"])
                account.set(type, before[u"id"].toString(), u"instance_state"_s, u"stopped"_s);
            error += u"api error %1: simulated\n\n  with %2,\n"_s.arg(refusal, address);
            failed.append(module);
            continue;
        }
        resources.remove(address);
        if (after.isEmpty())
            continue;
        report(actions.contains("create"_L1) ? "Creation" : "Modifications");
        QJsonObject now =
            account.find(type, after[u"id"].toString()); // a side effect may have changed it since the plan
        for (const QString &key : after.keys()) {
            if (!now.contains(key) || before[key] != after[key])
                now.insert(key, after[key]);
        }
        account.put(type, after[u"id"].toString(), resources[address] = now);
    }
    QJsonObject outputs = plan[u"output_changes"].toObject();
    for (const QString &name : outputs.keys())
        outputs[name] = QJsonObject{
            {u"value"_s, outputs.value(name)[failed.contains(u"module."_s + name) ? u"before" : u"after"]}};
    for (const QString &name : outputs.keys()) {
        if (outputs.value(name).toObject().isEmpty())
            outputs.remove(name);
    }
    const QJsonObject kept = plan[u"complete"].toBool() ? QJsonObject() : state.value(u"outputs").toObject();
    for (const QString &name : kept.keys()) {
        if (!outputs.contains(name))
            outputs.insert(name, kept[name]);
    }
    state.insert(u"outputs", outputs);
    state.insert(u"serial", state.value(u"serial").toInt() + 1);
    if (state.value(u"lineage").toString().isEmpty())
        state.insert(u"lineage", QUuid::createUuid().toString(QUuid::WithoutBraces));
    if (!writeBytes(statePath(), stateWith(state, resources)) || !error.isEmpty())
        failWith(error);
}

void pushState(const QString &file)
{
    const QByteArray state = fileBytes(file == u'-' ? u"/dev/stdin"_s : file);
    if (objectIn(state).value(u"serial").toInt() <=
            objectIn(fileBytes(statePath())).value(u"serial").toInt(-1) ||
        !writeBytes(statePath(), state))
        failWith(u"cannot overwrite a newer state"_s);
}

} // namespace

int main(int argc, char **argv)
{
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments.append(QString::fromLocal8Bit(argv[i]));
    const auto option = [&](const QString &name) { return arguments.filter(name).value(0).section(u'=', 1); };
    const auto print = [](const QByteArray &text) { std::fwrite(text.data(), 1, text.size(), stdout); };
    const QString command = arguments.value(0) == "state"_L1 ? arguments.value(1) : arguments.value(0);
    // The refusal "lock" is the ID of a lock on every state, and "plan" is an error.
    if (const QString lock = SimulatedAccount().refusalOf(u"lock"_s);
        !lock.isEmpty() && (command == "plan"_L1 || command == "untaint"_L1))
        failWith(
            u"Error acquiring the state lock\n\nLock Info:\n  ID:        %1\n  Who:       ci@runner\n  Created:   2026-01-01 10:00:00\n"_s
                .arg(lock));
    if (const QString error = SimulatedAccount().refusalOf(command); !error.isEmpty())
        failWith(error);
    if (command == "force-unlock"_L1)
        SimulatedAccount().refuse(u"lock"_s, {});
    else if (command.endsWith("version"_L1))
        print(arguments.contains("-json"_L1) ? R"({"terraform_version": "1.11.5"})" : "OpenTofu v1.11.5\n");
    else if (command == "init"_L1)
        writeBytes(u".terraform/backend.hcl"_s, option(u"-backend-config="_s).isEmpty()
                                                    ? QByteArray()
                                                    : fileBytes(option(u"-backend-config="_s)));
    else if (command == "plan"_L1)
        Planner(arguments).save(option(u"-out="_s));
    else if (command == "show"_L1)
        print(*gate::planMember(fileBytes(arguments.last()), "json"));
    else if (command == "apply"_L1)
        applyPlan(fileBytes(arguments.last()));
    else if (command == "pull"_L1)
        print(fileBytes(statePath()));
    else if (command == "push"_L1)
        pushState(arguments.last());
    else if (command != "fmt"_L1 && command != "validate"_L1 && command != "untaint"_L1 &&
             command != "get"_L1)
        failWith(u"the simulation has no command "_s + arguments.join(u' '));
    return 0;
}
