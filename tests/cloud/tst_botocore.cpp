// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Endpoints, signatures, error codes and retried codes agree with the sandbox's botocore.
#include "core/live/awserrors.h"
#include "core/live/awstables.h"
#include "core/live/signature.h"
#include "tests/support/testmain.h"
#include "workers/cloud/awsconnection.h"
#include "workers/process/command.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace csis;

class TestBotocore : public QObject
{
    Q_OBJECT

    QJsonArray rows(QLatin1StringView name) const { return m_vectors[name].toArray(); }

    QJsonDocument m_vectors;

private Q_SLOTS:
    void initTestCase()
    {
        const QString python = qEnvironmentVariable("CSIS_SANDBOX_PYTHON");
        if (python.isEmpty())
            QSKIP("CSIS_SANDBOX_PYTHON is not set");
        const QString folder = qEnvironmentVariable("CSIS_SOURCE_DIR") + u"/tests/cloud"_s;
        const auto printed =
            process::output({python, {u"-B"_s, u"botocore_vectors.py"_s}, folder}, 280000, {});
        QVERIFY2(printed, printed ? "" : qPrintable(printed.error().message));
        m_vectors = QJsonDocument::fromJson(*printed);
        for (const auto name :
             {"endpoints"_L1, "signatures"_L1, "errors"_L1, "throttling"_L1, "transient"_L1})
            QVERIFY(!rows(name).isEmpty());
    }

    void endpoints()
    {
        for (const QJsonValue &row : rows("endpoints"_L1)) {
            const QString service = row["service"_L1].toString();
            const QString region = row["region"_L1].toString();
            QProcessEnvironment environment;
            environment.insert(u"AWS_USE_FIPS_ENDPOINT"_s, row["fips"_L1].toBool() ? u"true"_s : u"false"_s);
            QString url = cloud::AwsConnection({{}, environment}, region)
                              .urlOf({.service = service, .path = row["bucket"_L1].toString()})
                              .value_or(QString());
            if (url.endsWith(u'/'))
                url.chop(1);
            QCOMPARE(url, row["url"_L1].toString());
            QCOMPARE(live::signingName(service), row["signingName"_L1].toString());
            if (!url.isEmpty())
                QCOMPARE(live::endpointOf(service, region, row["fips"_L1].toBool())->signingRegion,
                         row["signingRegion"_L1].toString());
        }
    }

    void signatures()
    {
        for (const QJsonValue &row : rows("signatures"_L1)) {
            const auto bytes = [&](QLatin1StringView key) { return row[key].toString().toUtf8(); };
            QDateTime time = QDateTime::fromString(row["time"_L1].toString(), u"yyyyMMdd'T'HHmmss'Z'");
            time.setTimeZone(QTimeZone::UTC);
            const QByteArrayList headers =
                live::signatureHeaders({bytes("method"_L1),
                                        bytes("url"_L1),
                                        {"Content-Type: a/b;  c=d"},
                                        bytes("body"_L1),
                                        row["service"_L1].toString(),
                                        u"eu-west-1"_s},
                                       {u"ID"_s, u"s3c/ret+"_s, row["token"_L1].toString()}, time);
            QVERIFY2(headers.last() == "Authorization: " + bytes("authorization"_L1),
                     bytes("url"_L1).constData());
        }
    }

    void errors()
    {
        for (const QJsonValue &row : rows("errors"_L1)) {
            QHash<QByteArray, QByteArray> headers;
            for (const QString &name : row["headers"_L1].toObject().keys())
                headers.insert(name.toUtf8(), row["headers"_L1][name].toString().toUtf8());
            const live::AwsFault fault = live::readFault(row["body"_L1].toString().toUtf8(), headers);
            QCOMPARE(fault.code, row["code"_L1].toString());
            QCOMPARE(fault.message, row["message"_L1].toString());
        }
    }

    void retriedCodes()
    {
        for (const QJsonValue &code : rows("throttling"_L1))
            QVERIFY2(live::isThrottlingCode(code.toString()), qPrintable(code.toString()));
        for (const QJsonValue &code : rows("transient"_L1))
            QVERIFY2(live::isTransientCode(code.toString()), qPrintable(code.toString()));
        QVERIFY(!cloud::isTransient({u"aws.fault"_s, {}, u"AccessDenied"_s}));
    }
};

CSIS_TEST_MAIN(TestBotocore)
#include "tst_botocore.moc"
