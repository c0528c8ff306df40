// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Discovery against simulated AWS responses, and the lease in a local record store.
#include "core/live/awsxml.h"
#include "core/stateless/children.h"
#include "core/stateless/inventory.h"
#include "tests/support/testmain.h"
#include "workers/stateless/lease.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace csis;
using namespace csis::stateless;

class TestDiscovery : public QObject
{
    Q_OBJECT
    static Inventory discovered(const Transport &transport, const QSet<QString> &exhaustive = {})
    {
        Lister lister(transport, {{u"@estate"_s, u"lab"_s}});
        Inventory inventory;
        return discover(lister, {}, {u"lab"_s, {u"aws_sqs_queue"_s}, exhaustive, {}}, inventory)
                   ? inventory
                   : Inventory();
    }

private Q_SLOTS:
    void snapshotsAreOwnAndPaged()
    {
        QByteArrayList sent;
        Lister lister(
            [&](const ApiRequest &request) -> QByteArray {
                sent.append(request.body);
                return "<DescribeSnapshotsResponse><snapshotSet><item><snapshotId>snap-" +
                       QByteArray::number(sent.size()) + "</snapshotId></item></snapshotSet>" +
                       (sent.size() == 1 ? "<nextToken>a&amp;b</nextToken>" : "") +
                       "</DescribeSnapshotsResponse>";
            },
            {{u"@estate"_s, u"lab"_s}});
        const auto items = lister.list(rowOf(u"aws_ebs_snapshot"_s)->listings.first());
        QVERIFY(items);
        QCOMPARE(items->size(), 2);
        QCOMPARE(items->last().id, u"snap-2"_s);
        QCOMPARE(sent.first(), "Action=DescribeSnapshots&Filter.1.Name=tag%3Atofu-estate&Filter.1.Value.1="
                               "lab&Owner.1=self&Version=2016-11-15");
        QVERIFY(sent.last().contains("&NextToken=a%26b&"));
    }

    void aBrokenResponseIsNotAnEmptyList()
    {
        for (
            const QByteArray &body :
            {""_ba, "<html/>"_ba, "<DescribeVpcsResponse/>"_ba, "<DescribeVolumesResponse/>"_ba,
             "<DescribeVolumesResponse><volumeSet>"_ba,
             "<DescribeVolumesResponse><volumeSet><item><size>1</size></item></volumeSet></DescribeVolumesResponse>"_ba}) {
            const Inventory inventory = discovered([&](const ApiRequest &) { return body; });
            QVERIFY2(inventory.gaps.contains(u"aws_ebs_volume"_s) &&
                         inventory.gaps.contains(u"aws_efs_file_system"_s),
                     body.constData());
        }
    }

    void rootVolumesAndDeletedVolumesAreSkipped()
    {
        const auto volume = [](const QByteArray &id, const QByteArray &more) -> QByteArray {
            return "<item><volumeId>" + id +
                   "</volumeId><tagSet><item><key>tofu-estate</key><value>lab</value></item></tagSet>" +
                   more + "</item>";
        };
        const Inventory inventory = discovered([&](const ApiRequest &) -> QByteArray {
            return "<DescribeVolumesResponse><volumeSet>" + volume("vol-1", "<status>deleting</status>") +
                   volume("vol-2", "") +
                   volume("vol-3", "<attachmentSet><item><deleteOnTermination>true</deleteOnTermination></"
                                   "item></attachmentSet>") +
                   "</volumeSet></DescribeVolumesResponse>";
        });
        QCOMPARE(inventory.owned.size(), 1);
        QCOMPARE(inventory.owned.first().id, u"vol-2"_s);
    }

    void aListThatReliesOnTheIndexIsMarked()
    {
        const Transport lagging = [](const ApiRequest &request) -> QByteArray {
            QByteArrayList urls;
            for (int i = 0; i < 60; ++i)
                urls.append("\"q" + QByteArray::number(i) + '"');
            if (request.action == "ListQueues"_L1)
                return "{\"QueueUrls\":[" + urls.join(',') + "]}";
            return request.body.contains("q59")
                       ? "{\"Tags\":{\"tofu-estate\":\"lab\",\"tofu-address\":\"aws_sqs_queue.a\"}}"
                       : "{}";
        };
        const QSet<QString> queues{u"aws_sqs_queue"_s};
        QCOMPARE(discovered(lagging).indexedOnly, queues);
        QCOMPARE(discovered(lagging, queues).owned.value(0).id, u"q59"_s);
    }

    void aRuleHasOneKeyForEachSource()
    {
        const QJsonObject rule{{u"security_group_id"_s, u"sg-1"_s},
                               {u"type"_s, u"ingress"_s},
                               {u"protocol"_s, u"6"_s},
                               {u"from_port"_s, 0},
                               {u"to_port"_s, 22},
                               {u"self"_s, true},
                               {u"cidr_blocks"_s, QJsonArray{u"10.0.0.0/8"_s}}};
        QCOMPARE(childKeys(*rowOf(u"aws_security_group_rule"_s), rule),
                 (QStringList{u"sg-1_ingress_tcp_0_22_10.0.0.0/8"_s, u"sg-1_ingress_tcp_0_22_sg-1"_s}));
    }

    void errorsOfEachProtocolAreRead()
    {
        QCOMPARE(live::readFault("{\"__type\":\"com.amazon#ThrottlingException\",\"message\":\"slow\"}").code,
                 u"ThrottlingException"_s);
        QCOMPARE(live::readFault("{\"ErrorCode\":\"FileSystemNotFound\",\"Message\":\"gone\"}").message,
                 u"gone"_s);
        QCOMPARE(live::readFault("<Error><Code>NoSuchBucket</Code><Message>gone</Message></Error>").code,
                 u"NoSuchBucket"_s);
    }

    void aLeaseIsExclusiveUntilReleasedOrExpired()
    {
        const QTemporaryDir folder;
        const auto store = RecordStore::open(folder.path(), {}, {}, 1).value();
        const QString key = u"lab/lease.json"_s;
        {
            Lease first(store, u"lab"_s);
            QVERIFY(first.acquire([] {}));
            QVERIFY(!Lease(store, u"lab"_s).acquire([] {}));
            QVERIFY(Lease(store, u"other"_s).acquire([] {}));
        }
        std::atomic<bool> lost = false;
        Lease second(store, u"lab"_s, 1s);
        QVERIFY(second.acquire([&lost] { lost = true; }));
        QVERIFY(QTest::qWaitFor([&] {
            return store
                ->putIf(key, "{\"token\":\"killed\",\"expires\":\"2020-01-01T00:00:00Z\"}",
                        store->get(key)->version)
                .value();
        }));
        QTRY_VERIFY(lost);
        QVERIFY(Lease(store, u"lab"_s).acquire([] {}));
    }

    void concurrentRecordsAreMerged()
    {
        const QTemporaryDir folder;
        const auto store = RecordStore::open(folder.path(), {}, {}, 1).value();
        const QJsonObject record{{u"instance"_s, QJsonObject()}};
        const Records base{{u"random_id.old"_s, record}};
        QVERIFY(store->save(u"lab"_s, {}, {{u"random_id.old"_s, record}, {u"random_id.theirs"_s, record}}));
        QVERIFY(store->save(u"lab"_s, base, {{u"random_id.ours"_s, record}}));
        QCOMPARE(store->load(u"lab"_s)->keys(), (QStringList{u"random_id.ours"_s, u"random_id.theirs"_s}));
        QVERIFY(!decodeRecords(encodeRecords(base, u"lab"_s), u"other"_s));
        QVERIFY(!decodeRecords(encodeRecords(base, u"lab"_s).chopped(5), u"lab"_s));
    }
};

CSIS_TEST_MAIN(TestDiscovery)
#include "tst_discovery.moc"
