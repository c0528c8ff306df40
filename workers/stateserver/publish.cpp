// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/publish.h"

#include "core/base/jsonnumbers.h"
#include "workers/files/system.h"
#include "workers/stateclient/stateclient.h"

#include <QSysInfo>
#include <QUuid>

using namespace Qt::StringLiterals;
using csis::stateclient::StateClient;

namespace csis::stateserver {
namespace {

Result<QJsonObject> sourceOutputs(const StateClient &client, const PublishOptions &options)
{
    if (!options.valuesFile.isEmpty()) {
        return net::readWholeFile(options.valuesFile == "-"_L1 ? u"/dev/stdin"_s : options.valuesFile)
            .transform([](const QByteArray &text) { return readExactJson(text).object(); });
    }
    const auto state = client.send("GET", options.address);
    if (!state)
        return std::unexpected(state.error());
    if (state->contains(u"encrypted_data"))
        return failure(u"publish.output"_s,
                       u"the client encrypted this state; pipe 'tofu output -json' to --from -"_s);
    return state->value(u"outputs").toObject();
}

Result<QJsonObject> selectOutputs(const QJsonObject &all, const QStringList &names)
{
    QJsonObject selected;
    for (const QString &name : names) {
        const QJsonObject output = all[name].toObject();
        if (!output.contains(u"value") || !output.contains(u"type"))
            return failure(u"publish.output"_s,
                           u"there is no output '%1'; choose the outputs with --output"_s.arg(name));
        if (output[u"sensitive"].toBool())
            return failure(u"publish.output"_s,
                           u"output '%1' is sensitive and cannot be published"_s.arg(name));
        selected.insert(name, QJsonObject{{u"value"_s, output[u"value"]}, {u"type"_s, output[u"type"]}});
    }
    return selected;
}

Result<bool> writeOutputs(const StateClient &client, const QString &target, const QString &lockId,
                          const QJsonObject &outputs)
{
    const auto found = client.send("GET", target);
    if (!found && found.error().id != "http.404"_L1)
        return std::unexpected(found.error());
    const QJsonObject before = found.value_or(QJsonObject());
    if (!before[u"resources"].toArray().isEmpty() || before.contains(u"encrypted_data"))
        return failure(u"publish.target"_s,
                       u"the -addresses state belongs to another configuration and was not overwritten"_s);
    if (before[u"outputs"].toObject() == outputs)
        return false;
    const QJsonObject document{
        {u"version"_s, 4},
        {u"terraform_version"_s, u"1.0.0"_s},
        {u"serial"_s, before[u"serial"].toInteger() + 1},
        {u"lineage"_s, before[u"lineage"].toString(QUuid::createUuid().toString(QUuid::WithoutBraces))},
        {u"outputs"_s, outputs},
        {u"resources"_s, QJsonArray()}};
    return client.send("POST", target + u"?ID="_s + lockId, document).transform([](const QJsonObject &) {
        return true;
    });
}

} // namespace

Result<bool> publishOutputs(const PublishOptions &options)
{
    // The suffix would land in the query, and the write would go to the source state.
    if (options.address.contains(u'?') || options.address.contains(u'#'))
        return failure(u"publish.target"_s, u"the address must not contain '?' or '#'"_s);
    const StateClient client(statestore::ServerLogin{});
    const auto outputs = sourceOutputs(client, options).and_then([&](const QJsonObject &all) {
        return selectOutputs(all, options.outputs);
    });
    if (!outputs)
        return std::unexpected(outputs.error());
    const QString target = options.address + u"-addresses"_s;
    const QString lockId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const QJsonObject lock{
        {u"ID"_s, lockId},
        {u"Operation"_s, u"publish"_s},
        {u"Who"_s, u"publish@"_s + QSysInfo::machineHostName()},
        {u"Created"_s, QString::fromLatin1(statestore::timeText(files::SystemClock().now()))}};
    if (const auto locked = client.send("LOCK", target, lock); !locked)
        return std::unexpected(locked.error());
    auto written = writeOutputs(client, target, lockId, *outputs);
    if (const auto unlocked = client.send("UNLOCK", target, lock); !unlocked && written)
        return std::unexpected(unlocked.error());
    return written;
}

} // namespace csis::stateserver
