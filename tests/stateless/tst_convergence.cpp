// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// How plans lead to identities: what each one teaches, when it is enough, and what stops everything.
#include "core/stateless/convergence.h"
#include "core/stateless/renames.h"
#include "core/stateless/storecheck.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::stateless;

namespace {

QJsonObject object(const char *json)
{
    return QJsonDocument::fromJson(json).object();
}

// One entry of a plan. An empty side is null.
QJsonObject change(const QString &address, const QStringList &actions, const QJsonObject &before, const QJsonObject &after)
{
    const Address parsed = *parseAddress(address);
    QJsonObject entry{{u"address"_s, address}, {u"mode"_s, u"managed"_s}, {u"type"_s, parsed.type}, {u"name"_s, parsed.name},
                      {u"change"_s, QJsonObject{{u"actions"_s, QJsonArray::fromStringList(actions)},
                                                {u"before"_s, before.isEmpty() ? QJsonValue() : QJsonValue(before)},
                                                {u"after"_s, after.isEmpty() ? QJsonValue() : QJsonValue(after)}}}};
    if (!parsed.module.isEmpty())
        entry.insert(u"module_address"_s, parsed.module);
    if (const auto *index = std::get_if<qint64>(&parsed.key))
        entry.insert(u"index"_s, *index);
    if (const auto *key = std::get_if<QString>(&parsed.key))
        entry.insert(u"index"_s, *key);
    return entry;
}

PlanView planned(const QList<QJsonObject> &changes)
{
    QJsonArray list;
    for (const QJsonObject &one : changes)
        list.append(one);
    const QJsonObject plan{{u"format_version"_s, u"1.2"_s}, {u"resource_changes"_s, list}, {u"configuration"_s, QJsonObject{{u"root_module"_s, QJsonObject()}}}};
    return *readPlanView(gate::readDetailedPlan(QJsonDocument(plan).toJson()).value());
}

QStringList seedsOf(const Convergence &convergence)
{
    QStringList lines;
    for (const Seed &seed : convergence.seeds())
        lines.append(seed.address.text() + u" = "_s + seed.id);
    return lines;
}

QStringList problemsOf(const Convergence &convergence)
{
    QStringList ids;
    for (const Error &problem : convergence.problems())
        ids.append(problem.id);
    return ids;
}

Tags marked(const QString &address)
{
    return {{u"tofu-estate"_s, u"lab"_s}, {u"tofu-address"_s, address}};
}

const QStringList create{u"create"_s};
const QStringList same{u"no-op"_s};
const QStringList destroy{u"delete"_s};

} // namespace

class TestConvergence : public QObject
{
    Q_OBJECT
private:
    static Convergence begun(const QList<LiveObject> &objects, const Policy &policy = {}, const QSet<QString> &sets = {})
    {
        // AWS is simulated: volume vol-1 is attached to i-1, and only the empty S3 object has the configured content.
        const Transport attached = [](const ApiRequest &) {
            return "<DescribeVolumesResponse><volumeSet><item><attachmentSet><item><instanceId>i-1</instanceId><device>/dev/f</device>"
                   "<status>attached</status></item></attachmentSet></item></volumeSet></DescribeVolumesResponse>"_ba;
        };
        const CloudAccess cloud{{{QString(), {u"us-east-2"_s, u"123456789012"_s}}}, [attached](const QString &) { return attached; },
                                [](const QString &, const PlannedInstance &one) { return one.before["etag"_L1] == "empty"_L1; }};
        Convergence convergence({u"lab"_s, sets, {}}, policy, cloud, {{u"aws_s3_object.o"_s, {{u"content"_s}, {}}}});
        convergence.start({objects, {}, {{u"aws_kms_key"_s, u"AccessDenied"_s}}, {}});
        return convergence;
    }

private Q_SLOTS:
    void whatStandsAsDeclaredNeedsOnePlan()
    {
        Convergence one = begun({{u"aws_ebs_volume"_s, u"vol-1"_s, {}, {}, marked(u"aws_ebs_volume.a"_s)}});
        QCOMPARE(seedsOf(one), QStringList{u"aws_ebs_volume.a = vol-1"_s});
        QCOMPARE(one.markers().value(u"aws_ebs_volume.a"_s), marked(u"aws_ebs_volume.a"_s));
        const QJsonObject volume = object(R"({"id":"vol-1","size":1})");
        QVERIFY(!one.learn(planned({change(u"aws_ebs_volume.a"_s, same, volume, volume)})));
        QVERIFY(one.problems().isEmpty());
    }

    void newInstancesGetTheirMarkersBeforeTheyAreMade()
    {
        Convergence one = begun({});
        const PlanView plan = planned({change(u"aws_ebs_volume.a"_s, create, {}, object(R"({"size":1})"))});
        QVERIFY(one.learn(plan));
        QCOMPARE(one.markers().value(u"aws_ebs_volume.a"_s), marked(u"aws_ebs_volume.a"_s));
        QVERIFY(!one.learn(plan));
    }

    void namesAndOwnersLeadFurther()
    {
        Convergence one = begun({});
        const QJsonObject bucket = object(R"({"bucket":"archive","tags":{"tofu-estate":"lab","tofu-address":"aws_s3_bucket.b"}})");
        QVERIFY(one.learn(planned({change(u"aws_s3_bucket.b"_s, create, {}, bucket), change(u"aws_s3_bucket_policy.p"_s, create, {}, object(R"({"policy":"{}"})"))})));
        QCOMPARE(seedsOf(one), QStringList{u"aws_s3_bucket.b = archive"_s});
        QVERIFY(one.learn(planned({change(u"aws_s3_bucket.b"_s, same, bucket, bucket),
                                   change(u"aws_s3_bucket_policy.p"_s, create, {}, object(R"({"bucket":"archive","policy":"{}"})"))})));
        QCOMPARE(seedsOf(one), (QStringList{u"aws_s3_bucket.b = archive"_s, u"aws_s3_bucket_policy.p = archive"_s}));
        // There is none: the plan makes it, and it is not looked for again.
        const PlanView last = planned({change(u"aws_s3_bucket.b"_s, same, bucket, bucket),
                                       change(u"aws_s3_bucket_policy.p"_s, create, {}, object(R"({"bucket":"archive","policy":"{}"})"))});
        QVERIFY(!one.learn(last));
        QVERIFY(!one.learn(last));
        QVERIFY(one.problems().isEmpty());
    }

    void somebodyElsesObjectIsNotTaken_data()
    {
        QTest::addColumn<QByteArray>("tags");
        QTest::addColumn<bool>("adopt");
        QTest::addColumn<QString>("problem");
        QTest::newRow("nobody's") << QByteArray(R"({"Name":"x"})") << false << u"stateless.unowned"_s;
        QTest::newRow("nobody's, taken over") << QByteArray(R"({"Name":"x"})") << true << QString();
        QTest::newRow("another estate's") << QByteArray(R"({"tofu-estate":"other"})") << true << u"stateless.other-estate"_s;
        QTest::newRow("another instance's") << QByteArray(R"({"tofu-estate":"lab","tofu-address":"aws_s3_bucket.c"})") << true << u"stateless.other-address"_s;
        QTest::newRow("ours, the address is missing") << QByteArray(R"({"tofu-estate":"lab"})") << false << QString();
    }
    void somebodyElsesObjectIsNotTaken()
    {
        QFETCH(QByteArray, tags);
        QFETCH(bool, adopt);
        QFETCH(QString, problem);
        Policy policy;
        if (adopt)
            policy.adopt = {u"aws_s3_bucket.b"_s};
        Convergence one = begun({}, policy);
        QVERIFY(one.learn(planned({change(u"aws_s3_bucket.b"_s, create, {}, object(R"({"bucket":"archive"})"))})));
        const QJsonObject live{{u"bucket"_s, u"archive"_s}, {u"tags"_s, QJsonDocument::fromJson(tags).object()}};
        one.learn(planned({change(u"aws_s3_bucket.b"_s, {u"update"_s}, live, object(R"({"bucket":"archive"})"))}));
        QCOMPARE(problemsOf(one), problem.isEmpty() ? QStringList() : QStringList{problem});
        QCOMPARE(seedsOf(one), problem.isEmpty() ? QStringList{u"aws_s3_bucket.b = archive"_s} : QStringList());
    }

    void anObjectThatTheProviderDoesNotFindStopsTheRun()
    {
        Convergence one = begun({{u"aws_ebs_volume"_s, u"vol-1"_s, {}, {}, marked(u"aws_ebs_volume.a"_s)}});
        one.learn(planned({change(u"aws_ebs_volume.a"_s, create, {}, object(R"({"size":1})"))}));
        QCOMPARE(problemsOf(one), QStringList{u"stateless.vanished"_s});
        QVERIFY(one.problems().first().message.contains(u"vol-1"_s));
    }

    void whatIsNoLongerDeclaredGoesInOrderOrStays()
    {
        const QList<LiveObject> objects{{u"aws_vpc"_s, u"vpc-1"_s, {}, {}, marked(u"aws_vpc.a"_s)},
                                        {u"aws_subnet"_s, u"subnet-1"_s, {}, {}, marked(u"aws_subnet.a"_s)}};
        const PlanView plan = planned({change(u"aws_vpc.a"_s, destroy, object(R"({"id":"vpc-1"})"), {}),
                                       change(u"aws_subnet.a"_s, destroy, object(R"({"id":"subnet-1"})"), {})});
        Convergence one = begun(objects);
        QVERIFY(one.learn(plan));
        QCOMPARE(one.seeds().first().dependencies, QStringList{u"aws_vpc.a"_s}); // the subnet's
        QVERIFY(one.seeds().last().dependencies.isEmpty());
        QVERIFY(!one.learn(plan));

        Policy policy;
        policy.undeclaredTagged = Policy::Undeclared::Keep;
        Convergence kept = begun(objects, policy);
        QVERIFY(kept.learn(plan));
        QVERIFY(seedsOf(kept).isEmpty());
        QCOMPARE(kept.notes().size(), 2);
        QVERIFY(!kept.learn(planned({})));
    }

    void argumentsThatNoServiceGivesBackMakeNoChange()
    {
        Convergence one = begun({});
        const QJsonObject wanted = object(R"({"bucket":"b","key":"a/","content":"","force_destroy":false})");
        QVERIFY(one.learn(planned({change(u"aws_s3_object.o"_s, create, {}, wanted)})));
        // Another content is a change, whatever the source says.
        QJsonObject live = object(R"({"bucket":"b","key":"a/","content":null,"force_destroy":false,"etag":"edited"})");
        QVERIFY(!one.learn(planned({change(u"aws_s3_object.o"_s, {u"update"_s}, live, wanted)})));
        QVERIFY(!one.seeds().first().attributes.contains(u"content"_s));
        live.insert(u"etag"_s, u"empty"_s);
        QVERIFY(one.learn(planned({change(u"aws_s3_object.o"_s, {u"update"_s}, live, wanted)})));
        QCOMPARE(one.seeds().first().attributes.value(u"content"_s), QJsonValue(u""_s));
    }

    void aTypeThatCouldNotBeListedIsNotCreated()
    {
        Convergence one = begun({});
        one.learn(planned({change(u"aws_kms_key.a"_s, create, {}, object(R"({"is_enabled":true})"))}));
        QCOMPARE(problemsOf(one), QStringList{u"stateless.discovery"_s});
    }

    void whatTiesObjectsTogetherGoesFirst()
    {
        const QList<LiveObject> objects{{u"aws_ebs_volume"_s, u"vol-1"_s, {}, {}, marked(u"aws_ebs_volume.a"_s)},
                                        {u"aws_instance"_s, u"i-1"_s, {}, {}, marked(u"aws_instance.a"_s)}};
        const QJsonObject volume = object(R"({"id":"vol-1"})");
        const QJsonObject machine = object(R"({"id":"i-1"})");
        const PlanView bare = planned({change(u"aws_ebs_volume.a"_s, same, volume, volume), change(u"aws_instance.a"_s, same, machine, machine)});
        Convergence one = begun(objects);
        QVERIFY(!one.learn(bare));
        QVERIFY(one.settle(bare));
        const QString address = u"aws_volume_attachment.undeclared[\"/dev/f:vol-1:i-1\"]"_s;
        QVERIFY(seedsOf(one).contains(address + u" = /dev/f:vol-1:i-1"_s));
        QVERIFY(!one.settle(bare));

        // Declared under another device it is the same attachment, to be replaced and not made beside the old one.
        Convergence declared = begun(objects);
        QVERIFY(declared.learn(planned({change(u"aws_ebs_volume.a"_s, same, volume, volume), change(u"aws_instance.a"_s, same, machine, machine),
                                        change(u"aws_volume_attachment.t"_s, create, {}, object(R"({"device_name":"/dev/g","volume_id":"vol-1","instance_id":"i-1"})"))})));
        QVERIFY(seedsOf(declared).contains(u"aws_volume_attachment.t = /dev/f:vol-1:i-1"_s));
        const QJsonObject attachment = object(R"({"device_name":"/dev/f","volume_id":"vol-1","instance_id":"i-1"})");
        PlanView replaced = bare;
        replaced.add(planned({change(u"aws_volume_attachment.t"_s, destroy + create, attachment, attachment)}).instances.first());
        QVERIFY(!declared.settle(replaced));

        // What ties an object to somebody else's is not ours to undo.
        Convergence foreign = begun({objects.first()});
        QVERIFY(!foreign.settle(planned({change(u"aws_ebs_volume.a"_s, same, volume, volume)})));
    }

    void aResourceThatAnotherEstateJustAdoptedIsNotDestroyed()
    {
        Convergence one = begun({});
        one.settle(planned({change(u"aws_vpc.foreign"_s, destroy, object(R"({"id":"vpc-1","tags":{"tofu-estate":"other"}})"), {})}));
        QCOMPARE(problemsOf(one), QStringList{u"stateless.other-estate"_s});
    }

    void aKeyThatLooksLikeAnIndexIsNeitherReleasedNorKept()
    {
        for (const Policy::Undeclared action : {Policy::Undeclared::Untag, Policy::Undeclared::Keep}) {
            Convergence one = begun({{u"aws_vpc"_s, u"vpc-1"_s, {}, {}, marked(u"aws_vpc.v:10"_s)}}, {.undeclaredTagged = action});
            QVERIFY(one.learn(planned({change(u"aws_vpc.v[10]"_s, destroy, object(R"({"id":"vpc-1"})"), {}), change(u"aws_vpc.v[\"10\"]"_s, create, {}, {})})));
            QCOMPARE(seedsOf(one), QStringList{u"aws_vpc.v[\"10\"] = vpc-1"_s});
            QVERIFY(one.released().isEmpty());
            QCOMPARE(one.kept() + one.notes(), QStringList());
        }
    }

    void aKeyThatLooksLikeAnIndexIsImported()
    {
        Convergence one = begun({{u"aws_vpc"_s, u"vpc-1"_s, {}, {}, marked(u"aws_vpc.v:10"_s), true}});
        QVERIFY(one.learn(planned({change(u"aws_vpc.v[10]"_s, destroy, object(R"({"id":"vpc-1"})"), {}), change(u"aws_vpc.v[\"10\"]"_s, create, {}, {})})));
        QCOMPARE(problemsOf(one) + one.notes(), QStringList());
        QCOMPARE(seedsOf(one), QStringList{u"aws_vpc.v[\"10\"] = vpc-1"_s});
    }

    void anImportLeavesNothingBehindSilently()
    {
        const QList<LiveObject> state{{u"aws_vpc"_s, u"vpc-1"_s, {}, {}, marked(u"aws_vpc.b"_s), true}};
        const PlanView plan = planned({change(u"aws_vpc.b"_s, destroy, object(R"({"id":"vpc-1"})"), {})});
        Convergence one = begun(state);
        one.learn(plan);
        QCOMPARE(problemsOf(one), QStringList{u"stateless.import"_s});
        Convergence kept = begun(state, {.undeclaredTagged = Policy::Undeclared::Keep});
        kept.learn(plan);
        QVERIFY(kept.problems().isEmpty());
        QCOMPARE(kept.notes().filter(u"vpc-1"_s).size(), 1);
    }

    void twoInstancesOfOneObjectStopTheRun()
    {
        Convergence one = begun({});
        one.learn(planned({change(u"aws_s3_bucket.a"_s, create, {}, object(R"({"bucket":"archive"})")),
                           change(u"aws_s3_bucket.b"_s, create, {}, object(R"({"bucket":"archive"})"))}));
        QCOMPARE(problemsOf(one), QStringList{u"stateless.same-identity"_s});
    }

    void aStoreIsComparedWithTheTags()
    {
        using enum StoreStatus;
        const Inventory old{{{u"aws_vpc"_s, u"vpc-1"_s, {}, {}, marked(u"aws_vpc.a"_s)}}, {}, {}, {}};
        Inventory revised = old;
        revised.revision = 2;
        const Records records{{u"aws_vpc.a"_s, object(R"({"instance":{"attributes":{"id":"vpc-1"}}})")}};
        const auto status = [](const std::optional<StoredRecords> &stored, const Inventory &inventory) {
            return compareStore(stored, inventory, u"lab"_s, {u"aws_vpc.a"_s});
        };
        QCOMPARE(status({}, old), Unused);
        QCOMPARE(status({}, revised), Omitted);
        QCOMPARE(status(StoredRecords(), {}), Current);
        QCOMPARE(status(StoredRecords(), old), Missing);
        QCOMPARE(status(StoredRecords{records, 0, {}, true}, old), Current); // written by an earlier version
        QCOMPARE(status(StoredRecords{{}, 0, {}, true}, old), Outdated);
        QCOMPARE(status(StoredRecords{records, 1, {}, true}, revised), Outdated);
        QCOMPARE(status(StoredRecords{records, 3, {}, true}, revised), Current);
    }

    void onlyAPartlyAppliedRenameIsFinished()
    {
        const BindingScope scope{u"lab"_s, {}, {}, {{{}, u"aws_eip.old"_s, u"aws_eip.new"_s}}};
        const auto renamesWith = [&scope](const QString &address, const Tags &more = {}) {
            Tags tags = marked(address);
            tags.insert(more);
            return unfinishedRenames({{u"aws_eip"_s, u"a"_s, {}, {}, marked(u"aws_eip.old:0"_s)}, {u"aws_eip"_s, u"b"_s, {}, {}, tags}}, {}, scope).size();
        };
        QCOMPARE(renamesWith(u"aws_eip.new:1"_s), 1);
        QCOMPARE(renamesWith(u"aws_eip.new:0"_s, {{u"tofu-generation"_s, u"1"_s}}), 1);
        QCOMPARE(renamesWith(u"aws_eip.old:1"_s), 0);
        QCOMPARE(renamesWith(u"aws_eip.new:0"_s), 0);
    }

    void everyKindOfMoveIsFinished()
    {
        // An address with a star belongs to a successor.
        const auto finished = [](const QList<MovedBlock> &blocks, const QStringList &addresses) {
            QList<LiveObject> owned;
            for (const QString &address : addresses) {
                Tags tags = marked(QString(address).remove(u'*'));
                if (address.endsWith(u'*'))
                    tags.insert(u"tofu-generation"_s, u"1"_s);
                owned.append({u"aws_eip"_s, address, {}, {}, tags});
            }
            QStringList moves;
            for (const auto &[from, to] : unfinishedRenames(owned, {}, {u"lab"_s, {}, {}, blocks}))
                moves.append(from + u" > "_s + to);
            return moves.join(u", "_s);
        };
        const QList<MovedBlock> chain{{{}, u"aws_eip.b"_s, u"aws_eip.c"_s}, {{}, u"aws_eip.a"_s, u"aws_eip.b"_s}};
        QCOMPARE(finished(chain, {u"aws_eip.a"_s, u"aws_eip.b*"_s}), u"aws_eip.a > aws_eip.c, aws_eip.b > aws_eip.c"_s);
        QCOMPARE(finished(chain, {u"aws_eip.a*"_s, u"aws_eip.b"_s}), u"aws_eip.b > aws_eip.c"_s);
        QCOMPARE(finished(chain, {u"aws_eip.a"_s, u"aws_eip.b"_s}), QString());
        QCOMPARE(finished(chain, {u"aws_eip.a"_s, u"aws_eip.bb"_s}), QString());

        const QList<MovedBlock> nested{{{}, u"module.a"_s, u"module.b"_s}, {u"module.b."_s, u"aws_eip.x"_s, u"aws_eip.y"_s},
                                       {{}, u"module.a.aws_eip.out"_s, u"aws_eip.out"_s}};
        QCOMPARE(finished(nested, {u"module.a:k.aws_eip.x"_s, u"module.b:k.aws_eip.z"_s, u"module.a.aws_eip.out"_s}),
                 uR"(module.a["k"].aws_eip.x > module.b["k"].aws_eip.y)"_s);
        QCOMPARE(finished(nested, {u"module.a.aws_eip.x"_s, u"module.a.aws_eip.z"_s}), QString());
        QCOMPARE(finished({{{}, u"module.a"_s, u"module.a[0]"_s}}, {u"module.a.aws_eip.x"_s, u"module.a:0.aws_eip.y"_s, u"module.a:1.aws_eip.x"_s}),
                 u"module.a.aws_eip.x > module.a[0].aws_eip.x"_s);
        QCOMPARE(finished({{{}, u"aws_eip.a"_s, u"module.m.aws_eip.a"_s}}, {u"aws_eip.a:0"_s, u"module.m.aws_eip.a:1"_s}),
                 u"aws_eip.a[0] > module.m.aws_eip.a[0]"_s);
        QCOMPARE(finished({{{}, uR"(aws_eip.a["80"])"_s, uR"(aws_eip.a["web"])"_s}}, {u"aws_eip.a:80"_s, u"aws_eip.a:web*"_s}),
                 uR"(aws_eip.a[80] > aws_eip.a["web"])"_s);
    }

    void aDeposedObjectMovesWithItsSuccessor()
    {
        Tags newer = marked(u"aws_iam_user.old:a"_s);
        newer.insert(u"tofu-generation"_s, u"1"_s);
        Convergence one = begun({{u"aws_iam_user"_s, u"first"_s, {}, {}, marked(u"aws_iam_user.old:a"_s)}, {u"aws_iam_user"_s, u"second"_s, {}, {}, newer}});
        const QJsonObject user = object(R"({"id":"second","name":"second"})");
        QJsonObject moved = change(u"aws_iam_user.new[\"a\"]"_s, same, user, user);
        moved.insert(u"previous_address"_s, u"aws_iam_user.old[\"a\"]"_s);
        // Seeking the new user at the destination would make OpenTofu ignore the moved block.
        QVERIFY(one.learn(planned({moved, change(u"aws_iam_user.new[\"b\"]"_s, create, {}, object(R"({"name":"other"})"))})));
        QCOMPARE(seedsOf(one), (QStringList{u"aws_iam_user.new[\"a\"] = first"_s, u"aws_iam_user.new[\"a\"] = second"_s, u"aws_iam_user.new[\"b\"] = other"_s}));
    }

    void aMovedModuleKeepsItsNumericKey()
    {
        Convergence one = begun({{u"aws_eip"_s, u"a"_s, {}, {}, marked(u"module.old:0.aws_eip.this:0"_s)}});
        const QJsonObject address = object(R"({"id":"a"})");
        QJsonObject moved = change(u"module.new[0].aws_eip.this[0]"_s, destroy, address, {});
        moved.insert(u"previous_address"_s, u"module.old[0].aws_eip.this[0]"_s);
        QVERIFY(one.learn(planned({moved, change(u"module.new[\"0\"].aws_eip.this[0]"_s, create, {}, object(R"({"domain":"vpc"})"))})));
        QCOMPARE(seedsOf(one), QStringList{u"module.old[\"0\"].aws_eip.this[0] = a"_s});
    }

    void aSetKeepsItsIndices()
    {
        QList<LiveObject> objects;
        for (const int slot : {4, 7, 5}) {
            Tags tags = marked(u"aws_ebs_volume.p:%1"_s.arg(slot - 4));
            tags.insert(u"tofu-slot"_s, QString::number(slot));
            objects.append({u"aws_ebs_volume"_s, u"vol-%1"_s.arg(slot), {}, {}, tags});
        }
        const Convergence one = begun(objects, {}, {u"aws_ebs_volume.p"_s});
        QCOMPARE(seedsOf(one), (QStringList{u"aws_ebs_volume.p[0] = vol-4"_s, u"aws_ebs_volume.p[1] = vol-5"_s, u"aws_ebs_volume.p[3] = vol-7"_s}));
        QCOMPARE(one.markers().value(u"aws_ebs_volume.p[3]"_s).value(u"tofu-slot"_s), u"7"_s);
    }
};

CSIS_TEST_MAIN(TestConvergence)
#include "tst_convergence.moc"
