// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/reviewtext.h"
#include "core/runreview/shortreview.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

runreview::ItemChanges changedInstance(const QString &name, runreview::ReviewAction action)
{
    gate::Attribute script;
    script.path = u"user_data"_s;
    script.kind = gate::Attribute::Kind::Changed;
    script.after = u"script-of-"_s + name + QString(2000, u'ä');
    return {{u"instances"_s, name},
            u"machines"_s,
            action,
            {{u"module.instance_"_s + name, action, {script}}},
            {}};
}

} // namespace

class TestShortReview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void detailsGoFirstAndDestroysStay()
    {
        runreview::Review review;
        review.blocks = {{u"Blocked"_s, {u"the reason"_s}}};
        review.items = {changedInstance(u"old"_s, runreview::ReviewAction::Destroy),
                        changedInstance(u"edited"_s, runreview::ReviewAction::Update)};
        for (int i = 0; i < 30; ++i)
            review.items.append(changedInstance(u"new%1"_s.arg(i), runreview::ReviewAction::Create));

        // Each limit is one byte below the previous result, which loses the next of these.
        QStringList expected{u"script-of-new0"_s, u"script-of-edited"_s, u"Instance edited"_s,
                             u"Destroy: Instance old"_s, u"the reason"_s};
        QString text = runreview::ReviewText::markdown(review);
        QCOMPARE(runreview::markdownWithin(review, text.toUtf8().size()).value_or(QString()), text);
        for (int stage = 0; stage < 3; ++stage) {
            const qsizetype limit = text.toUtf8().size() - 1;
            text = runreview::markdownWithin(review, limit).value_or(QString());
            QVERIFY(text.toUtf8().size() <= limit);
            QCOMPARE(text.count(u"This review is shortened"_s), 1);
            QVERIFY(!text.contains(expected.takeFirst()));
            for (const QString &kept : std::as_const(expected))
                QVERIFY2(text.contains(kept), qPrintable(kept));
        }
        QVERIFY(!runreview::markdownWithin(review, text.toUtf8().size() - 1));
    }
};

CSIS_TEST_MAIN(TestShortReview)
#include "tst_shortreview.moc"
