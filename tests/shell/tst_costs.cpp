// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/costtext.h"
#include "tests/cloud/standin.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/testmain.h"
#include "widgets/editor/completionpopup.h"
#include "widgets/editor/linenotes.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/look/look.h"
#include "widgets/overview/costchart.h"
#include "widgets/overview/costtab.h"
#include "widgets/overview/costtable.h"

#include <QComboBox>
#include <QObject>
#include <QSignalSpy>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// Costs and instance types on the Edit page, the map and the Cost tab.
class TestCosts : public QObject
{
    Q_OBJECT

    static void open(Studio &studio)
    {
        studio.controller().setSurveying(false);
        QVERIFY(studio.open());
        activate(studio.window());
        QVERIFY(studio.settle());
    }
    static cost::Estimate estimate(Studio &studio) { return studio.window().workspace()->views()->cost; }
    static QString amountOf(Studio &studio, const QString &instance)
    {
        return cost::CostText::amount(*estimate(studio).find({u"instances"_s, instance}));
    }

    /// Clicks a price, and returns the text that opens.
    static QString breakdownOf(const QWidget &parent, const QString &price)
    {
        click(parent, price);
        QWidget *popup = QApplication::activePopupWidget();
        if (!popup)
            return {};
        const QString text = visibleText(*popup);
        keepPictures(popup, u"price-breakdown"_s);
        QTest::keyClick(popup, Qt::Key_Escape);
        return text;
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void choosingATypeChangesTheCostEverywhere()
    {
        Studio studio;
        open(studio);
        const double before = estimate(studio).monthly;
        CSIS_SHOWS(*studio.window().editPage()->form(), amountOf(studio, u"analysis"_s));
        pickSuggestion(field(studio, u"machine_type"_s), u"4 vCPUs, 16 GiB"_s, u"t3.xlarge"_s);
        QVERIFY(studio.settle());
        QVERIFY(textOf(studio, studio.firstFile(u"instances"_s)).contains("machine_type: t3.xlarge\n"_L1));
        // t3.large costs $0.0832 an hour, and t3.xlarge twice that.
        QCOMPARE(qRound((estimate(studio).monthly - before) * 100), 6074);
        const QString amount = amountOf(studio, u"analysis"_s);
        const QString total = cost::CostText::amount(estimate(studio));
        CSIS_SHOWS(*studio.window().editPage()->form(), amount);
        QVERIFY(total.endsWith(" + usage"_L1));
        click(studio.window(), u"About "_s + total.section(u" + "_s, 0, 0));
        const shell::CostView *costs = studio.window().editPage()->costs();
        CSIS_SHOWS(*costs, total);
        CSIS_SHOWS(*costs, u"us-east-1"_s);
        QCOMPARE(costs->list()->model()->index(0, 1).data().toString(), amount);
        QTest::keyClick(costs->list(), Qt::Key_Home);
        CSIS_SHOWS(*costs, u"t3.xlarge"_s);
        keepPictures(&studio.window(), u"costs"_s);
        activate(studio.window());
        press(studio.window(), Qt::Key_2, Qt::ControlModifier);
        QTRY_VERIFY(std::ranges::contains(studio.window().mapPage()->view()->graph().nodes, amount,
                                          &desk::MapNode::cost));
        press(studio.window(), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(studio.settle());
        QCOMPARE(estimate(studio).monthly, before);
    }

    void anItemHasOnePriceWithItsBreakdown()
    {
        Studio studio(u"lab"_s);
        studio.write(u"csis.yaml"_s,
                     studio.read(u"csis.yaml"_s)
                         .replace("idle_stop: 1h", "schedule: {start: 8am, stop: 8pm, time_zone: UTC}"));
        open(studio);
        choose(studio, {u"instances"_s, u"analysis"_s});
        // Half of 730 hours at $0.0832 and $0.005, and 30 GiB at $0.08.
        const QString price = u"$34.59/month"_s;
        editor::YamlEditor *editor = studio.window().tabs()->currentView()->editor();
        QVERIFY(editor->find(u"t3.large"_s));
        QTRY_COMPARE(editor->notes()->text(editor->textCursor().block()), price + u" · 2 vCPUs, 8 GiB"_s);
        const QString breakdown = breakdownOf(*studio.window().editPage()->hcl(), price);
        for (const QString &part : {u"t3.large on a schedule: 365 hours × $0.0832 = $30.37"_s,
                                    u"Root volume"_s, u"Its home, analysis-home,"_s, u"us-east-1"_s})
            QVERIFY2(breakdown.contains(part), qPrintable(breakdown));
        QVERIFY(!QApplication::activePopupWidget());
    }

    void theAddDialogHasThePriceThatTheItemGets()
    {
        Studio studio(u"lab"_s);
        open(studio);
        shell::EditSheet *sheet =
            startAdding(studio, u"instance"_s, {{u"name"_s, u"big"_s}, {u"machine_type"_s, u"g5.xlarge"_s}});
        // 730 hours at $1.006 and $0.005, and the GPU image's 100 GiB at $0.08.
        const QString price = u"$746.03/month"_s;
        CSIS_SHOWS(*sheet, price);
        keepPictures(sheet, u"add-price"_s);
        QVERIFY(breakdownOf(*sheet, price).contains(u"g5.xlarge: 730 hours × $1.006 = $734.38"_s));
        auto *name = control<QLineEdit>(*sheet, u"name"_s);
        retype(name, u"web"_s);
        QVERIFY(!visibleText(*sheet).contains("/month"_L1));
        retype(name, u"big"_s);
        test::apply(sheet);
        CSIS_SHOWS(*studio.window().editPage(), price);
        QCOMPARE(amountOf(studio, u"big"_s), price);

        sheet = startAdding(studio, u"storage"_s, {{u"size"_s, u"500"_s}});
        CSIS_SHOWS(*sheet, u"$40.00/month"_s);
        sheet->reject();
    }

    void theKeyboardOpensTheListAtTheCurrentType()
    {
        Studio studio;
        open(studio);
        QTRY_VERIFY(field(studio, u"machine_type"_s));
        QLineEdit *line = field(studio, u"machine_type"_s);
        line->setFocus();
        press(studio.window(), Qt::Key_Down);
        QAbstractItemView *list = line->completer()->popup();
        QTRY_VERIFY(list->isVisible());
        QCOMPARE(list->currentIndex().siblingAtColumn(1).data().toString(), u"2 vCPUs, 8 GiB, x86_64"_s);
        QCOMPARE(list->currentIndex().siblingAtColumn(2).data().toString(), u"$60.74/month"_s);
        keepPictures(list, u"instance-types"_s);
        QTest::keyClick(list, Qt::Key_Down);
        const QString type = list->currentIndex().siblingAtColumn(0).data().toString();
        QCOMPARE(type, u"x2gd.medium"_s); // the next cheapest
        QTest::keyClick(list, Qt::Key_Return);
        QVERIFY(studio.settle());
        QCOMPARE(studio.window().workspace()->configuration()->instance(u"analysis"_s)->machineType, type);
    }

    void completionDescribesTheTypes()
    {
        Studio studio;
        open(studio);
        editor::YamlEditor *editor = studio.window().tabs()->currentView()->editor();
        editor->setFocus();
        QVERIFY(editor->find(u"t3.large"_s));
        QTest::keyClicks(editor, u"g4dn.xl"_s);
        press(studio.window(), Qt::Key_Space, Qt::ControlModifier);
        const auto *popup = editor->findChild<editor::CompletionPopup *>();
        QVERIFY(popup);
        QTRY_VERIFY(popup->isVisible());
        QCOMPARE(popup->current().text, u"g4dn.xlarge"_s);
        QVERIFY2(popup->current().detail.contains("T4"_L1), qPrintable(popup->current().detail));
        press(studio.window(), Qt::Key_Return);
        QVERIFY(editor->toPlainText().contains("machine_type: g4dn.xlarge\n"_L1));
    }

    void anUnknownPriceIsNotZeroAndABudgetWarns()
    {
        Studio studio;
        const QString settings = u"cfg/_config.yml"_s;
        studio.write(settings, studio.read(settings).replace("  live_updates: true",
                                                             "  live_updates: true\n  monthly_budget: 20"));
        open(studio);
        CSIS_SHOWS(studio.window(), u"Over budget"_s);
        setField(studio, u"machine_type"_s, u"zz99.enormous"_s);
        press(studio.window(), Qt::Key_Return);
        CSIS_SHOWS(*studio.window().editPage()->form(), u"+ unknown"_s);
        clickTab(studio.window(), u"Changes"_s);
        CSIS_SHOWS(*studio.window().editPage()->costs(), u"$20.00"_s);
    }

    void theToolbarHasALowerLimitIfAPriceIsUnknown()
    {
        Studio studio(u"lab"_s);
        studio.write(u"csis.yaml"_s, studio.read(u"csis.yaml"_s).replace("t3.large", "zz99.enormous"));
        open(studio);
        click(studio.window(), u"At least %1/month"_s.arg(cost::CostText::money(estimate(studio).monthly)));
        CSIS_SHOWS(*studio.window().editPage()->costs(), u"+ usage + unknown"_s);
    }

    void theCostTabHasTheFiguresOfTheCommand()
    {
        const SimulatedProject project(
            labProject().replace("name: web,", "name: web, machine_type: t3.large,") +
            "account_id: '123456789012'\nconfig: {monthly_budget: 300}\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        simulateLoad("web", [](int) { return 20; });
        simulateLoad("gpu",
                     [](int ago) { return ago % 24 < 4 + (ago / 24 * 5 % 9) && ago / 24 % 7 < 5 ? 60 : -1; });
        simulateDaily(SimulatedAccount().all(u"aws_efs_file_system"_s).first().value(u"id").toString(),
                      "StorageBytesStandard", "Average", 31.0 * (1 << 30));
        CSIS_ENDS_WITH(project.command("snapshot create data"), 0);
        simulateBackups(QDateTime::currentDateTimeUtc().addDays(-7));
        const auto waitForWorkers = qScopeGuard([] { QThreadPool::globalInstance()->waitForDone(); });
        Studio studio;
        shell::MainWindow &window = studio.window();
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        studio.controller().setSurveying(false);
        studio.controller().show();
        studio.controller().open(project.request.root);
        QTRY_VERIFY(window.overview()->isVisible());
        window.workspace()->setTarget(run::Target::Cloud);
        window.resize(1024, 700);
        activate(window);
        clickTab(window, u"Cost"_s);
        shell::CostTab &tab = *window.overview()->cost();
        const auto expectFiguresOf = [&](const QByteArray &command) {
            QTRY_VERIFY_WITH_TIMEOUT(tab.ledger().outlook.soFar.has_value(), 60'000);
            const QJsonValue month =
                QJsonDocument::fromJson(project.command(command.constData()).out.toUtf8())[u"month"];
            QCOMPARE(month[u"month"], tab.ledger().month.toString(u"yyyy-MM"));
            QCOMPARE(month[u"lines"].toArray().size(), tab.ledger().lines.size());
            QCOMPARE_LT(std::abs(month[u"cost"].toDouble() - tab.ledger().outlook.soFar.value_or(0)), 0.05);
            QCOMPARE_LT(std::abs(month[u"forecast"].toDouble() - tab.ledger().outlook.forecast.value_or(0)),
                        0.5);
            CSIS_SHOWS(tab, cost::CostText::money(tab.ledger().outlook.soFar.value_or(0)));
            QCOMPARE(clippedTexts(tab).join(u'\n'), QString());
        };
        expectFiguresOf("cost --so-far --json");
        QTRY_COMPARE(window.workspace()->live()->summary()->outlook, tab.ledger().outlook);
        QVERIFY(tab.findChild<shell::CostChart *>()->accessibleDescription().contains("Budget: $300.00"_L1));
        keepPictures(&window, u"cost-tab"_s);

        const QList<QComboBox *> choices = tab.findChildren<QComboBox *>();
        window.resize(1800, 1000);
        QTest::keyClick(choices.at(1), Qt::Key_Down);
        auto *table = tab.findChild<shell::CostTable *>();
        table->topLevelItem(0)->setExpanded(true);
        keepPictures(&window, u"cost-tab-total"_s);

        const QDate earlier = tab.ledger().month.addMonths(-1);
        QTest::keyClick(choices.at(0), Qt::Key_Down);
        expectFiguresOf("cost --json --month " + earlier.toString(u"yyyy-MM").toLatin1());
        CSIS_SHOWS(tab, u"estimated at today's prices"_s);
        QTest::keyClick(choices.at(1), Qt::Key_Up);
        table->setCurrentItem(table->topLevelItem(1));
        keepPictures(&window, u"cost-tab-earlier"_s);
        disconnect(window.workspace(), &shell::Workspace::saveBytesAsked, nullptr,
                   nullptr); // the file dialog
        const QSignalSpy saved(window.workspace(), &shell::Workspace::saveBytesAsked);
        click(tab, u"Export as CSV…"_s);
        QCOMPARE(saved.value(0).value(0).toString(), u"cost-%1.csv"_s.arg(earlier.toString(u"yyyy-MM")));
        QVERIFY(saved.value(0).value(1).toByteArray().replace("\"", "").contains(",storage,data,volume,"));
    }

    void theSimulatedSpendingOfTheAccountIsShown()
    {
        const StandIn service([](const QByteArray &request) {
            const QByteArray budget = R"({"Budget": {"BudgetLimit": {"Amount": "500", "Unit": "USD"},
                "CalculatedSpend": {"ActualSpend": {"Amount": "212.4", "Unit": "USD"}}}})";
            return request.contains(".DescribeBudget") ? Reply{.body = budget} : FakeAccount().reply(request);
        });
        Studio studio;
        studio.write(u"config"_s,
                     "[profile quickstart]\naws_access_key_id = AKIAMOCK\naws_secret_access_key = mock\n");
        qputenv("AWS_CONFIG_FILE", studio.path(u"config"_s).toUtf8());
        qputenv("AWS_ENDPOINT_URL", service.url().toUtf8());
        qputenv("NO_PROXY", "127.0.0.1");
        const QString settings = u"cfg/_config.yml"_s;
        studio.write(settings,
                     studio.read(settings).replace(
                         "  live_updates: true",
                         "  live_updates: true\n  monthly_budget: 500\n  budget_email: [lab@example.org]"));
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        QVERIFY(studio.open(run::Target::Cloud));
        clickTab(studio.window(), u"Changes"_s);
        CSIS_SHOWS(*studio.window().editPage()->costs(),
                   u"This account has spent $212.40 of $500.00 this month."_s);
        keepPictures(&studio.window(), u"spending"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestCosts)
#include "tst_costs.moc"
