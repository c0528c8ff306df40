// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awselement.h"
#include "core/live/resources.h"
#include "workers/cloud/awsconnection.h"

namespace csis::cloud {

/// The AWS operations that the programs use, in one region.
class AwsClient
{
public:
    AwsClient(Access access, QString region, RetryPolicy retries = {}) : m_connection(std::move(access), std::move(region), retries) {}

    const AwsConnection &connection() const { return m_connection; }

    /// The body of a successful response. Errors: those of AwsConnection::send and errorIn.
    Result<QByteArray> call(const live::AwsCall &call, const std::stop_token &stop = {}) const;
    /// The same of a service that speaks the query protocol.
    Result<QByteArray> ask(const live::AwsRequest &request, const std::stop_token &stop = {}) const;
    /// The parsed response of such a service.
    Result<live::Element> query(const live::AwsRequest &request, const std::stop_token &stop = {}) const;
    /// The same of a service that speaks JSON; `target` as in "AmazonSSM.SendCommand".
    Result<QByteArray> call(const QString &service, const QString &target, const QByteArray &json, const std::stop_token &stop = {}) const;
    /// The same of a service that is asked by paths ("efs", "s3").
    Result<QByteArray> get(const QString &service, const QString &path, const std::stop_token &stop = {}) const;

    Result<live::CallerIdentity> callerIdentity(const std::stop_token &stop = {}) const;
    Result<live::AwsKeys> assumeRole(const live::SignIn &role, const std::stop_token &stop = {}) const;
    Result<QList<live::Vpc>> vpcs(const std::stop_token &stop = {}) const;
    Result<QList<live::Subnet>> subnets(const std::stop_token &stop = {}) const;
    Result<QList<live::SecurityGroup>> securityGroups(const std::stop_token &stop = {}) const;
    Result<QList<live::Zone>> zones(const std::stop_token &stop = {}) const;

    /// What bears a name in its tag `Name`, or everything when it is empty; machines that are gone stay listed for a while.
    Result<QList<live::Machine>> machinesNamed(const QString &name, const std::stop_token &stop = {}) const;
    Result<QList<live::Resource>> volumesNamed(const QString &name, const std::stop_token &stop = {}) const;
    Result<QList<live::Resource>> snapshotsNamed(const QString &name, const std::stop_token &stop = {}) const;
    Result<QList<live::OwnImage>> ownImages(const std::stop_token &stop = {}) const;
    Result<QList<live::Resource>> fileSystems() const;

    /// Deregisters an image of the account, if it is not gone already. The snapshots that it was made from stay.
    Result<void> deregisterImage(const QString &id, const std::stop_token &stop = {}) const;
    /// Deletes snapshots, each that can be; gives back those that stay.
    QStringList deleteSnapshots(const QStringList &ids, const std::stop_token &stop = {}) const;

    const QString &region() const { return m_connection.region(); }

private:
    template<class T>
    Result<QList<T>> pages(const live::AwsRequest &question, Result<live::Page<T>> (*read)(const QByteArray &), const std::stop_token &stop) const;

    AwsConnection m_connection;
};

} // namespace csis::cloud
