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
    /// A copy whose requests and waits end with "http.cancelled" once `stop` is requested.
    AwsClient stoppedBy(std::stop_token stop) const
    {
        AwsClient copy = *this;
        copy.m_stop = std::move(stop);
        return copy;
    }
    /// Returns false if the client was stopped before the time had passed.
    bool pause(std::chrono::milliseconds time) const;

    /// The body of a successful response. Errors: those of AwsConnection::send and errorIn, and "aws.answer" if
    /// the response is only the first page of a list. requests.h reads lists.
    Result<QByteArray> call(const live::AwsCall &call) const;
    /// The same for a caller that asks for the next page.
    Result<QByteArray> callForPage(const live::AwsCall &call) const;
    /// The same of a service that speaks the query protocol.
    Result<QByteArray> ask(const live::AwsRequest &request) const;
    /// The parsed response of such a service.
    Result<live::Element> query(const live::AwsRequest &request) const;
    /// The same of a service that speaks JSON; `target` as in "AmazonSSM.SendCommand".
    Result<QByteArray> call(const QString &service, const QString &target, const QByteArray &json) const;
    /// The same of a service that is asked by paths ("efs", "s3").
    Result<QByteArray> get(const QString &service, const QString &path) const;

    Result<live::CallerIdentity> callerIdentity() const;
    Result<live::AwsKeys> assumeRole(const live::SignIn &role) const;
    Result<QList<live::Vpc>> vpcs() const;
    Result<QList<live::Subnet>> subnets() const;
    Result<QList<live::SecurityGroup>> securityGroups() const;
    Result<QList<live::Zone>> zones() const;

    /// What bears a name in its tag `Name`, or everything when it is empty; machines that are gone stay listed for a while.
    Result<QList<live::Machine>> machinesNamed(const QString &name) const;
    Result<QList<live::Resource>> volumesNamed(const QString &name) const;
    Result<QList<live::Resource>> snapshotsNamed(const QString &name) const;
    Result<QList<live::OwnImage>> ownImages() const;
    Result<QList<live::Resource>> fileSystems() const;

    /// Deregisters an image of the account, if it is not gone already. The snapshots that it was made from stay.
    Result<void> deregisterImage(const QString &id) const;
    /// Deletes snapshots, each that can be; gives back those that stay.
    QStringList deleteSnapshots(const QStringList &ids) const;

    const QString &region() const { return m_connection.region(); }

private:
    AwsConnection m_connection;
    std::stop_token m_stop;
};

} // namespace csis::cloud
