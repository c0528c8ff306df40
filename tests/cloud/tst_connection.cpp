// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Renewing keys, retrying and choosing the address, against a scripted service on loopback.
#include "tests/cloud/standin.h"
#include "tests/support/testmain.h"
#include "workers/cloud/resourceactions.h"
#include "workers/cloud/sharedanswers.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace csis;

class TestConnection : public QObject
{
    Q_OBJECT

    live::AwsKeys nextKeys() { return {u"KEY%1"_s.arg(++m_issued), u"secret"_s, {}, m_expires}; }

    cloud::AwsClient clientOf(const test::StandIn &service, const QString &maxAttempts = {})
    {
        QProcessEnvironment environment;
        environment.insert(u"AWS_ENDPOINT_URL"_s, service.url());
        environment.insert(u"NO_PROXY"_s, u"127.0.0.1"_s);
        environment.insert(u"AWS_MAX_ATTEMPTS"_s, maxAttempts);
        const auto renew = [this](const std::stop_token &) { return Result<live::AwsKeys>(nextKeys()); };
        return {{nextKeys(), environment, renew}, u"us-east-2"_s, {.pause = 1ms, .longestPause = 2ms}};
    }

    static test::Reply snapshot(const QByteArray &status)
    {
        return {200, "<R><snapshotSet><item><status>" + status + "</status></item></snapshotSet></R>"};
    }

    static test::StandIn::Script inTurn(QList<test::Reply> replies)
    {
        return [replies](const QByteArray &) mutable {
            return replies.size() > 1 ? replies.takeFirst() : replies.first();
        };
    }

    static void ignore(const QString &) {}

    int m_issued = 0;
    qint64 m_expires = 0;

private Q_SLOTS:
    void init() { m_expires = m_issued = 0; }

    void aSnapshotOutlivesItsKeysAndAnOutage()
    {
        const test::Reply expired = test::ec2Fault(400, "RequestExpired", "x");
        const test::StandIn service(
            inTurn(QList{snapshot("pending"), expired, snapshot("pending"), expired} +
                   QList<test::Reply>(6, test::Reply{.mode = test::Reply::Mode::Drop}) +
                   QList<test::Reply>(6, test::Reply{502, "Bad gateway"}) + QList{snapshot("completed")}));
        QVERIFY(cloud::awaitSnapshot(clientOf(service), u"snap-1"_s, ignore));
        QVERIFY(service.requests().last().contains("Credential=KEY3/"));
    }

    void anAnswerIsSharedOnlyWhileItCanBeTrusted()
    {
        const test::StandIn service(inTurn({{503, "busy"}, {200, "<R/>"}}));
        m_expires = QDateTime::currentSecsSinceEpoch() + 5; // so that each request has other keys
        const cloud::AwsClient client = clientOf(service, u"1"_s);
        const auto sendsAgain = [&](const cloud::AwsClient &sender) {
            const int before = service.count("DescribeVpcs");
            std::ignore = sender.ask({u"ec2"_s, u"DescribeVpcs"_s, {}});
            return service.count("DescribeVpcs") > before;
        };
        cloud::SharedAnswers answers;
        answers.begin({});
        QVERIFY(sendsAgain(client));
        QVERIFY(sendsAgain(client)); // the first response was an outage
        QVERIFY(!sendsAgain(client));
        QVERIFY(sendsAgain(clientOf(service))); // its keys may be those of another account

        QVERIFY(client.ask({u"ec2"_s, u"CreateTags"_s, {}}));
        QVERIFY(sendsAgain(client));
        QVERIFY(client.pause(0ms));
        QVERIFY(sendsAgain(client));

        for (int turn = 0; turn < 2; ++turn)
            QVERIFY(client.get(u"s3"_s, u"bucket/lab.tfstate"_s));
        QCOMPARE(service.count("lab.tfstate"), 2);

        QVERIFY(!sendsAgain(client));
        answers.end();
        QVERIFY(sendsAgain(client));
        QVERIFY(sendsAgain(client));
    }

    void keysThatNeverWorkAreRenewedOnce()
    {
        const test::StandIn service(inTurn({test::ec2Fault(401, "AuthFailure", "x")}));
        QCOMPARE(clientOf(service).vpcs().error().id, u"aws.session"_s);
        QCOMPARE(service.requests().size(), 2);
    }

    void keysAreRenewedBeforeTheyExpire()
    {
        const test::StandIn service(inTurn({snapshot("completed")}));
        m_expires = QDateTime::currentSecsSinceEpoch() + 5;
        QVERIFY(cloud::awaitSnapshot(clientOf(service), u"snap-1"_s, ignore));
        QVERIFY(service.requests().first().contains("Credential=KEY2/"));
    }

    void throttlingGetsMoreAttemptsUnlessTheUserSetsThem()
    {
        const test::StandIn service(inTurn({test::ec2Fault(400, "LimitExceededException", "x")}));
        QVERIFY(!clientOf(service).vpcs());
        QCOMPARE(service.requests().size(), 10);
        QVERIFY(!clientOf(service, u"3"_s).vpcs());
        QCOMPARE(service.requests().size(), 13);
    }

    void aKeyIsDeletedAgain_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<int>("failures");
        QTest::addColumn<int>("deletions");
        QTest::newRow("transient") << "InternalError"_ba << 2 << 3;
        QTest::newRow("throttled for good") << "SlowDown"_ba << 99 << 10;
        QTest::newRow("denied") << "AccessDenied"_ba << 99 << 1;
    }

    void aKeyIsDeletedAgain()
    {
        QFETCH(const QByteArray, code);
        QFETCH(const int, failures);
        int sent = 0;
        const test::StandIn service([&](const QByteArray &request) -> test::Reply {
            if (request.startsWith("GET"))
                return {200, sent > failures ? "<L/>" : "<L><Version><Key>a</Key></Version></L>"};
            const QByteArray error = "<Error><Key>a</Key><Code>" + code + "</Code></Error>";
            return {200, "<DeleteResult>" + (++sent <= failures ? error : QByteArray()) + "</DeleteResult>"};
        });
        QCOMPARE(cloud::emptyBucket(clientOf(service), u"files"_s, u"1"_s, ignore).has_value(),
                 failures < 99);
        QTEST(sent, "deletions");
    }

    void theMostSpecificAddressCounts()
    {
        QProcessEnvironment environment;
        const auto efs = [&](const QString &region = u"eu-west-1"_s) {
            return cloud::AwsConnection({{}, environment}, region)
                .urlOf({.service = u"efs"_s, .path = u"x"_s});
        };
        QCOMPARE(efs(u"example.com/"_s).error().id, u"aws.endpoint"_s);
        environment.insert(u"AWS_ENDPOINT_URL"_s, u"http://all:2/"_s);
        QCOMPARE(*efs(), u"http://all:2/x"_s);
        environment.insert(u"AWS_ENDPOINT_URL_EFS"_s, u"http://efs:3"_s);
        QCOMPARE(*efs(), u"http://efs:3/x"_s);
        environment.insert(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s, u"true"_s);
        QCOMPARE(*efs(), u"https://elasticfilesystem.eu-west-1.amazonaws.com/x"_s);
    }

    void aHeaderStaysOneLine()
    {
        const test::StandIn service(inTurn({snapshot("completed")}));
        QCOMPARE(clientOf(service).call({.service = u"s3"_s, .headers = {"A: b\r\nC: d"}}).error().id,
                 u"http.request"_s);
        QCOMPARE(service.requests().size(), 0);
    }
};

CSIS_TEST_MAIN(TestConnection)
#include "tst_connection.moc"
