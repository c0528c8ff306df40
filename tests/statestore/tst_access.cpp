// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Which addresses are states, which ids they have, and who may do what with them.
#include "core/statestore/service.h"
#include "core/yaml/record.h"
#include "tests/support/countingrandom.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::statestore;

namespace {

const QByteArray deployment = "project1/example-123e4567-e89b-42d3-a456-426614174000";
const QByteArray hosting = "project1/example-hosting-provider";
const QByteArray idSecret = "fake-secret";

QByteArray basic(const QByteArray &user, const QByteArray &password)
{
    return "Basic " + (user + ':' + password).toBase64();
}

} // namespace

class StateAccess : public QObject
{
    Q_OBJECT
private:
    PasswordBook m_book;
    Front m_front{AccessRules::standard(), idSecret, false};

    int statusOf(const QByteArray &method, const QByteArray &target, const QByteArray &authorization) const
    {
        const auto admission = m_front.admit({method, target, authorization, {}}, m_book);
        if (!admission)
            return admission.error().status;
        return isPassword(admission->credential, admission->hash) ? 200 : 401;
    }

private Q_SLOTS:
    void initTestCase()
    {
        test::CountingRandom random;
        for (const char *user : {"cd", "workstation-ada", "stranger"})
            m_book.set(user, *hashPassword(QByteArray("pass of ") + user, 10, random));
    }

    // Whoever comes from terraform-backend finds his states under the ids that they had.
    void ids_data()
    {
        QTest::addColumn<QByteArray>("secret");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("id");
        QTest::newRow("another secret") << QByteArray("some-random-secret") << QByteArray("project1/example")
                                        << QByteArray("d82238e1158b32f0b445c5da058608a8c1d83551f890b19b7e90d78cce1a808d");
        QTest::newRow("the usual") << idSecret << QByteArray("project1/example") << QByteArray("8bbc7ef6a622ac9d9d935a63c32ab95045b07ea74b1e98addcc7184bd8241968");
        QTest::newRow("hyphens") << idSecret << hosting << QByteArray("df545143107d95e057cc362a4fd69512ebac1de65ed3a96b154282cabd5ac3d4");
        QTest::newRow("addresses") << idSecret << QByteArray(hosting + "-addresses") << QByteArray("a9f6f466e06338ccdacd2167827660321794b39f583fadc02b9226f5d84a4a8d");
    }
    void ids()
    {
        QFETCH(QByteArray, secret);
        QFETCH(QByteArray, path);
        QTEST(stateId(*readPath(path), secret), "id");
    }

    void addresses_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<bool>("isState");
        const auto row = [](const char *target, bool isState) { QTest::newRow(target) << QByteArray(target) << isState; };
        row("/state/project1/example", true);
        row("/state/project1/example?ID=a-b&tenant=t1", true);
        row("/state/project1/example?tenant=t1", true);
        row("/state/project1/example?ID=a&ID=b", false);
        row("/state/project1/example/", false);
        row("/state/project1//example", false);
        row("//state/project1/example", false);
        row("/state/./project1/example", false);
        row("/state/project1/..", false);
        row("/state/project1/../project1/example", false);
        row("/State/project1/example", false);
        row("/state/Project1/example", false);
        row("/state/project1/EXAMPLE", false);
        row("/state/project1%2Fexample", false);
        row("/state/project1/exampl%65", false);
        row("/state/project1/%2e%2e", false);
        row("/state/project1/a%00", false);
        row("/state/project1/a+b", false);
        row("/state/project1/a%20b", false);
        row("/state/project1", false);
        row("/state/a/b/c", true);
        row("/state/a/lock", true);
        row("/state/a/b/lock/lock", false);
        row("/state/1/2/3/4/5/6/7/8/9/10/11/12/13", false);
        row("/state", false);
        row("/", false);
        row("*", false);
        row("http://elsewhere/state/project1/example", false);
        QTest::newRow("a slash in too many bytes") << QByteArray("/state/project1/\xc0\xaf") << false;
        QTest::newRow("128 letters") << QByteArray("/state/project1/" + QByteArray(128, 'a')) << true;
        QTest::newRow("129 letters") << QByteArray("/state/project1/" + QByteArray(129, 'a')) << false;
    }
    void addresses()
    {
        QFETCH(QByteArray, target);
        QFETCH(bool, isState);
        QCOMPARE(matchRoute("GET", target).has_value(), isState);
        for (const QByteArray method : {"GET", "POST", "DELETE", "LOCK", "UNLOCK"})
            QCOMPARE(statusOf(method, target, {}), isState ? 401 : method == "GET" ? 400 : 404);
    }

    void upperCaseWhereItIsAskedFor()
    {
        QVERIFY(matchRoute("GET", "/state/Team/Example", true));
        QVERIFY(!matchRoute("GET", "/STATE/Team/Example", true));
    }

    void lockIdOfTheAddress()
    {
        QCOMPARE(matchRoute("GET", "/state/a/b?tenant=t1&ID=f0%2D1")->query.value("ID"), QByteArray("f0-1"));
        QCOMPARE(matchRoute("GET", "/state/a/b?id=f0")->query.value("ID"), QByteArray());
    }

    // What each deployer may do, method by method.
    void permissions_data()
    {
        QTest::addColumn<QByteArray>("user");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("methods");
        const QByteArray all = "GET POST DELETE LOCK UNLOCK";
        for (const char *deployer : {"cd", "workstation-ada"}) {
            const QByteArray name = deployer;
            QTest::addRow("%s, hosting", deployer) << name << hosting << all;
            QTest::addRow("%s, addresses", deployer) << name << QByteArray(hosting + "-addresses") << all;
            QTest::addRow("%s, another project", deployer) << name << QByteArray("team/web") << all;
            QTest::addRow("%s, a deployment", deployer) << name << deployment << QByteArray();
            QTest::addRow("%s, a part of a deployment", deployer) << name << QByteArray(deployment + "-web") << QByteArray();
            QTest::addRow("%s, nearly a deployment", deployer) << name << QByteArray("project1/example-123e4567") << all;
        }
        QTest::newRow("operator, a deployment") << QByteArray("operator") << deployment << all;
        QTest::newRow("operator, a part of a deployment") << QByteArray("operator") << QByteArray(deployment + "-web") << all;
        QTest::newRow("operator, addresses") << QByteArray("operator") << QByteArray(hosting + "-addresses") << QByteArray("GET");
        QTest::newRow("operator, hosting") << QByteArray("operator") << hosting << QByteArray();
        QTest::newRow("operator, another state") << QByteArray("operator") << QByteArray("project1/example") << QByteArray();
        QTest::newRow("operator, another project") << QByteArray("operator") << QByteArray("team/web") << QByteArray();
        // The id of these is that of a path above, so they would be a way around the rules.
        const QByteArray alias = "project1-example/123e4567-e89b-42d3-a456-426614174000";
        QCOMPARE(stateId(*readPath(alias), idSecret), stateId(*readPath(deployment), idSecret));
        QTest::newRow("cd, a deployment by another spelling") << QByteArray("cd") << alias << QByteArray();
        QTest::newRow("operator, hosting by another spelling") << QByteArray("operator") << QByteArray("project1-example/hosting-provider") << QByteArray();
    }
    void permissions()
    {
        QFETCH(QByteArray, user);
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, methods);
        for (const QByteArray method : {"GET", "POST", "DELETE", "LOCK", "UNLOCK"}) {
            const bool isAllowed = methods.split(' ').contains(method);
            // Without permission it is 403 whatever the password; with it a wrong one is 401.
            QCOMPARE(statusOf(method, "/state/" + path, basic(user, "wrong")), isAllowed ? 401 : 403);
            if (isAllowed && user != "operator")
                QCOMPARE(statusOf(method, "/state/" + path, basic(user, "pass of " + user)), 200);
        }
    }

    void whoIsNobody_data()
    {
        QTest::addColumn<QByteArray>("authorization");
        QTest::newRow("no credential") << QByteArray();
        QTest::newRow("wrong password") << basic("cd", "nope");
        QTest::newRow("empty password") << basic("cd", "");
        QTest::newRow("no user") << basic("", "pass of cd");
        QTest::newRow("unknown user") << basic("mallory", "x");
        QTest::newRow("a user that no rule knows") << basic("stranger", "pass of stranger");
        QTest::newRow("a person with capitals") << basic("workstation-Ada", "pass of workstation-ada");
        QTest::newRow("a person without a name") << basic("workstation-", "x");
        QTest::newRow("not base64") << QByteArray("Basic !!!");
        QTest::newRow("no colon") << QByteArray("Basic " + QByteArray("cd").toBase64());
        QTest::newRow("another scheme") << QByteArray("Bearer abc");
        QTest::newRow("a zero byte") << basic("cd", QByteArray("pass of cd\0", 11));
        QTest::newRow("a long password") << basic("cd", QByteArray(4000, 'x'));
    }
    void whoIsNobody()
    {
        QFETCH(QByteArray, authorization);
        QCOMPARE(statusOf("GET", "/state/team/web", authorization), 401);
    }

    void operatorWithoutAPassword() { QCOMPARE(statusOf("GET", "/state/" + deployment, basic("operator", "x")), 401); }
    void schemeInAnyCase() { QCOMPARE(statusOf("GET", "/state/team/web", "bAsIc " + QByteArray("cd:pass of cd").toBase64()), 200); }

    void otherMethods()
    {
        for (const char *method : {"OPTIONS", "HEAD", "PROPFIND", "lock", "TRACE"})
            QCOMPARE(statusOf(method, "/state/team/web", basic("cd", "pass of cd")), 405);
        QCOMPARE(statusOf("PUT", "/elsewhere", basic("cd", "pass of cd")), 404);
    }

    // Groups with other names write their own rules.
    void ownRules()
    {
        const auto rules = AccessRules::read(*yaml::readRecord("- users: [alice, bob]\n  all: [team/<name>]\n  never: [team/vault]\n"
                                                               "- users: [robot-<person>]\n  read: [<name>/<name>]\n"
                                                               "- users: [alice]\n  all: [team-two/<name>]\n"));
        QVERIFY(rules);
        const auto may = [&rules](const char *user, Method method, const char *path) { return rules->permits(user, method, *readPath(path)); };
        QVERIFY(may("alice", Method::Lock, "team/web"));
        QVERIFY(!may("alice", Method::Get, "team/vault"));
        QVERIFY(may("alice", Method::Post, "team-two/web"));
        QVERIFY(!may("bob", Method::Get, "team-two/web"));
        QVERIFY(!may("bob", Method::Get, "team/two-web")); // its id is that of team-two/web
        QVERIFY(may("robot-7", Method::Get, "other/web"));
        QVERIFY(!may("robot-7", Method::Unlock, "other/web"));
        QVERIFY(!may("carol", Method::Get, "team/web"));
        QVERIFY(!rules->knows("carol"));
    }

    // Paths that share their id with others, where no rule says whose it is.
    void ambiguous()
    {
        const auto rules = AccessRules::read(*yaml::readRecord("- users: [web]\n  all: [<name>/web]\n- users: [ops]\n  all: [<name>/prod-web, vault/<name>]\n"));
        const auto isAmbiguous = [&rules](const char *path) { return rules->isAmbiguous(*readPath(path)); };
        QVERIFY(isAmbiguous("team-prod/web"));
        QVERIFY(isAmbiguous("team/prod-web"));
        QVERIFY(!isAmbiguous("team/web"));
        QVERIFY(!isAmbiguous("vault/prod-web"));
        const Front front(*rules, idSecret, false);
        const auto admission = front.admit({"GET", "/state/team-prod/web", basic("web", "x"), {}}, m_book);
        QVERIFY(admission && admission->call.isAmbiguous);
    }

    void faultyRules_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("none") << QByteArray("[]");
        QTest::newRow("nobody") << QByteArray("- all: [a/b]");
        QTest::newRow("an unknown gap") << QByteArray("- {users: [a], all: [a/<file>]}");
        QTest::newRow("no path") << QByteArray("- {users: [a], all: [a]}");
        QTest::newRow("an unknown key") << QByteArray("- {users: [a], write: [a/b]}");
        QTest::newRow("no list") << QByteArray("- {users: a, all: [a/b]}");
    }
    void faultyRules()
    {
        QFETCH(QByteArray, text);
        QVERIFY(!AccessRules::read(*yaml::readRecord(text)));
    }
};

CSIS_TEST_MAIN(StateAccess)
#include "tst_access.moc"
