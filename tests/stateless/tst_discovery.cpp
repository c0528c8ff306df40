// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Discovery against simulated AWS responses, and the lease in a local record store.
#include "core/live/awsxml.h"
#include "core/stateless/children.h"
#include "core/stateless/inventory.h"
#include "core/stateless/otherregions.h"
#include "core/stateless/readback.h"
#include "core/stateless/unowned.h"
#include "core/stateless/untag.h"
#include "tests/support/testmain.h"
#include "workers/stateless/recordfile.h"
#include "workers/store/awssite.h"
#include "workers/store/lease.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace csis;
using namespace csis::stateless;

namespace {

// Responds by action name. Any other request is denied.
struct SimulatedAws
{
    QMap<QString, Result<QByteArray>> responses{{u"GetResources"_s, "{}"_ba}};
    QMultiMap<QString, ApiRequest> sent;

    void xml(const QByteArray &action, const QByteArray &contents)
    {
        responses[QString::fromLatin1(action)] =
            QByteArray('<' + action + "Response>" + contents + "</" + action + "Response>");
    }

    // Only the code may decide what happens, so the message is replaced.
    void fail(const QString &action, const QString &code, const QString &message = u"placeholder"_s)
    {
        Error error = responseBody({}, net::Response{400, "{\"__type\":\"" + code.toUtf8() + "\"}"}).error();
        error.message = message;
        responses[action] = std::unexpected(error);
    }

    Transport transport()
    {
        return [this](const ApiRequest &request) {
            sent.insert(request.action, request);
            return responses.value(request.action, failure(u"aws.fault"_s, u"AccessDenied"_s));
        };
    }

    Inventory inventory(const QSet<QString> &declared)
    {
        sent.clear();
        Lister lister(transport(), {{u"@estate"_s, u"lab"_s}, {u"@partition"_s, u"aws"_s}});
        Inventory found;
        return discover(lister, {}, {u"lab"_s, declared, {}, {}}, found) ? found : Inventory();
    }

    QList<UnownedResource> unowned(const QString &type)
    {
        Lister lister(transport(), {});
        return listUnowned(lister, *rowOf(type), u"lab"_s).value_or(QList<UnownedResource>());
    }

    QList<ChildResource> children(const QString &type, const QJsonObject &arguments,
                                  const QJsonObject &parent = {})
    {
        Lister lister(transport(), {});
        QList<ChildResource> all;
        for (const Listing &listing : rowOf(type)->listings)
            all += listChildren(lister, *rowOf(type), listing, arguments, parent).value();
        return all;
    }
};

QByteArray ec2Tags(const QByteArray &estate, const QByteArray &address)
{
    return "<tagSet><item><key>tofu-estate</key><value>" + estate +
           "</value></item><item><key>tofu-address</key><value>" + address + "</value></item></tagSet>";
}

} // namespace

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

    void ec2TagsOnlyDecideAboutUndeclaredTypes()
    {
        SimulatedAws aws;
        aws.xml("DescribeVpcs",
                "<vpcSet><item><vpcId>vpc-1</vpcId>" + ec2Tags("lab", "aws_vpc.a") + "</item></vpcSet>");
        QCOMPARE(aws.inventory({}).owned.size(), 1); // DescribeTags is denied
        aws.xml("DescribeTags", "<tagSet/>");        // it lags
        QCOMPARE(aws.inventory({u"aws_vpc"_s}).owned.size(), 1);
        aws.xml("DescribeTags", "<tagSet><item><resourceId>vpc-1</resourceId></item></tagSet>");
        QCOMPARE(aws.inventory({u"aws_vpc"_s}).owned.size(), 1);
        QVERIFY(!aws.sent.contains(u"DescribeSubnets"_s));
        QCOMPARE(aws.inventory({}).owned.size(), 1);
        QCOMPARE(aws.inventory({u"aws_default_vpc"_s}).owned.value(0).type, u"aws_vpc"_s);
    }

    void globalServicesAreListedIfDeclaredOrIndexed()
    {
        SimulatedAws aws;
        const QString zone = u"aws_route53_zone"_s; // its listing is denied, so an attempt leaves a gap
        QVERIFY(!aws.inventory({}).gaps.contains(zone));
        QVERIFY(aws.inventory({zone}).gaps.contains(zone));
        aws.responses[u"GetResources"_s] =
            "{\"ResourceTagMappingList\":[{\"ResourceARN\":\"arn:aws:route53:::hostedzone/Z\"}]}"_ba;
        QVERIFY(aws.inventory({}).gaps.contains(zone));
        aws.responses.clear();
        QVERIFY(aws.inventory({}).gaps.contains(zone));
    }

    void otherRegionsAreSearchedAsFarAsTheyAnswer()
    {
        std::map<QString, SimulatedAws> regions;
        const auto check = [&regions] {
            return checkOtherRegions({u"r1"_s, u"123456789012"_s}, {u"lab"_s, {u"aws_vpc"_s}, {}, {}},
                                     [&regions](const QString &name) { return regions[name].transport(); });
        };
        const auto outcome = [&check] {
            const Result<QStringList> notes = check();
            return notes ? notes->join(u'\n') : notes.error().id;
        };
        QVERIFY(outcome().contains("another region: AccessDenied"_L1));
        regions[u"r1"_s].xml(
            "DescribeRegions",
            "<regionInfo><item><regionName>r1</regionName></item><item><regionName>r2</regionName></item>"
            "<item><regionName>r3</regionName></item></regionInfo>");
        QCOMPARE(outcome(), QString());
        QCOMPARE(regions[u"r3"_s].sent.keys(), QStringList{u"GetResources"_s});

        // The index has a VPC, which first cannot be listed and then turns out to be deleted.
        regions[u"r3"_s].responses[u"GetResources"_s] =
            R"({"ResourceTagMappingList":[{"ResourceARN":"arn:aws:ec2:r3:123456789012:vpc/vpc-1"}]})"_ba;
        QVERIFY(outcome().contains("exists in r3: AccessDenied"_L1));
        regions[u"r3"_s].xml("DescribeVpcs", "<vpcSet/>");
        regions[u"r3"_s].xml("DescribeTags", "<tagSet/>");
        QCOMPARE(outcome(), QString());
        regions[u"r2"_s].fail(u"GetResources"_s, u"AccessDeniedException"_s);
        QVERIFY(outcome().contains("exists in r2: placeholder"_L1));

        regions[u"r3"_s].xml("DescribeVpcs",
                             "<vpcSet><item><vpcId>vpc-1</vpcId><tagSet><item><key>tofu-estate</key>"
                             "<value>lab</value></item></tagSet></item></vpcSet>");
        QCOMPARE(outcome(), u"stateless.other-region"_s);
        regions[u"r2"_s].responses[u"GetResources"_s] = failure(u"http.connect"_s, u"no route"_s);
        QVERIFY(outcome().contains("exists in r2, r3: no route"_L1));
        regions[u"r2"_s].responses[u"GetResources"_s] = failure(u"http.cancelled"_s, u"stopped"_s);
        QCOMPARE(outcome(), u"http.cancelled"_s);
    }

    void rolesAreReadOneByOneOnlyIfTheSummaryIsDenied()
    {
        const QByteArray tags =
            "<Tags><member><Key>tofu-estate</Key><Value>lab</Value></member>"
            "<member><Key>tofu-address</Key><Value>aws_iam_role.a</Value></member></Tags>";
        SimulatedAws aws;
        aws.xml("ListRoles", "<Roles><member><RoleName>a</RoleName></member></Roles>");
        aws.xml("ListRoleTags", tags);
        QCOMPARE(aws.inventory({}).owned.size(), 1);
        QVERIFY(!aws.inventory({}).gaps.contains(u"aws_iam_role"_s));
        aws.xml("GetAccountAuthorizationDetails",
                "<RoleDetailList><member><RoleName>a</RoleName>" + tags + "</member></RoleDetailList>");
        QCOMPARE(aws.inventory({}).owned.size(), 1);
        QCOMPARE(aws.sent.count(u"GetAccountAuthorizationDetails"_s), 1);
        QVERIFY(!aws.sent.contains(u"ListRoles"_s));
    }

    void cloudControlPropertiesMustBeReadable()
    {
        const QString type = u"aws_backup_plan"_s;
        SimulatedAws aws;
        const auto describe = [&aws](const QString &properties) {
            aws.responses[u"GetResource"_s] =
                QJsonDocument(
                    QJsonObject{{u"ResourceDescription"_s, QJsonObject{{u"Properties"_s, properties}}}})
                    .toJson();
        };
        aws.responses[u"ListResources"_s] = "{\"ResourceDescriptions\":[{\"Identifier\":\"p\"}]}"_ba;
        describe(
            u"{\"BackupPlanId\":\"p\",\"BackupPlanTags\":{\"tofu-estate\":\"lab\",\"tofu-address\":\"aws_backup_plan.a\"}}"_s);
        QCOMPARE(aws.inventory({type}).owned.value(0).id, u"p"_s);
        describe(u"{\"BackupPlanId\":"_s);
        QVERIFY(aws.inventory({type}).gaps.contains(type));
    }

    void cloudControlListsWithinEachParent()
    {
        Lister lister(
            [](const ApiRequest &request) -> QByteArray {
                const QString model = QJsonDocument::fromJson(request.body)["ResourceModel"_L1].toString();
                const QByteArray parent =
                    QJsonDocument::fromJson(model.toUtf8())["ApplicationId"_L1].toString().toUtf8();
                if (parent.isEmpty())
                    return R"({"ResourceDescriptions":[{"Identifier":"a"},{"Identifier":"b"}]})";
                return R"({"ResourceDescriptions":[{"Identifier":")" + parent + R"(|p"}]})";
            },
            {});
        const auto items = lister.list(rowOf(u"aws_appconfig_configuration_profile"_s)->listings.first());
        QVERIFY(items);
        QCOMPARE(items->size(), 2);
        QCOMPARE(items->first().id, u"p:a"_s);
        QCOMPARE(items->last().id, u"p:b"_s);
    }

    void nestedItemsKnowWhatEnclosesThem()
    {
        SimulatedAws aws;
        aws.responses[u"GetResources"_s] = R"({"item":[{"id":"root"},{"id":"r","resourceMethods":{
            "ANY":{"httpMethod":"ANY"},
            "GET":{"httpMethod":"GET","methodIntegration":{"httpMethod":"POST"}}}}]})"_ba;
        const QJsonObject api{{u"rest_api_id"_s, u"a"_s}};
        QCOMPARE(aws.children(u"aws_api_gateway_method"_s, api).size(), 2);
        const QList<ChildResource> integrations = aws.children(u"aws_api_gateway_integration"_s, api);
        QCOMPARE(integrations.size(), 1);
        QCOMPARE(integrations.first().id, u"agi-a-r-GET"_s);
    }

    void cloudFrontFirewallsAreListedInOneRegion()
    {
        for (const QString &region : {u"us-east-1"_s, u"us-east-2"_s}) {
            SimulatedAws aws;
            aws.responses[u"ListWebACLs"_s] = "{}"_ba;
            Lister lister(aws.transport(), CloudPlace{region, {}}.context());
            for (const Listing &listing : rowOf(u"aws_wafv2_web_acl"_s)->listings)
                QVERIFY(lister.list(listing));
            QCOMPARE(aws.sent.size(), region == "us-east-1"_L1 ? 2 : 1);
        }
    }

    void icmpArgumentsAreOnlyVerifiableForIcmp()
    {
        const auto unverifiable = [](const QString &protocol, const QSet<QString> &written) {
            PlannedInstance rule;
            rule.after = {{u"protocol"_s, protocol}, {u"icmp_type"_s, 0}};
            return unverifiableArguments(*rowOf(u"aws_network_acl_rule"_s), rule, written);
        };
        const QString argument = u"icmp_type"_s;
        QVERIFY(unverifiable(u"icmp"_s, {argument}).isEmpty());
        QVERIFY(unverifiable(u"-1"_s, {}).isEmpty());
        QCOMPARE(unverifiable(u"-1"_s, {argument}), QStringList{argument});
    }

    void aUniqueNameIsFoundOnAnyPage()
    {
        Lister lister(
            [](const ApiRequest &request) -> QByteArray {
                const QByteArray page = request.path.contains("Marker=next"_L1) ? "2" : "1";
                return "<CachePolicyList><Items><CachePolicySummary><CachePolicy><Id>id" + page +
                       "</Id><CachePolicyConfig><Name>name" + page +
                       "</Name></CachePolicyConfig></CachePolicy></CachePolicySummary></Items>" +
                       (page == "1" ? "<NextMarker>next</NextMarker>" : "") + "</CachePolicyList>";
            },
            {});
        const TypeRow &row = *rowOf(u"aws_cloudfront_cache_policy"_s);
        const QList<ChildResource> found = listChildren(lister, row, row.listings.first(), {}).value();
        QCOMPARE(found.size(), 2);
        QCOMPARE(found.last().id, u"id2"_s);
        QCOMPARE(childKeys(row, found.last().attributes), QStringList{u"name2"_s});
    }

    void defaultsAreNotUndeclaredChildren()
    {
        SimulatedAws aws;
        const auto count = [&aws](const QString &type, const QByteArray &parent) {
            return aws
                .children(type, {{rowOf(type)->parentArgument, u"x"_s}},
                          QJsonDocument::fromJson(parent).object())
                .size();
        };
        const auto encryption = [](const QByteArray &algorithm) -> QByteArray {
            return "{\"server_side_encryption_configuration\":[{\"rule\":[{\"apply_server_side_encryption_by_"
                   "default\":[{\"sse_algorithm\":\"" +
                   algorithm + "\"}]}]}]}";
        };
        QCOMPARE(count(u"aws_s3_bucket_server_side_encryption_configuration"_s, encryption("AES256")), 0);
        QCOMPARE(count(u"aws_s3_bucket_server_side_encryption_configuration"_s, encryption("aws:kms")), 1);
        QCOMPARE(count(u"aws_efs_backup_policy"_s, "{\"availability_zone_name\":\"us-east-2a\"}"), 0);
        QCOMPARE(count(u"aws_eip_association"_s, "{\"id\":\"x\",\"network_interface\":\"eni-1\"}"), 0);
        QCOMPARE(count(u"aws_launch_configuration"_s, "{\"id\":\"x\",\"launch_configuration\":\"shared\"}"),
                 0);
        for (const QByteArray &value : {"true"_ba, "false"_ba}) {
            aws.xml("GetPublicAccessBlock", "<BlockPublicAcls>" + value + "</BlockPublicAcls>");
            QCOMPARE(count(u"aws_s3_bucket_public_access_block"_s, "{}"), value == "true" ? 0 : 1);
        }
    }

    void unownedResourcesAreClassified()
    {
        SimulatedAws aws;
        aws.xml("DescribeVpcs", "<vpcSet><item><vpcId>vpc-1</vpcId><isDefault>true</isDefault></item>"
                                "<item><vpcId>vpc-2</vpcId><cidrBlock>10.0.0.0/16</cidrBlock>" +
                                    ec2Tags("other", "aws_vpc.a") + "</item><item><vpcId>vpc-3</vpcId>" +
                                    ec2Tags("lab", "aws_vpc.a") + "</item></vpcSet>");
        const QList<UnownedResource> vpcs = aws.unowned(u"aws_vpc"_s);
        QCOMPARE(aws.sent.first().body, "Action=DescribeVpcs&Version=2016-11-15");
        QCOMPARE(vpcs.size(), 2);
        QVERIFY(vpcs[0].isImplicit && !vpcs[1].isImplicit);
        QCOMPARE(vpcs[1].match, (QJsonObject{{u"cidr_block"_s, u"10.0.0.0/16"_s}}));

        aws.xml(
            "DescribeInternetGateways",
            "<internetGatewaySet><item><internetGatewayId>igw-1</internetGatewayId>"
            "<attachmentSet><item><vpcId>vpc-1</vpcId></item></attachmentSet></item></internetGatewaySet>");
        QVERIFY(aws.unowned(u"aws_internet_gateway"_s).value(0).isImplicit);

        aws.xml("ListBuckets", "<Buckets><Bucket><Name>plain</Name></Bucket></Buckets>");
        aws.fail(u"GetBucketTagging"_s, u"NoSuchTagSet"_s);
        QCOMPARE(aws.unowned(u"aws_s3_bucket"_s).size(), 1);
    }

    void untaggingNamesEveryKeyInOneRequest()
    {
        for (const TypeRow &row : catalog().types) {
            if (!row.isTaggable() || row.type == "aws_s3_bucket"_L1)
                continue;
            QJsonObject attributes;
            for (const QJsonValue &name : row.untagRequest["needs"_L1].toArray())
                attributes.insert(name.toString(), u"target"_s);
            SimulatedAws aws;
            aws.responses[row.untagRequest["action"_L1].toString()] = ""_ba;
            QVERIFY(removeTags(aws.transport(), {}, row, attributes, {}));
            QVERIFY(!removeTags(aws.transport(), {}, row, {}, {u"first"_s}));
            QVERIFY(removeTags(aws.transport(), {}, row, attributes, {u"first"_s, u"second"_s}));
            QCOMPARE(aws.sent.size(), 1);
            const QByteArray text = aws.sent.first().path.toUtf8() + aws.sent.first().body;
            QVERIFY2(text.contains("target") && text.count("first") == 1 && text.count("second") == 1,
                     text.constData());
        }
    }

    void untaggingABucketKeepsItsOtherTags()
    {
        const QByteArray others =
            "<Tag><Key>a&amp;b</Key><Value> </Value></Tag><Tag><Key>empty</Key><Value></Value></Tag>";
        SimulatedAws aws;
        aws.xml("GetBucketTagging",
                "<TagSet>" + others + "<Tag><Key>tofu-estate</Key><Value>lab</Value></Tag></TagSet>");
        aws.xml("PutBucketTagging", {});
        QVERIFY(removeTags(aws.transport(), {}, *rowOf(u"aws_s3_bucket"_s), {{u"id"_s, u"files"_s}},
                           {u"tofu-estate"_s}));
        QCOMPARE(aws.sent.value(u"PutBucketTagging"_s).body,
                 QByteArray("<Tagging><TagSet>" + others + "</TagSet></Tagging>"));
    }

    void errorCodesDecideAndMessagesDoNot()
    {
        SimulatedAws aws;
        const auto untag = [&aws] {
            return removeTags(aws.transport(), {}, *rowOf(u"aws_s3_bucket"_s), {{u"id"_s, u"files"_s}},
                              {u"tofu-estate"_s});
        };
        aws.fail(u"GetBucketTagging"_s, u"NoSuchTagSet"_s);
        QVERIFY(untag());
        aws.fail(u"GetBucketTagging"_s, u"AccessDenied"_s, u"NoSuchTagSet"_s);
        QVERIFY(!untag());

        const QString type = u"aws_backup_plan"_s;
        aws.fail(u"ListResources"_s, u"TypeNotFoundException"_s);
        QVERIFY(!aws.inventory({type}).gaps.contains(type));
        aws.fail(u"ListResources"_s, u"ResourceNotFoundException"_s, u"TypeNotFoundException"_s);
        QVERIFY(aws.inventory({type}).gaps.contains(type));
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
        const RecordFile file(*store, u"lab"_s);
        QVERIFY(file.save({}, {{u"random_id.old"_s, record}, {u"random_id.theirs"_s, record}}));
        QVERIFY(file.save(base, {{u"random_id.ours"_s, record}}));
        QCOMPARE(file.load()->records.keys(), (QStringList{u"random_id.ours"_s, u"random_id.theirs"_s}));
        QVERIFY(!decodeRecords(encodeRecords({base}, u"lab"_s), u"other"_s));
        QVERIFY(!decodeRecords(encodeRecords({base}, u"lab"_s).chopped(5), u"lab"_s));
    }

    // This changes the catalog, so it is the last test.
    void mappedTypesAreOnlyUsedOnRequest()
    {
        const QString type = u"aws_sfn_activity"_s;
        QVERIFY(!rowOf(type) && catalog().taggedByRecord.contains(type));
        useMappedTypes();
        for (const QString &name : catalog().mapped.keys()) {
            const TypeRow *row = rowOf(name);
            QVERIFY2(row && row->isTaggable() && !row->isTested && !row->unrecorded.isEmpty(),
                     qPrintable(name));
            QVERIFY(!catalog().taggedByRecord.contains(name));
        }
        untaggingNamesEveryKeyInOneRequest();
    }
};

CSIS_TEST_MAIN(TestDiscovery)
#include "tst_discovery.moc"
