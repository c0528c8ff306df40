// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What tags say of an object: written, read again, told apart; slots of sets; two objects that claim one instance.
#include "core/stateless/binding.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::stateless;

namespace {

LiveObject volume(const QString &id, const QString &address, const QString &slot = {}, const QString &estate = u"lab"_s)
{
    Tags tags{{u"tofu-estate"_s, estate}};
    if (!address.isEmpty())
        tags.insert(u"tofu-address"_s, address);
    if (!slot.isEmpty())
        tags.insert(u"tofu-slot"_s, slot);
    return {u"aws_ebs_volume"_s, id, u"us-east-2"_s, {}, tags};
}

QStringList boundIn(const Binding &binding)
{
    QStringList lines;
    for (const BoundObject &one : binding.bound)
        lines.append(one.address.text() + u" = "_s + one.object.id);
    lines.sort();
    return lines;
}

QStringList problemsIn(const Binding &binding)
{
    QStringList ids;
    for (const Error &problem : binding.problems)
        ids.append(problem.id);
    return ids;
}

} // namespace

class TestMarkers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void addressesBecomeValuesOfTags_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("value");
        QTest::newRow("plain") << u"aws_vpc.this"_s << u"aws_vpc.this"_s;
        QTest::newRow("for_each") << u"aws_subnet.this[\"a\"]"_s << u"aws_subnet.this:a"_s;
        QTest::newRow("count") << u"aws_eip.this[2]"_s << u"aws_eip.this:2"_s;
        QTest::newRow("module") << u"module.subnets[\"a\"].aws_subnet.this"_s << u"module.subnets:a.aws_subnet.this"_s;
        QTest::newRow("point") << u"aws_iam_user.this[\"alice.smith\"]"_s << u"aws_iam_user.this:alice@dsmith"_s;
        QTest::newRow("colon") << u"aws_iam_user.this[\"a:b\"]"_s << u"aws_iam_user.this:a@cb"_s;
        QTest::newRow("at") << u"aws_iam_user.this[\"at@sign\"]"_s << u"aws_iam_user.this:at@@sign"_s;
        QTest::newRow("brackets") << u"aws_iam_user.this[\"a(b)\"]"_s << u"aws_iam_user.this:a+000028b+000029"_s;
        QTest::newRow("plus") << u"aws_iam_user.this[\"plus+one\"]"_s << u"aws_iam_user.this:plus++one"_s;
        QTest::newRow("letters") << u"aws_iam_user.this[\"Jörg\"]"_s << u"aws_iam_user.this:Jörg"_s;
        QTest::newRow("point in a module's key") << u"module.a[\"x.y\"].module.b[0].aws_vpc.this"_s << u"module.a:x@dy.module.b:0.aws_vpc.this"_s;
    }
    void addressesBecomeValuesOfTags()
    {
        QFETCH(QString, address);
        QFETCH(QString, value);
        const std::optional<Address> parsed = parseAddress(address);
        QVERIFY(parsed.has_value());
        QCOMPARE(parsed->text(), address);
        const Result<QString> written = escaped(*parsed);
        QVERIFY2(written.has_value(), written ? "" : qPrintable(written.error().message));
        QCOMPARE(*written, value);
        const std::optional<Address> read = unescaped(value);
        QVERIFY(read.has_value());
        QCOMPARE(read->text(), address);
    }

    void keysThatNoMarkerHoldsAreRefused()
    {
        for (const QString &key : {u""_s, u"a\"b"_s, u"a[0]"_s, u"${x}"_s, u"100%"_s, u"a\tb"_s, u"a\\b"_s}) {
            const Result<QString> value = escaped({{}, u"aws_vpc"_s, u"this"_s, key});
            QVERIFY2(!value, qPrintable(key));
            QCOMPARE(value.error().id, u"stateless.for-each-key"_s);
        }
        const Result<QString> tooLong = escaped({{}, u"aws_vpc"_s, u"this"_s, QString(1100, u'x')});
        QCOMPARE(tooLong.error().id, u"stateless.overlong-address"_s);
    }

    void longAddressesGoOnInFurtherTags()
    {
        const Address address{{}, u"aws_vpc"_s, u"this"_s, QString(600, u'k')};
        const Result<Tags> tags = markerTags(u"lab"_s, address, 7);
        QVERIFY(tags.has_value());
        QCOMPARE(tags->keys(), (QStringList{u"tofu-address"_s, u"tofu-address-2"_s, u"tofu-address-3"_s, u"tofu-estate"_s, u"tofu-slot"_s}));
        QCOMPARE(tags->value(u"tofu-address"_s).size(), 256);
        const Marker marker = readMarker(*tags, u"lab"_s);
        QCOMPARE(marker.kind, Marker::Kind::Mine);
        QCOMPARE(unescaped(marker.address)->text(), address.text());
        QCOMPARE(*marker.slot, 7u);
        Tags torn = *tags;
        torn.remove(u"tofu-address-2"_s);
        QCOMPARE(readMarker(torn, u"lab"_s).kind, Marker::Kind::Malformed);
        QCOMPARE(readMarker(*tags, u"other"_s).kind, Marker::Kind::OtherEstate);
        QCOMPARE(readMarker({{u"Name"_s, u"x"_s}}, u"lab"_s).kind, Marker::Kind::None);
    }

    void estatesHavePlainNames()
    {
        QVERIFY(isEstateName(u"lab-2") && isEstateName(QString(128, u'a')));
        for (const QString &name : {u""_s, u"Lab"_s, u"2lab"_s, u"a_b"_s, QString(129, u'a'), u"lab\n"_s})
            QVERIFY2(!isEstateName(name), qPrintable(name));
    }

    void onlyTagsBind()
    {
        const Binding binding = bindObjects({volume(u"vol-1"_s, u"aws_ebs_volume.a"_s), volume(u"vol-2"_s, u"module.m:x.aws_ebs_volume.b"_s),
                                             volume(u"vol-3"_s, u"aws_ebs_volume.a"_s, {}, u"other"_s),
                                             {u"aws_ebs_volume"_s, u"vol-4"_s, {}, {}, {{u"Name"_s, u"a"_s}}}},
                                            {u"lab"_s, {}, {}});
        QCOMPARE(boundIn(binding), (QStringList{u"aws_ebs_volume.a = vol-1"_s, u"module.m[\"x\"].aws_ebs_volume.b = vol-2"_s}));
        QVERIFY(binding.problems.isEmpty());
    }

    void twoObjectsOfOneMarkerAreBothNamedAndNoneIsBound()
    {
        const Binding binding =
            bindObjects({volume(u"vol-1"_s, u"aws_ebs_volume.a"_s), volume(u"vol-2"_s, u"aws_ebs_volume.a"_s)}, {u"lab"_s, {}, {}});
        QCOMPARE(problemsIn(binding), QStringList{u"stateless.duplicate-marker"_s});
        QVERIFY(binding.bound.isEmpty());
        const QString message = binding.problems.first().message;
        QVERIFY2(message.contains(u"vol-1"_s) && message.contains(u"vol-2"_s) && message.contains(u"aws_ebs_volume.a"_s), qPrintable(message));
    }

    void markersThatCannotBeReadStopTheRun()
    {
        for (const QString &address : {u""_s, u"nonsense"_s, u"aws_instance.a"_s}) {
            const Binding binding = bindObjects({volume(u"vol-1"_s, address)}, {u"lab"_s, {}, {}});
            QCOMPARE(problemsIn(binding), QStringList{u"stateless.malformed-marker"_s});
            QVERIFY(binding.problems.first().message.contains(u"vol-1"_s));
        }
    }

    void aKeyThatLooksLikeANumberIsWhatTheSourceDeclares()
    {
        const QList<LiveObject> objects{volume(u"vol-1"_s, u"aws_ebs_volume.a:2"_s)};
        QCOMPARE(boundIn(bindObjects(objects, {u"lab"_s, {}, {}})), QStringList{u"aws_ebs_volume.a[2] = vol-1"_s});
        const BindingScope scope{u"lab"_s, {}, {*parseAddress(u"aws_ebs_volume.a[\"2\"]")}};
        QCOMPARE(boundIn(bindObjects(objects, scope)), QStringList{u"aws_ebs_volume.a[\"2\"] = vol-1"_s});
    }

    void slotsMatchSets_data()
    {
        QTest::addColumn<QStringList>("members"); // id slot index
        QTest::addColumn<QStringList>("bound");
        QTest::addColumn<QString>("next"); // the slots of the instances 0 to 4
        QTest::newRow("none yet") << QStringList() << QStringList() << u"0 1 2 3 4"_s;
        QTest::newRow("in order") << QStringList{u"a 0 0"_s, u"b 1 1"_s} << QStringList{u"a 0"_s, u"b 1"_s} << u"0 1 2 3 4"_s;
        QTest::newRow("the first was deleted") << QStringList{u"c 2 2"_s, u"b 1 1"_s} << QStringList{u"b 1"_s, u"c 2"_s} << u"0 1 2 3 4"_s;
        QTest::newRow("gaps after an earlier shift") << QStringList{u"a 1 0"_s, u"b 2 3"_s} << QStringList{u"a 0"_s, u"b 3"_s} << u"1 0 3 2 4"_s;
        QTest::newRow("large numbers are numbers") << QStringList{u"a 10 -"_s, u"b 9 -"_s} << QStringList{u"a 1"_s, u"b 0"_s} << u"9 10 11 12 13"_s;
        QTest::newRow("before there were slots") << QStringList{u"a - 1"_s, u"b - 0"_s} << QStringList{u"a 1"_s, u"b 0"_s} << u"0 1 2 3 4"_s;
        QTest::newRow("numbered in part, then broken off") << QStringList{u"a - 0"_s, u"b 1 1"_s} << QStringList{u"a 0"_s, u"b 1"_s} << u"0 1 2 3 4"_s;
        QTest::newRow("some with neither") << QStringList{u"a 0 0"_s, u"b - -"_s} << QStringList{u"stateless.mixed-slots"_s} << QString();
        QTest::newRow("a slot that an index names too") << QStringList{u"a 1 0"_s, u"b - 1"_s} << QStringList{u"stateless.duplicate-slot"_s} << QString();
        QTest::newRow("twice") << QStringList{u"a 1 0"_s, u"b 1 1"_s} << QStringList{u"stateless.duplicate-slot"_s} << QString();
        QTest::newRow("two of one index") << QStringList{u"a - 1"_s, u"b - 1"_s} << QStringList{u"stateless.duplicate-marker"_s} << QString();
        QTest::newRow("neither") << QStringList{u"a - -"_s} << QStringList{u"stateless.no-slot"_s} << QString();
    }
    void slotsMatchSets()
    {
        QFETCH(QStringList, members);
        QFETCH(QStringList, bound);
        QFETCH(QString, next);
        QList<SetMember> given;
        for (const QString &member : members) {
            const QStringList parts = member.split(u' ');
            const auto number = [](const QString &text) { return text == "-"_L1 ? std::nullopt : std::optional(text.toLongLong()); };
            const auto slot = number(parts[1]);
            given.append({parts[0], slot ? std::optional(quint32(*slot)) : std::nullopt, number(parts[2])});
        }
        const Result<SlotMatch> match = SlotMatch::match(given);
        if (!match) {
            QCOMPARE(QStringList{match.error().id}, bound);
            return;
        }
        QStringList lines;
        for (qsizetype i = 0; i < given.size(); ++i)
            lines.append(given[i].id + u' ' + QString::number(match->indices()[i]));
        lines.sort();
        QCOMPARE(lines, bound);
        QStringList numbers;
        for (qint64 index = 0; index < 5; ++index)
            numbers.append(QString::number(*match->slotOf(index)));
        QCOMPARE(numbers.join(u' '), next);
    }

    void slotsEnd()
    {
        const Result<SlotMatch> match = SlotMatch::match({{u"a"_s, 4294967295U, 0}});
        QVERIFY(match && *match->slotOf(0) == 4294967295U);
        QCOMPARE(match->slotOf(1).error().id, u"stateless.slot-exhausted"_s);
    }
};

CSIS_TEST_MAIN(TestMarkers)
#include "tst_markers.moc"
