// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/jsonnumbers.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QTest>

using namespace csis;

class JsonNumbers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void survivesParsingAndWriting_data()
    {
        QTest::addColumn<QByteArray>("value");
        for (const char *value : {"0", "-7", "1.5", "9223372036854775807", "18446744073709551615",
                                  "-9223372036854775809", "4722366482869645213696", "0.10000000000000000001",
                                  "1e400", "\"18446744073709551616\"", "\"a\\\"18446744073709551616\\\\\""})
            QTest::newRow(value) << QByteArray(value);
        QTest::newRow("400 digits") << QByteArray(400, '9');
    }
    void survivesParsingAndWriting()
    {
        QFETCH(QByteArray, value);
        const QByteArray json = "{\"a\":[" + value + "],\"b\":" + value + '}';
        QCOMPARE(untagNumbers(readExactJson(json).toJson(QJsonDocument::Compact)), json);
        QVERIFY(readStateJson(json).isObject());
    }

    void ordinaryNumbersStayNumbers()
    {
        QCOMPARE(readExactJson("[4, -0.25, 9007199254740993]").array(),
                 (QJsonArray{4, -0.25, qint64(9007199254740993)}));
    }

    void invalidJsonStaysInvalid()
    {
        for (const char *json :
             {"{18446744073709551616 : 1}", "[018446744073709551616]", "[18446744073709551616-1]",
              "[18446744073709551616e]", "[18446744073709551616", "[\"\\"})
            QVERIFY2(readExactJson(json).isNull(), json);
    }
};

CSIS_TEST_MAIN(JsonNumbers)
#include "tst_jsonnumbers.moc"
