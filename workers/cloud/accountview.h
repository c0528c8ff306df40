// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/deployed/resourcekind.h"
#include "workers/cloud/awsclient.h"

#include <future>
#include <map>
#include <mutex>

namespace csis::cloud {

/// What one account and region has, as it was when it was first asked. Several threads can use it, and no
/// request is sent twice.
class AccountView : public deployed::Account
{
public:
    explicit AccountView(AwsClient client) : m_client(std::move(client)) {}

    const AwsClient &client() const { return m_client; }

    Result<live::CallerIdentity> identity();
    deployed::Found listed(const deployed::ResourceKind &kind, const QString &id) override;
    deployed::Found ask(const live::AwsCall &call) override;
    /// The listing of a kind, in its order.
    Result<QList<QJsonObject>> entries(const deployed::ResourceKind &kind);

    Result<QList<live::Machine>> machines();
    Result<QList<live::OwnImage>> images();
    /// `type` is "instance", "address", "ebs", "snapshot" or "efs".
    Result<QList<live::Resource>> resources(const QString &type);

private:
    /// The first thread that asks for a key computes its value, and the others wait for that.
    template<class T> class Answers
    {
    public:
        Result<T> get(const QString &key, std::function<Result<T>()> compute)
        {
            std::unique_lock lock(m_mutex);
            std::shared_future<Result<T>> &slot = m_answers[key];
            if (!slot.valid())
                slot = std::async(std::launch::deferred, std::move(compute));
            const std::shared_future<Result<T>> answer = slot;
            lock.unlock();
            return answer.get();
        }

    private:
        std::mutex m_mutex;
        std::map<QString, std::shared_future<Result<T>>> m_answers;
    };

    Result<QByteArrayList> pages(const deployed::ResourceKind &kind);
    template<class T>
    Result<QList<T>> read(const deployed::ResourceKind &kind,
                          const std::function<Result<live::Page<T>>(const QByteArray &)> &readPage);

    AwsClient m_client;
    Answers<live::CallerIdentity> m_identity;
    Answers<QByteArrayList> m_pages;
    Answers<QHash<QString, QJsonObject>> m_byId;
    Answers<std::optional<QJsonObject>> m_documents;
    Answers<QList<live::Machine>> m_machines;
    Answers<QList<live::Resource>> m_resources;
};

} // namespace csis::cloud
