// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Studio's state server panel against a real server. With CSIS_SCREENSHOTS set, pictures are saved there.
#include "app/serverpanel/stateservercontroller.h"
#include "tests/stateserver/serverstand.h"
#include "widgets/stateserver/stateserverpanel.h"

#include <QApplication>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTcpServer>
#include <QTest>
#include <QTreeWidget>

using namespace csis;
using namespace csis::test;

class StateServerPanelTest : public QObject
{
    Q_OBJECT

private:
    template<class T> T *child(const char *name) const { return m_panel->findChild<T *>(name); }
    QString message() const { return m_panel->findChild<look::MessageBar *>()->text(); }
    QStringList column(const char *table, int index) const
    {
        QStringList texts;
        for (QTreeWidgetItemIterator item(child<QTreeWidget>(table)); *item; ++item)
            texts.append((*item)->text(index));
        return texts;
    }
    void signIn(const QString &address, const QString &user, const QString &password)
    {
        child<QLineEdit>("address")->setText(address);
        child<QLineEdit>("user")->setText(user);
        child<QLineEdit>("password")->setText(password);
        QTest::keyClick(child<QLineEdit>("password"), Qt::Key_Return);
    }
    void browseAs(const QString &user)
    {
        signIn(m_server->url().toString() + u"/state"_s, user, u"pass of "_s + user);
        QTRY_COMPARE(column("changes", 2), QStringList{u"\"v2\""_s});
    }
    void answerDialogOf(const char *button, bool proceeds)
    {
        child<QPushButton>(button)->click();
        auto *box = m_panel->findChild<QMessageBox *>();
        QVERIFY(box);
        (proceeds ? box->findChild<QPushButton *>("proceed") : box->defaultButton())->click();
        QTRY_VERIFY(!m_panel->findChild<QMessageBox *>());
    }
    void write(int serial)
    {
        QCOMPARE(m_server->cd("POST", "team/app", stateText(serial, 'v' + QByteArray::number(serial))).status,
                 200);
    }
    void saveScreenshots()
    {
        const QString folder = environment("CSIS_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        for (const bool isDark : {true, false}) {
            look::Look::instance().setPreference(isDark ? look::Preference::Dark : look::Preference::Light);
            QTest::qWait(200);
            QVERIFY(m_panel->grab().save(folder +
                                         (isDark ? u"/state-server-dark.png"_s : u"/state-server.png"_s)));
        }
    }

    std::unique_ptr<ServerStand> m_server;
    std::unique_ptr<stateserver::StateServerPanel> m_panel;

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void init()
    {
        m_server = std::make_unique<ServerStand>();
        m_server->configure(
            "access: [{users: [cd], all: [team/<name>]}, {users: [operator], read: [team/app]}]\n");
        QVERIFY(m_server->start());
        for (const int serial : {1, 2, 3})
            write(serial);
        QCOMPARE(m_server->cd("LOCK", "team/network", lockRecord("first")).status, 200);
        m_panel = std::make_unique<stateserver::StateServerPanel>();
        new stateserver::StateServerController(m_panel.get());
        m_panel->resize(1000, 600);
        m_panel->show();
    }

    void cleanup() { m_panel.reset(); }

    void comparesAndRollsBack()
    {
        browseAs(u"cd"_s);
        QCOMPARE(column("states", 0), (QStringList{u"team/app"_s, u"team/network"_s}));
        QCOMPARE(column("versions", 0), (QStringList{u"3 (current)"_s, u"2"_s, u"1"_s}));
        QVERIFY(!child<QPushButton>("rollback")->isEnabled());
        QTest::keyClick(child<QTreeWidget>("versions"), Qt::Key_End);
        QTRY_COMPARE(column("changes", 2), QStringList{u"\"v1\""_s});
        saveScreenshots();
        answerDialogOf("rollback", false);
        QCOMPARE(m_server->cd("GET", "team/app").body, stateText(3, "v3"));
        answerDialogOf("rollback", true);
        QTRY_COMPARE(column("versions", 0).value(0), u"4 (current)"_s);
        QCOMPARE(m_server->cd("GET", "team/app").body, stateText(4, "v1"));
    }

    void doesNotRollBackOverAnUnseenWrite()
    {
        browseAs(u"cd"_s);
        QTest::keyClick(child<QTreeWidget>("versions"), Qt::Key_End);
        write(4);
        answerDialogOf("rollback", true);
        QTRY_VERIFY(message().contains("has changed"_L1));
        QCOMPARE(m_server->cd("GET", "team/app").body, stateText(4, "v4"));
    }

    void undeletes()
    {
        QCOMPARE(m_server->cd("DELETE", "team/app").status, 200);
        browseAs(u"cd"_s);
        QCOMPARE(column("states", 1).value(0), u"Deleted"_s);
        answerDialogOf("rollback", true);
        QTRY_COMPARE(m_server->cd("GET", "team/app").body, stateText(3, "v3"));
    }

    void releasesALock()
    {
        browseAs(u"cd"_s);
        QVERIFY(column("states", 4).value(1).startsWith("ada@desk since 20"_L1));
        QVERIFY(!child<QPushButton>("unlock")->isEnabled());
        QTest::keyClick(child<QTreeWidget>("states"), Qt::Key_Down);
        answerDialogOf("unlock", true);
        QTRY_COMPARE(message(), u"Unlocked team/network."_s);
        QCOMPARE(m_server->cd("LOCK", "team/network", lockRecord("second")).status, 200);
    }

    void obeysAccessRules()
    {
        signIn(m_server->url().toString(), u"cd"_s, u"wrong"_s);
        QTRY_VERIFY(message().contains("password is incorrect"_L1));
        browseAs(u"operator"_s);
        QCOMPARE(column("states", 0), QStringList{u"team/app"_s});
        QTest::keyClick(child<QTreeWidget>("versions"), Qt::Key_End);
        answerDialogOf("rollback", true);
        QTRY_VERIFY(message().contains("access rules"_L1));
    }

    void cancelsASilentServer()
    {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        signIn(u"http://127.0.0.1:%1"_s.arg(silent.serverPort()), u"cd"_s, u"x"_s);
        QTRY_VERIFY(silent.hasPendingConnections());
        const QTcpSocket *socket = silent.nextPendingConnection();
        QVERIFY(child<QPushButton>("cancel")->isVisible());
        child<QPushButton>("cancel")->click();
        QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(message(), QString());
    }
};

CSIS_WIDGET_TEST_MAIN(StateServerPanelTest)
#include "tst_panel.moc"
