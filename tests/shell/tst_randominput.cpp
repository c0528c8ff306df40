// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/editpage/mergedialog.h"

#include <QDesktopServices>
#include <QRandomGenerator>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// Seeded clicks, keys, undos, outside edits and project switches, also during a simulated run.
/// CSIS_INPUT_SEEDS sets the number of seeds.
class TestRandomInput : public QObject
{
    Q_OBJECT

    std::unique_ptr<Studio> m_studio;
    QRandomGenerator m_random;
    const QString m_file = u"csis.yaml"_s;
    QMap<QString, QByteArrayList> m_written; ///< by project, what its text must still have
    QStringList m_steps;
    int m_number = 0;

    shell::MainWindow &window() { return m_studio->window(); }
    shell::Workspace &workspace() { return *window().workspace(); }
    QString path() { return workspace().root() + u'/' + m_file; }
    template<class T> T oneOf(const QList<T> &all) { return all[m_random.bounded(all.size())]; }
    void awaitValidation() { QTRY_VERIFY_WITH_TIMEOUT(workspace().validated(), 30'000); }
    void showEditPage() { workspace().action(u"view.edit"_s)->trigger(); }

    // The user was asked, or took something back on purpose.
    void expectOnly(const QByteArray &text)
    {
        m_written[workspace().root()].removeIf([&](const QByteArray &word) { return !text.contains(word); });
    }

    static void closeDialogs()
    {
        if (QWidget *popup = QApplication::activePopupWidget())
            popup->close();
        for (QWidget *one : QApplication::topLevelWidgets()) {
            if (qobject_cast<QDialog *>(one))
                one->close();
        }
    }

    model::ItemRef clickAnItem()
    {
        const auto item = oneOf<model::ItemRef>({{u"instances"_s, u"web"_s},
                                                 {u"instances"_s, u"analysis"_s},
                                                 {u"storages"_s, u"scratch"_s},
                                                 {u"storages"_s, u"data"_s}});
        showEditPage();
        QTest::qWait(1);
        choose(*m_studio, item);
        return item;
    }

    void actOnAnItem()
    {
        const model::ItemRef item = clickAnItem();
        QTest::qWait(oneOf<int>({0, 0, 80}));
        press(window(), oneOf<Qt::Key>({Qt::Key_Delete, Qt::Key_F2}));
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activeModalWidget(), 30'000);
        QCOMPARE(QApplication::activeModalWidget()->windowTitle().section(u' ', -1), item.name);
    }

    void typeInTheEditor()
    {
        workspace().jump({m_file, {}});
        const QByteArray word = "typed" + QByteArray::number(++m_number) + '.';
        press(window(), Qt::Key_End);
        QTest::keyClicks(window().focusWidget(), u' ' + QString::fromUtf8(word));
        m_written[workspace().root()].append(word);
    }

    // Something else happens before the value is confirmed.
    void typeInTheForm()
    {
        const model::ItemRef item = clickAnItem();
        QVERIFY(m_studio->settle());
        const QString key = item.kind == "storages"_L1 ? u"size"_s : u"root_volume_size"_s;
        const QString value = QString::number(200 + ++m_number);
        setField(*m_studio, key, value);
        (this->*oneOf(QList{&TestRandomInput::actOnAnItem, &TestRandomInput::editOutside,
                            &TestRandomInput::toggleTheRun, &TestRandomInput::typeInTheEditor}))();
        workspace().commitEdits();
        awaitValidation();
        QCOMPARE(workspace().configuration()->item(item)->node.find(key).text(), value);
    }

    void editOutside()
    {
        QVERIFY(m_studio->settle());
        const QByteArray name = "outside" + QByteArray::number(++m_number) + 'x';
        m_studio->write(QDir(m_studio->tree()).relativeFilePath(path()),
                        fileBytes(path()).replace("instances:\n", "instances:\n  - name: " + name + '\n'));
        m_written[workspace().root()].append(name);
        QTRY_VERIFY(workspace().diskBytes(m_file).contains(name));
        if (!workspace().bytes(m_file).contains(name)) {
            showEditPage();
            click(window(), u"Compare"_s);
            click(window(), u"Use this text"_s);
        }
    }

    void undo()
    {
        workspace().jump({m_file, {}});
        if (!window().tabs()->document(m_file)->canUndo())
            return;
        press(window(), Qt::Key_Z, Qt::ControlModifier);
        if (m_random.bounded(3) > 0)
            workspace().action(u"edit.redo"_s)->trigger();
        else
            expectOnly(window().tabs()->document(m_file)->bytes());
    }

    void toggleTheRun()
    {
        const bool isActive = window().runsPage()->current()->state().isActive();
        press(window(), Qt::Key_F5, isActive ? Qt::ShiftModifier : Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(window().runsPage()->current()->state().isActive(), !isActive, 30'000);
    }

    void switchProject()
    {
        using enum shell::CloseAnswer;
        QVERIFY(m_studio->settle());
        const QString other =
            m_written.firstKey() == workspace().root() ? m_written.lastKey() : m_written.firstKey();
        bool leaves = !window().runsPage()->current()->state().isActive();
        window().askClose = [&](const shell::CloseQuestion &) {
            const shell::CloseAnswer answer = oneOf(QList{SaveAndClose, Discard, Cancel});
            if (answer == Discard)
                expectOnly(fileBytes(path()));
            leaves = answer != Cancel;
            return answer;
        };
        Q_EMIT window().openAsked(other);
        QTRY_COMPARE(workspace().root() == other, leaves);
        QVERIFY(m_studio->settle());
    }

    void clickAndPressAnywhere()
    {
        QTimer closer; // some dialogs and menus have an event loop of their own
        closer.callOnTimeout(&closer, closeDialogs);
        closer.start(50);
        for (int i = 0; i < 6; ++i) {
            // Without text, a shortcut that a closing dialog swallows types no digit.
            QTest::sendKeyEvent(QTest::Click, window().windowHandle(),
                                oneOf<Qt::Key>({Qt::Key_1, Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4}),
                                QString(),
                                oneOf<Qt::KeyboardModifier>({Qt::ControlModifier, Qt::AltModifier}));
            const QPoint at{m_random.bounded(window().width()), m_random.bounded(window().height())};
            const auto mouseButton =
                oneOf<Qt::MouseButton>({Qt::LeftButton, Qt::LeftButton, Qt::RightButton});
            // A random edit in the form could leave the project invalid for the other steps.
            if (!window().editPage()->form()->isAncestorOf(window().childAt(at)))
                QTest::mouseClick(window().windowHandle(), mouseButton, {}, at);
            press(window(), oneOf<Qt::Key>({Qt::Key_Left, Qt::Key_Escape, Qt::Key_F6, Qt::Key_F8, Qt::Key_F12,
                                            Qt::Key_F1}));
            closeDialogs();
            activate(window());
        }
        QVERIFY(m_studio->settle());
    }

public Q_SLOTS:
    void ignoreUrl(const QUrl &url) { m_steps.append(url.toString()); }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        for (const QString &scheme : {u"file"_s, u"http"_s, u"https"_s})
            QDesktopServices::setUrlHandler(scheme, this, "ignoreUrl");
    }

    void cleanupTestCase()
    {
        for (const QString &scheme : {u"file"_s, u"http"_s, u"https"_s})
            QDesktopServices::unsetUrlHandler(scheme);
    }

    void cleanup()
    {
        if (QTest::currentTestFailed())
            qInfo() << m_steps.join(u' ') << workspace().messages()->text()
                    << window().editPage()->problems()->asText() << workspace().bytes(m_file);
        m_studio.reset();
        m_steps.clear();
    }

    void nothingIsLost_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(3, qEnvironmentVariableIntValue("CSIS_INPUT_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void nothingIsLost()
    {
        using Self = TestRandomInput;
        QFETCH(const int, seed);
        m_random.seed(quint32(seed));
        m_studio = std::make_unique<Studio>(u"lab"_s);
        m_studio->playScript("case \"$*\" in *--events*) ;; *) exit 1;; esac\n" +
                             Studio::event(R"("event":"run-started","lifecycles":["storage"])") +
                             "while sleep 0.2; do\n" +
                             Studio::event(R"("event":"note","text":"Simulated.")") + "done\n");
        const QString other = m_studio->tree() + u"-other"_s;
        QVERIFY(writeBytes(other + u'/' + m_file, m_studio->read(m_file)));
        m_written = {{m_studio->tree(), {}}, {other, {}}};
        openActive(*m_studio);
        const QList<std::pair<QString, void (Self::*)()>> kinds{
            {u"act"_s, &Self::actOnAnItem},
            {u"type"_s, &Self::typeInTheEditor},
            {u"form"_s, &Self::typeInTheForm},
            {u"outside"_s, &Self::editOutside},
            {u"undo"_s, &Self::undo},
            {u"run"_s, &Self::toggleTheRun},
            {u"switch"_s, &Self::switchProject},
            {u"anywhere"_s, &Self::clickAndPressAnywhere}};
        for (int i = 0; i < 50; ++i) {
            const auto [name, step] = oneOf(kinds);
            m_steps.append(name);
            (this->*step)();
            closeDialogs();
            activate(window());
            window().tabs()->flush();
            for (const QByteArray &word : m_written.value(workspace().root()))
                QVERIFY2(workspace().bytes(m_file).contains(word), word.constData());
        }
    }
};

CSIS_WIDGET_TEST_MAIN(TestRandomInput)
#include "tst_randominput.moc"
