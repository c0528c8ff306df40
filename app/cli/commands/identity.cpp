// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/command.h"
#include "app/cli/console.h"
#include "workers/cloud/oktaclient.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

Result<QJsonObject> gidsOf(const identity::ServerRegistry &registry, const QStringList &groups)
{
    const Result<cloud::OktaClient> client =
        cloud::OktaClient::signIn(registry, QProcessEnvironment::systemEnvironment());
    if (!client)
        return std::unexpected(client.error());
    QJsonObject gids;
    for (const QString &group : groups) {
        const Result<int> gid = client->gidOf(group);
        if (!gid)
            return std::unexpected(gid.error());
        gids.insert(group, QString::number(*gid));
    }
    return gids;
}

/// The program of an identity root module's `external` data source.
class IdentityCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"identity",
                "Query the identity provider",
                CommandGroup::Scripts,
                {{"export-gids",
                  "Print the GIDs of the Okta groups that a JSON query on standard input names",
                  DryRun::readOnly(),
                  {Globals::Json}}}};
    }

    int execute(const GlobalOptions & /*global*/) override
    {
        constexpr qint64 maxQueryBytes = qint64(1024) * 1024;
        QFile input;
        const QJsonDocument query = QJsonDocument::fromJson(
            input.open(stdin, QIODevice::ReadOnly) ? input.read(maxQueryBytes) : QByteArray());
        const auto text = [&query](QLatin1StringView key) { return query[key].toString(); };
        if (text("identity_type"_L1) != "okta"_L1 || text("team"_L1).isEmpty()) {
            complain(
                tr("identity export-gids: expected a JSON object of at most 1 MiB on standard input, with "
                   "identity_type \"okta\", api_host, team and groups"));
            return 2;
        }
        const Result<QJsonObject> gids =
            gidsOf(identity::ServerRegistry::at(text("api_host"_L1), text("team"_L1)),
                   text("groups"_L1).split(u',', Qt::SkipEmptyParts));
        if (!gids) {
            complain(u"identity export-gids: "_s + gids.error().message);
            return 1;
        }
        printJson(*gids);
        return 0;
    }
};

const RegisterCommand<IdentityCommand> registerIdentity;

} // namespace
} // namespace csis::cli
