// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/terraform/backendstateless.h"

#include "core/model/statelessbackend.h"
#include "core/terraform/say.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::terraform {
namespace {

constexpr auto statelessScheme = "stateless://"_L1;
constexpr qsizetype maxEstateLength = 128;

/// To OpenTofu this is a local backend.
class StatelessBackendKind : public BackendKind
{
public:
    QByteArray type() const override { return "local"; }

    Result<QString> location(const model::Builder &backend, const StateOf &state) const override
    {
        static const QRegularExpression separators(u"[^a-z0-9-]+"_s);
        const QString &prefix = static_cast<const model::StatelessBackend &>(backend).estatePrefix;
        const QString estate = u"%1-%2"_s.arg(prefix.isEmpty() ? state.treeId : prefix, state.workspace)
                                   .toLower()
                                   .replace(separators, u"-"_s);
        if (estate.front().isLetter() && estate.size() <= maxEstateLength)
            return statelessScheme + estate;
        return failure(u"state.key"_s,
                       Say::tr("the estate name of builder '%1' must start with a letter and have at most %2 "
                               "characters; set `estate_prefix` on state backend '%3', in plaintext")
                           .arg(state.workspace, QString::number(maxEstateLength), backend.name));
    }

    QStringList locationKeys() const override { return {u"estate_prefix"_s}; }

    QList<Setting> fileSettings(const model::Builder &, const StateOf &) const override
    {
        return {{"path", QString(statelessStateFile), u"type"_s}};
    }

    QList<Setting> readSettings(const model::Builder &, const StateOf &state) const override
    {
        return {
            {"path", QString(storageRootFolder(state.workspace) + u'/' + statelessOutputsFile), u"type"_s}};
    }
};

} // namespace

const BackendKind &statelessBackendKind()
{
    static const StatelessBackendKind kind;
    return kind;
}

QString estateAt(const QString &location)
{
    return location.startsWith(statelessScheme) ? location.sliced(statelessScheme.size()) : QString();
}

QString storageRootFolder(const QString &builder)
{
    return u"../../../storage/%1/storage-generation"_s.arg(builder);
}

} // namespace csis::terraform
