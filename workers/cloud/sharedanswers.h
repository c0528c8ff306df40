// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsconnection.h"

namespace csis::cloud {

/// Between begin() and end(), the process signs in once and sends each request that only describes something
/// once, whichever client or thread asks. So checks can share their requests without knowing of each other.
///
/// An answer counts for a few seconds, and until the next request that writes or the next wait. A failure
/// that may pass is never shared, and neither is a state, a lock or a lease.
class SharedAnswers
{
public:
    template<class Answer> using Question = std::function<Result<Answer>(const std::stop_token &)>;

    SharedAnswers() = default;
    ~SharedAnswers() { end(); }
    Q_DISABLE_COPY_MOVE(SharedAnswers)

    /// `stop` also stops the shared requests of clients that have no stop token.
    void begin(const std::stop_token &stop);
    void end();
    /// Call when AWS may have changed.
    static void forget();

    /// `sender` identifies the credentials and the endpoint. Only responses that are `isFinal` are shared.
    static Result<net::Response> respond(const QString &sender, const live::AwsCall &call,
                                         const std::stop_token &stop, const Question<net::Response> &send,
                                         bool (*isFinal)(const net::Response &));
    /// `who` has everything that the credentials depend on.
    static Result<Access> signIn(const QString &who, const std::stop_token &stop,
                                 const Question<Access> &ask);

private:
    bool m_isActive = false;
};

} // namespace csis::cloud
