// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/guards.h"
#include "tests/gate/plans.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

QByteArray inlineRule(const char *protocol, int from, int to, const char *ranges = R"("10.0.0.0/8")")
{
    return u"{'protocol':'%1','from_port':%2,'to_port':%3,'cidr_blocks':[%4],'ipv6_cidr_blocks':[],"
           "'prefix_list_ids':[],'security_groups':null,'self':false,'description':''}"_s
               .arg(QString::fromLatin1(protocol))
               .arg(from)
               .arg(to)
               .arg(QString::fromLatin1(ranges))
               .replace(u'\'', u'"')
               .toUtf8();
}

} // namespace

class TestTraffic : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyNewTrafficIsAnExposure_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QString>("losses"); // rule, then the ports that the text names
        const QByteArray ssh = inlineRule("tcp", 22, 22);
        const auto sshWith = [&](const char *part, const char *other) {
            return QByteArray(ssh).replace(part, other);
        };
        const auto row = [](const char *name, const QByteArray &before, const QByteArray &after,
                            const char *losses) {
            QTest::newRow(name) << before << after << QString::fromLatin1(losses);
        };
        row("description", ssh, sshWith(R"("description":"")", R"("description":null)"), "");
        row("regrouped", inlineRule("tcp", 22, 22, R"("10.0.0.0/8","1.1.1.1/32")"),
            ssh + ',' + inlineRule("tcp", 22, 22, R"("1.1.1.1/32")"), "");
        row("closed", ssh + ',' + inlineRule("tcp", 5432, 5432), ssh, "ingress-gone=tcp 5432");
        row("opened", ssh, ssh + ',' + inlineRule("udp", 22, 22), "ingress=udp 22");
        row("fewer addresses", inlineRule("tcp", 22, 22, R"("10.0.0.0/8","1.1.1.1/32")"), ssh,
            "ingress-gone=tcp 22");
        row("two more addresses", ssh, inlineRule("tcp", 22, 22, R"("10.0.0.0/8","1.1.1.1/32","2.2.2.2/32")"),
            "ingress=tcp 22");
        row("no longer public", inlineRule("tcp", 22, 22, R"("0.0.0.0/0")"), ssh, "ingress-gone=tcp 22");
        row("now public", ssh, inlineRule("tcp", 22, 22, R"("0.0.0.0/0")"), "ingress=tcp 22");
        row("narrower range", inlineRule("tcp", 1, 65535), ssh, "ingress-gone=tcp 1-65535");
        row("lower start", ssh, inlineRule("tcp", 21, 22), "ingress=tcp 21-22");
        row("higher end", ssh, inlineRule("tcp", 22, 23), "ingress=tcp 22-23");
        row("one protocol of all", inlineRule("-1", 0, 0), ssh, "ingress-gone=all protocols");
        row("all protocols", ssh, inlineRule("-1", 0, 0), "ingress=all protocols");
        row("ICMP has no ranges", inlineRule("icmp", 0, 8), inlineRule("icmp", 3, 4),
            "ingress=icmp ingress-gone=icmp");
        row("itself", ssh, sshWith("false", "true"), "ingress=tcp 22");
        row("IPv6 beside public IPv4", inlineRule("-1", 0, 0, R"("0.0.0.0/0")"),
            inlineRule("-1", 0, 0, R"("0.0.0.0/0")")
                .replace(R"(6_cidr_blocks":[])", R"(6_cidr_blocks":["::/0"])"),
            "ingress=all protocols");
        row("unknown list", ssh, sshWith(R"("security_groups":null,)", ""), "ingress= ingress-gone=tcp 22");
        row("unknown element", ssh, sshWith(R"("security_groups":null)", R"("security_groups":[null])"),
            "ingress= ingress-gone=tcp 22");
    }

    void onlyNewTrafficIsAnExposure()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        const QByteArray change = test::updateOf("aws_security_group", R"({"ingress":[)" + before + "]}",
                                                 R"({"ingress":[)" + after + "]}");
        const Result<gate::Plan> plan = gate::readPlan(test::planOf(change), {true, false});
        QVERIFY(plan);
        QStringList losses;
        for (const gate::Loss &loss : plan->changes.first().losses)
            losses.append(loss.rule + u'=' + loss.text.section(u": "_s, 1));
        QTEST(losses.join(u' '), "losses");
    }
};

CSIS_TEST_MAIN(TestTraffic)
#include "tst_traffic.moc"
