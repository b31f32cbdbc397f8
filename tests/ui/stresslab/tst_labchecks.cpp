// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockrequest.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/badge.h"
#include "common/widgets/messagestrip.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stresswording.h"
#include "stresslab/checklanes.h"
#include "stresslab/checksview.h"
#include "stresslab/labfigures.h"
#include "stresslab/labsetupparts.h"
#include "stresslab/lanesview.h"
#include "stresslab/runview.h"
#include "stresslab/stresslabwindow.h"
#include "stresslab/violationmodel.h"
#include "support/buildpaths.h"
#include "support/labexamples.h"
#include "support/testfiles.h"
#include "support/testprograms.h"
#include "tab/serverwindows.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QCompleter>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTcpServer>
#include <QToolButton>
#include <QUuid>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The lab's window: its checks, its defaults, and "Test this lock". With $LOCKSCOPE_SCREENS_DIR, saves pictures.
class LabChecksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFailureIsListedFirstAndDrawnInLanes();
    void aResultLeadsWithItsWord();
    void theDefaultsAreThoseOfTheCli();
    void defaultSettingsExposeAnUnsafeStrategy();
    void aLiveLockIsTested();
    void aProgramRunsAfterOneConfirmation();
    void aServiceIsTestedWithAPickedLine();
    void aWaitingProgramLeadsToTheRequest();
    void aRequestIsConfirmedAndNeverSaved();
    void aBuildOffersTheShippedAdapters();

private:
    [[nodiscard]] static QSpinBox* field(const QWidget& window, const QString& name)
    {
        const QList<QSpinBox*> fields = window.findChildren<QSpinBox*>();
        const auto found = std::ranges::find(fields, name, &QWidget::accessibleName);
        return found == fields.end() ? nullptr : *found;
    }
    [[nodiscard]] static bool showsTimes(const QWidget& window)
    {
        return std::ranges::all_of(QStringList { u"TTL"_s, u"Maximum hold time"_s }, [&window](const QString& name) {
            const QSpinBox* const box = field(window, name);
            return box && box->visibleRegion().boundingRect().height() == box->height();
        });
    }
    [[nodiscard]] static bool isOnScreen(const QWidget& root, const QString& text)
    {
        return std::ranges::any_of(root.findChildren<QLabel*>(),
            [&text](const QLabel* label) { return label->text().contains(text) && !label->visibleRegion().isEmpty(); });
    }
    static void keepPictures(QWidget& window, const QString& name);
    static void verifyRealTerms(const StressLabWindow& lab);
};

void LabChecksTest::keepPictures(QWidget& window, const QString& name)
{
    if (!qEnvironmentVariableIsSet("LOCKSCOPE_SCREENS_DIR"))
        return;
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        for (const QSize size : { QSize(1920, 1080), QSize(1280, 720) }) {
            window.resize(size);
            QTest::qWait(200);
            keepPicture(window, u"%1-%2-%3"_s.arg(name, themeModeName(mode)).arg(size.width()));
        }
    }
}

void LabChecksTest::aFailureIsListedFirstAndDrawnInLanes()
{
    using Kind = CheckStep::Kind;
    using Hold = CheckStep::Hold;
    const LockCheck failed { "release", u"A late release changes nothing"_s, CheckResult::Failed,
        u"<b>A</b> deleted it."_s, u"Compare the token."_s,
        { { Kind::Operation, 0, u"A acquires."_s, u"SET key a NX"_s, Hold::Begins },
            { Kind::Wait, -1, u"It expires."_s, {} },
            { Kind::Operation, 1, u"B acquires."_s, u"SET key b NX"_s, Hold::Begins },
            { Kind::Operation, 0, u"A releases."_s, u"DEL key"_s, Hold::Ends, true } } };
    StressReport report;
    report.counters.sections = 10;
    report.checks = { { "free", u"A free lock can be acquired"_s, CheckResult::Passed, {}, {}, {} }, failed };

    RunView view;
    view.QWidget::show();
    view.show(report);
    QCOMPARE(view.verdict()->tone(), Tone::Danger);
    QCOMPARE(view.verdict()->text(), stressHeadline(report));
    QVERIFY(visibleText(*view.checks()).contains(failed.title));
    QVERIFY(!visibleText(view).contains(report.checks.first().title));
    view.findChild<QToolButton*>(u"passedChecks"_s)->click();
    QVERIFY(visibleText(view).contains(report.checks.first().title));
    QTRY_VERIFY(visibleText(*view.checks()).contains(failed.cause));
    for (const QString& text : { failed.fix, failed.steps.last().text, failed.steps.last().command })
        QVERIFY2(visibleText(*view.checks()).contains(text), qPrintable(text));

    const auto* lanes = view.findChild<CheckLanes*>();
    QCOMPARE(lanes->laneCount(), 2);
    const QList<CheckLanes::Hold> holds = lanes->holds();
    QCOMPARE(holds.size(), 2);
    QVERIFY(holds[0].client == 0 && holds[0].from == 0 && holds[0].until == 3);
    QVERIFY(holds[1].client == 1 && holds[1].from == 2 && holds[1].until == 4);

    view.begin({});
    QVERIFY(!view.checks()->isVisible());
}

void LabChecksTest::aResultLeadsWithItsWord()
{
    RunView view;
    view.QWidget::show();
    const auto* badge = view.findChild<Badge*>(u"testResult"_s);
    const auto wordFor = [&view, badge](const StressReport& report) {
        view.begin({});
        view.show(report);
        return badge->isVisible() ? badge->text() : QString();
    };

    StressReport report;
    QCOMPARE(wordFor(report), u"Not tested");
    report.counters.sections = 10;
    report.checks = { { "free", u"A free lock can be acquired"_s, CheckResult::Passed, {}, {}, {} } };
    QCOMPARE(wordFor(report), u"Passed");
    report.faultsNotInjected = { u"pause-client"_s };
    QCOMPARE(wordFor(report), u"Not tested");
    report.stalledKeys = 1;
    QCOMPARE(wordFor(report), u"Stalled");

    report.oracle.overlaps = 2;
    report.violations.resize(2);
    QCOMPARE(wordFor(report), u"Failed");
    QVERIFY(view.verdict()->accessibleName().startsWith(u"Failed: Two clients held the lock at once."));
    QVERIFY(!allText(view).contains(u"Passed"));
    QVERIFY(view.lanes()->isVisible() && view.lanes()->lanes().marked());

    view.begin({});
    QVERIFY(!badge->isVisible());
}

void LabChecksTest::theDefaultsAreThoseOfTheCli()
{
    LiveWindow live(cliPath());
    QWidget& shell = *live.window->window();
    shell.resize(1280, 720);
    live.action(ActionId::ShowStressLab)->trigger();
    auto* lab = live.part<StressLabWindow>();
    QVERIFY(!showsTimes(*lab) && !lab->startButton()->isEnabled() && lab->message()->text().isEmpty());
    QTRY_VERIFY(!lab->startButton()->visibleRegion().isEmpty());
    keepPictures(shell, u"lab-question"_s);
    lab->setup()->setStrategy("set-nx");
    QVERIFY(!showsTimes(*lab));
    lab->setup()->setOptionsShown(true);
    QTRY_VERIFY(showsTimes(*lab));
    QVERIFY(field(*lab, u"Timeout"_s)->isVisible()); // in the second column
    QTRY_VERIFY(!lab->startButton()->visibleRegion().isEmpty());
    keepPictures(shell, u"lab-form"_s);

    buttonIn(*lab, u"Copy as command"_s)->click();
    QCOMPARE(QGuiApplication::clipboard()->text(), u"lockscope-cli stress --uri sandbox:");
    lab->setup()->setStrategy("unsafe-get-del");
    field(*lab, u"Timeout"_s)->setValue(20'000);
    buttonIn(*lab, u"Copy as command"_s)->click();
    QCOMPARE(QGuiApplication::clipboard()->text(),
        u"lockscope-cli stress --uri sandbox: --strategy unsafe-get-del --timeout 20000ms");

    lab->setup()->setRunsChecks(false);
    LabSetup next;
    next.restore(lab->setup()->saved());
    QVERIFY(next.config().runsChecks);
}

void LabChecksTest::defaultSettingsExposeAnUnsafeStrategy()
{
    Settings settings = Settings::inMemory();
    StressLabWindow lab(settings);
    lab.show();
    lab.setup()->restore(R"({"strategy":"unsafe-get-del","ending":1,"amount":20,"timeout":60000})");

    QSignalSpy ended(&lab, &StressLabWindow::runEnded);
    lab.start();
    QVERIFY(ended.wait(200'000) && lab.report());
    QCOMPARE(lab.view()->verdict()->tone(), Tone::Danger);
    lab.resize(1280, 800);
    lab.findChild<QToolButton*>(u"passedChecks"_s)->click();
    for (const LockCheck& check : lab.report()->checks) {
        if (check.result == CheckResult::Passed)
            QVERIFY2(visibleText(*lab.view()).contains(check.title), check.name.constData());
        else
            QTRY_VERIFY2(isOnScreen(*lab.view()->checks(), check.title), check.name.constData());
    }
    QTRY_VERIFY(lab.findChild<CheckLanes*>() && lab.findChild<CheckLanes*>()->isVisible());
    keepPictures(lab, u"lab-failed-check"_s);
}

void LabChecksTest::verifyRealTerms(const StressLabWindow& lab)
{
    const ViolationModel& model = *lab.view()->violations();
    const qint64 factor = lab.report()->like->plan.divisor;
    const auto realTime = [factor](qint64 ns) { return u"%1 s"_s.arg(double(ns * factor) / 1e9, 0, 'f', 2); };
    QVERIFY(factor > 1 && model.at(0));

    QCOMPARE(model.index(0, int(ViolationColumn::Key)).data().toString(), u"lock:job:*");
    QCOMPARE(model.index(0, int(ViolationColumn::Time)).data().toString(), realTime(model.at(0)->from));
    QVERIFY(lab.view()->lanes()->accessibleDescription().contains(realTime(model.at(0)->from)));
    if (model.at(0)->first.entered > 0)
        QVERIFY(visibleText(lab).contains(realTime(model.at(0)->first.leaseEnd)));
}

void LabChecksTest::aLiveLockIsTested()
{
    LiveWindow live(cliPath());
    QWidget& shell = *live.window->window();
    shell.resize(1280, 720);
    QVERIFY(live.waitForScan());
    const LockAccount& account = live.part<Session>()->trace().problems().account();
    int job = 0;
    QVERIFY(QTest::qWaitFor(
        [&] {
            live.cli.ask({ "SET", "lock:job:" + QByteArray::number(++job),
                QUuid::createUuid().toByteArray(QUuid::WithoutBraces), "PX", "1000" });
            const LockAccount::Totals* const totals = account.totalsOf(0, "lock:job:1");
            return totals && totals->lapses.count >= fewestHoldsForTtl && totals->longestExpiredLeaseMs > 0;
        },
        LiveWindow::patienceMs));

    live.part<ServerWindows>()->testLock({ .locks = {}, .pattern = "lock:job:*" });
    auto* lab = live.part<StressLabWindow>();
    QVERIFY(lab && lab->isVisible());
    const StressConfig config = lab->setup()->config();
    QVERIFY(config.isSandbox() && config.hold.most > config.ttl && !config.runsChecks);
    QVERIFY2(lab->message()->detail().contains(u"Proposed TTL: at least"), qPrintable(lab->message()->detail()));
    keepPictures(shell, u"lab-like"_s);

    // A typed key gives the same test.
    auto* key = lab->findChild<QLineEdit*>(u"liveLock"_s);
    key->clear();
    key->setFocus();
    QTest::keyClicks(key, u"job"_s);
    QCOMPARE(key->completer()->currentCompletion(), u"lock:job:*");
    key->completer()->popup()->hide();
    key->setText(u"lock:job:1"_s);
    QVERIFY(lab->setup()->config().runsChecks);

    QSignalSpy ended(lab, &StressLabWindow::runEnded);
    QTest::keyClick(key, Qt::Key_Return);
    QVERIFY(ended.wait(90'000) && lab->report());
    QVERIFY(lab->report()->like && lab->report()->like->compared);
    QCOMPARE(lab->report()->verdict(), StressVerdict::Violated);
    QCOMPARE(lab->view()->verdict()->text(), u"The TTL of lock:job:* is too short.");
    QTRY_VERIFY(visibleText(*lab).contains(testedTtls(*lab->report()).constLast().result));
    QVERIFY(lab->view()->lanes()->isVisible() && !lab->view()->figures()->isVisible());
    QVERIFY(allText(*lab->view()).count(u"\nFailed") >= 2 && allText(*lab->view()).contains(u"\nPassed"));
    verifyRealTerms(*lab);
    keepPictures(shell, u"lab-like-result"_s);
    lab->exportTo(live.cli.path(u"report.xml"_s));
    QVERIFY(fileContents(live.cli.path(u"report.xml"_s)).contains(R"(failures="1")"));

    // With other timings, the run is no longer about that lock.
    field(*lab, u"TTL"_s)->setValue(77'000);
    QVERIFY(lab->setup()->config().runsChecks);
}

void LabChecksTest::aProgramRunsAfterOneConfirmation()
{
    SKIP_WITHOUT(testPython());
    Settings settings = Settings::inMemory();
    StressLabWindow lab(settings);
    lab.show();
    lab.findChild<QLineEdit*>(u"programCommand"_s)
        ->setText(u"%1 -S \"%2\" plain-del"_s.arg(testPython(), sourceDir("/tests/support/quirkyjob.py")));
    QVERIFY(lab.setup()->commandLine().startsWith(u"lockscope-cli stress --program -- "));

    QSignalSpy ended(&lab, &StressLabWindow::runEnded);
    lab.startButton()->click();
    auto* question = lab.findChild<QMessageBox*>();
    QVERIFY(question && question->text().contains(u"stay real") && !lab.isRunning());
    buttonIn(*question, u"Run the program"_s)->click();
    QVERIFY(ended.wait(120'000));
    QCOMPARE(lab.view()->verdict()->tone(), Tone::Danger);
    QTRY_VERIFY(visibleText(lab).contains(u"DEL key") && lab.findChild<CheckLanes*>()->isVisible());
    keepPictures(lab, u"lab-program"_s);

    const QTemporaryDir folder;
    lab.exportTo(folder.filePath(u"report.xml"_s));
    QVERIFY(fileContents(folder.filePath(u"report.xml"_s)).contains(R"(failures="1")"));

    buttonIn(lab, u"Run again"_s)->click();
    QVERIFY(lab.isRunning());
    lab.stopButton()->click();
    QVERIFY(ended.wait(60'000));
    QCOMPARE(lab.view()->verdict()->tone(), Tone::Warning);

    lab.setConnection({ {}, {}, true });
    QVERIFY(!lab.startButton()->isEnabled() && lab.message()->text().contains(u"production"));
}

void LabChecksTest::aServiceIsTestedWithAPickedLine()
{
    SKIP_WITHOUT(testPython());
    SKIP_WITHOUT(u"curl"_s);
    LiveWindow live(cliPath());
    live.action(ActionId::ShowStressLab)->trigger();
    StressLabWindow& lab = *live.part<StressLabWindow>();
    const ExampleShop shop;
    auto* work = lab.findChild<QLineEdit*>(u"programWork"_s);
    lab.findChild<QLineEdit*>(u"programCommand"_s)
        ->setText(u"env PORT=%1 %2 \"%3\""_s.arg(shop.port, testPython(), labExample(u"shop.py"_s)));
    lab.findChild<QLineEdit*>(u"programTrigger"_s)->setText(shop.trigger());
    const QPushButton* const pick = buttonIn(lab, u"Pick a line"_s);
    QVERIFY(!pick->isEnabled());

    QSignalSpy ended(&lab, &StressLabWindow::runEnded);
    QTest::keyClick(work, Qt::Key_Return);
    buttonIn(*lab.findChild<QMessageBox*>(), u"Run the program"_s)->click();
    QVERIFY(ended.wait(140'000));
    keepPictures(*lab.window(), u"lab-service-advice"_s);
    QCOMPARE(lab.view()->verdict()->tone(), Tone::Warning);
    QVERIFY2(allText(lab).contains(u"cannot tell whether the lock stops the work"), qPrintable(allText(lab)));
    QVERIFY2(pick->isEnabled() && buttonIn(lab, u"Test with this line"_s), qPrintable(visibleText(lab)));
    pick->menu()->actions().constFirst()->trigger();
    QVERIFY(lab.setup()->program().work.contains(u"charged"));

    work->clear();
    buttonIn(lab, u"Test with this line"_s)->click();
    QVERIFY(ended.wait(140'000));
    keepPictures(*lab.window(), u"lab-service"_s);
    QCOMPARE(lab.view()->verdict()->text(), u"lock:order:7 has one mistake");
    QVERIFY(visibleText(*lab.findChild<CheckLanes*>()).contains(u"order 7 charged"));
    for (const QString& text : { u"shop.py"_s, u"Fix:"_s, u"Failed"_s })
        QVERIFY2(allText(lab).contains(text), qPrintable(text));

    const auto folds = lab.view()->findChildren<QToolButton*>();
    QVERIFY(!visibleText(lab).contains(u"listening"));
    (*std::ranges::find(folds, u"The program's output"_s, &QToolButton::text))->click();
    QVERIFY(visibleText(lab).contains(u"listening"));
}

void LabChecksTest::aWaitingProgramLeadsToTheRequest()
{
    Settings settings = Settings::inMemory();
    StressLabWindow lab(settings);
    lab.show();
    lab.showPage(StressLabWindow::Page::Result);
    lab.view()->beginProgram({ .command = { u"shop"_s, u"--password=hunter2"_s } });
    lab.view()->show({ .output = { u"listening"_s }, .advice = ProgramAdvice::Trigger }, true);
    QVERIFY(visibleText(lab).contains(u"listening") && !visibleText(lab).contains(u"hunter2"));

    buttonIn(lab, u"Add a request"_s)->click();
    QCOMPARE(lab.focusWidget()->objectName(), u"programTrigger");
    QVERIFY(lab.focusWidget()->isVisible());
}

void LabChecksTest::aRequestIsConfirmedAndNeverSaved()
{
    Settings settings = Settings::inMemory();
    auto lab = std::make_unique<StressLabWindow>(settings);
    lab->show();
    lab->findChild<QLineEdit*>(u"programCommand"_s)->setText(u"true"_s);
    lab->findChild<QLineEdit*>(u"programWork"_s)->setText(u"("_s);
    QVERIFY(!lab->startButton()->isEnabled() && lab->message()->text().contains(u"regular expression"));
    lab->findChild<QLineEdit*>(u"programWork"_s)->setText(u"charged"_s);

    // Each new request is confirmed, and only once.
    QSignalSpy ended(lab.get(), &StressLabWindow::runEnded);
    auto* trigger = lab->findChild<QLineEdit*>(u"programTrigger"_s);
    for (const QString& request : { u"true"_s, u"true -H 'Authorization: Bearer hunter2'"_s }) {
        lab->showPage(StressLabWindow::Page::Question);
        trigger->setText(request);
        QTest::keyClick(trigger, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(lab->findChildren<QMessageBox*>().size(), 1);
        buttonIn(*lab->findChild<QMessageBox*>(), u"Run the program"_s)->click();
        QVERIFY(ended.wait(60'000));
        QTRY_VERIFY(!lab->findChild<QMessageBox*>());
    }

    QTcpServer taken;
    QVERIFY(taken.listen(QHostAddress::LocalHost));
    const QString port = QString::number(taken.serverPort());
    field(*lab, u"Redis port"_s)->setValue(taken.serverPort());
    lab->start();
    buttonIn(*lab->findChild<QMessageBox*>(), u"Run the program"_s)->click();
    QVERIFY(!lab->isRunning() && lab->message()->text().contains(port));

    const QString command = lab->setup()->commandLine();
    for (const QString& option : { u"--trigger "_s, u"--work charged"_s, u"--redis-port %1"_s.arg(port) })
        QVERIFY2(command.contains(option) && !command.contains(u"hunter2"), qPrintable(command));

    lab.reset();
    const QByteArray saved = settings.bytes(Setting::StressLab);
    QVERIFY(!saved.isEmpty() && !saved.contains("hunter2") && !saved.contains("Authorization"));
}

void LabChecksTest::aBuildOffersTheShippedAdapters()
{
    const QString folder = QFileInfo(cliPath()).path() + u"/../share/lockscope/adapters"_s;
    QLineEdit command;
    const std::unique_ptr<QPushButton> button(labparts::shippedAdapters(folder, &command));
    QVERIFY(button->isEnabled());

    const QList<QAction*> adapters = button->menu()->actions();
    for (QAction* adapter : adapters) {
        adapter->trigger();
        const QStringList words = QProcess::splitCommand(command.text());
        QCOMPARE(words.size(), 2);
        QVERIFY(QFileInfo::exists(words.last()) && words.last().endsWith(adapter->text()));
        QCOMPARE(words.first() == u"python3", adapter->text().endsWith(u".py"));
    }
}

QTEST_MAIN(LabChecksTest)
#include "tst_labchecks.moc"
