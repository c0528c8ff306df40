// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/sharedanswers.h"

#include <QDeadlineTimer>

#include <future>
#include <mutex>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

// The user can leave a question open for hours.
constexpr std::chrono::seconds answerLifetime{10};

template<class Answer> struct KeptAnswer
{
    std::optional<Answer> answer; ///< nothing if it is not to be shared
    QDeadlineTimer expiry{answerLifetime};
};

template<class Answer> using KeptAnswers = QHash<QString, std::shared_future<KeptAnswer<Answer>>>;

struct AnswerTable
{
    std::mutex mutex;
    std::optional<std::stop_token> stop; ///< set while answers are shared
    KeptAnswers<net::Response> responses;
    KeptAnswers<Access> signIns;
};

AnswerTable &answerTable()
{
    static AnswerTable table;
    return table;
}

bool onlyReads(const live::AwsCall &call)
{
    return call.method == "GET" || call.method == "HEAD" || call.name.startsWith("Describe"_L1) ||
           call.name.startsWith("Get"_L1) || call.name.startsWith("List"_L1);
}

// S3 also holds states, locks and leases.
bool onlyDescribes(const live::AwsCall &call)
{
    static const QStringList services{u"ec2"_s, u"iam"_s, u"sts"_s,       u"ssm"_s,
                                      u"efs"_s, u"dlm"_s, u"scheduler"_s, u"budgets"_s};
    if (call.service == "s3"_L1) // a setting of a bucket, as in "name?tagging="
        return call.method == "GET" && !call.path.contains(u'/') && !call.path.contains(u'&') &&
               call.path.endsWith(u'=');
    return services.contains(call.service) && onlyReads(call);
}

template<class Answer>
Result<Answer> askOnce(KeptAnswers<Answer> &kept, const QString &key, const std::stop_token &stop,
                       const SharedAnswers::Question<Answer> &ask, bool (*isFinal)(const Answer &))
{
    AnswerTable &table = answerTable();
    std::unique_lock lock(table.mutex);
    if (!table.stop) {
        lock.unlock();
        return ask(stop);
    }
    const std::stop_token stopOfAll = *table.stop;
    if (const auto earlier = kept.value(key); earlier.valid()) {
        lock.unlock();
        if (const KeptAnswer<Answer> &found = earlier.get(); found.answer && !found.expiry.hasExpired())
            return *found.answer;
        lock.lock();
    }
    std::promise<KeptAnswer<Answer>> promise;
    if (table.stop)
        kept.insert(key, promise.get_future().share());
    lock.unlock();

    std::stop_source either;
    const auto cancel = [&either] { either.request_stop(); };
    const std::stop_callback byCaller(stop, cancel);
    const std::stop_callback byRun(stopOfAll, cancel);
    Result<Answer> answer = ask(either.get_token());
    promise.set_value({answer && isFinal(*answer) ? std::optional(*answer) : std::nullopt});
    return answer;
}

} // namespace

void SharedAnswers::begin(const std::stop_token &stop)
{
    const std::scoped_lock lock(answerTable().mutex);
    answerTable().stop = stop;
    m_isActive = true;
}

void SharedAnswers::end()
{
    if (!std::exchange(m_isActive, false))
        return;
    AnswerTable &table = answerTable();
    const std::scoped_lock lock(table.mutex);
    table.stop.reset();
    table.responses.clear();
    table.signIns.clear();
}

void SharedAnswers::forget()
{
    const std::scoped_lock lock(answerTable().mutex);
    answerTable().responses.clear();
}

Result<net::Response> SharedAnswers::respond(const QString &sender, const live::AwsCall &call,
                                             const std::stop_token &stop, const Question<net::Response> &send,
                                             bool (*isFinal)(const net::Response &))
{
    if (onlyDescribes(call)) {
        const QStringList key{
            sender, call.service, call.region, call.path,
            QString::fromUtf8(call.target + ' ' + call.headers.join(' ') + ' ' + call.body)};
        return askOnce(answerTable().responses, key.join(u'\n'), stop, send, isFinal);
    }
    Result<net::Response> response = send(stop);
    if (!onlyReads(call) && call.service != "sts"_L1)
        forget();
    return response;
}

Result<Access> SharedAnswers::signIn(const QString &who, const std::stop_token &stop,
                                     const Question<Access> &ask)
{
    return askOnce<Access>(answerTable().signIns, who, stop, ask, [](const Access &) { return true; });
}

} // namespace csis::cloud
