// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsrequest.h"
#include "core/live/resources.h"
#include "workers/cloud/http.h"

#include <chrono>

namespace csis::cloud {

/// How patiently a client asks.
struct Patience {
    int attempts = 4;                              ///< of one question
    std::chrono::milliseconds pause{200};          ///< before the second; doubled each time, never more than `longestPause`
    std::chrono::milliseconds longestPause{5000};
    int connectMs = 5000;
    int timeoutMs = 20000; ///< of one attempt
};

/// Asks AWS services in one region with one set of keys. Not to be used by two threads at once.
class AwsClient
{
public:
    /// `endpoint`: the address for every service in place of its own, from a profile; the environment's
    /// AWS_ENDPOINT_URL_<SERVICE> and AWS_ENDPOINT_URL go before it.
    AwsClient(live::AwsKeys keys, QString region, QProcessEnvironment environment, QString endpoint = {}, Patience patience = {});

    /// The body of the answer. What passes by itself - a fault of the service, throttling, a connection that broke - is
    /// asked again. Errors: those of send, "aws.fault" (with the service's Error::code), "aws.session" (the session ended or
    /// the keys are wrong). No error ever holds a key.
    Result<QByteArray> ask(const live::AwsRequest &request, const std::stop_token &stop = {}) const;

    /// The whole answer of a service that speaks JSON or REST, whatever its status is in the end; what passes by itself is asked
    /// again. Errors: those of send, "aws.session".
    Result<HttpAnswer> call(const live::AwsCall &call, const std::stop_token &stop = {}) const;
    /// The same of a service that speaks JSON; `target` as in "AmazonSSM.SendCommand".
    Result<QByteArray> call(const QString &service, const QString &target, const QByteArray &json, const std::stop_token &stop = {}) const;
    /// The same of a service that is asked by paths ("elasticfilesystem", "s3").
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

    /// Deregisters an image of the account, if it is not gone already. The snapshots that it was made from stay.
    Result<void> deregisterImage(const QString &id, const std::stop_token &stop = {}) const;
    /// Deletes snapshots, each that can be; gives back those that stay.
    QStringList deleteSnapshots(const QStringList &ids, const std::stop_token &stop = {}) const;

    /// Where the questions to a service go.
    QString endpointOf(const QString &service) const;
    const QString &region() const { return m_region; }

private:
    template<class T>
    Result<QList<T>> pages(const live::AwsRequest &question, Result<live::Page<T>> (*read)(const QByteArray &), const std::stop_token &stop) const;
    HttpRequest signedFor(const QString &service) const;
    Result<HttpAnswer> persist(const HttpRequest &request, const QString &name, const std::stop_token &stop) const;
    Result<QByteArray> bodyOf(const live::AwsCall &asked, const std::stop_token &stop) const;
    Error faultOf(const HttpAnswer &answer, const QString &name) const;
    QString withoutKeys(QString text) const;

    live::AwsKeys m_keys;
    QString m_region;
    QProcessEnvironment m_environment;
    QString m_endpoint;
    Patience m_patience;
};

/// Waits, unless `stop` is asked for; false then.
bool waitFor(std::chrono::milliseconds time, const std::stop_token &stop);

} // namespace csis::cloud
