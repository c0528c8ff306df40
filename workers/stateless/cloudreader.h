// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/convergence.h"
#include "workers/providers/providerlister.h"
#include "workers/store/awssite.h"

namespace csis::stateless {

/// Reads the resources of one estate in every account and region that a root module uses.
class CloudReader
{
public:
    /// Signs in once for each provider configuration. Errors: those of AwsSite::signIn.
    static Result<CloudReader> open(const QList<ProviderPlace> &places, const QProcessEnvironment &environment, int attempts, const std::stop_token &stop);

    /// Lets listings use the provider of an initialized root module. Without one, those listings fail.
    void useProviderOf(const QString &rootFolder, const QProcessEnvironment &environment);
    Result<Inventory> inventory(const DiscoveryScope &scope);
    /// checkOtherRegions() with the credentials of one provider configuration.
    Result<QStringList> searchOtherRegions(const QString &alias, const DiscoveryScope &scope) const;
    /// Valid as long as this reader. Relative file names in the configuration start at `rootFolder`.
    CloudAccess access(const QString &rootFolder);

private:
    Transport transport(const QString &alias);
    Result<QByteArray> listWithProvider(const QString &alias, const QString &type);
    Result<bool> hasSameCode(const QString &alias, const PlannedInstance &function, const QString &rootFolder);
    Result<bool> hasSameBody(const QString &alias, const PlannedInstance &object, const QString &rootFolder);

    std::map<QString, AwsSite> m_sites; ///< by alias
    QList<ProviderPlace> m_places;
    std::map<QString, std::unique_ptr<providers::ProviderLister>> m_listers; ///< by alias
    std::stop_token m_stop;
};

} // namespace csis::stateless
