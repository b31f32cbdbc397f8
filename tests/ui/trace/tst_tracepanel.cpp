// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "card/facttable.h"
#include "common/lockactionbar.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "problems/answerline.h"
#include "story/currenthold.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/tracedcapture.h"
#include "tab/pagelist.h"
#include "trace/commandlist.h"
#include "trace/deadlockgraph.h"
#include "trace/traceconsent.h"
#include "trace/tracefindingcard.h"
#include "trace/tracepanel.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QLabel>
#include <QRegularExpression>
#include <QSpinBox>
#include <QTabBar>
#include <QTabWidget>
#include <QTreeWidget>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int tracePatience = leastPatienceMs;

/// A main window on a real server.
struct TracedWindow {
    TracedWindow()
        : fixture(cliPath())
        , host(
              [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
                  DeploymentOptions options;
                  options.specs = { choice.spec };
                  options.auditFile = fixture.cli.auditFile();
                  return LiveDeployment::create(options).transform(
                      [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
              },
              settings, { false, false, 0, fixture.cli.auditFile() })
    {
    }

    [[nodiscard]] static bool waitUntil(const std::function<bool()>& condition)
    {
        return QTest::qWaitFor(condition, tracePatience);
    }
    [[nodiscard]] bool open(const ConnectionSpec& spec)
    {
        window.connectTo({ spec, false, {} });
        return waitUntil([this] { return window.status().completeness.complete; });
    }
    [[nodiscard]] bool open() { return open(fixture.server->tcpSpec()); }
    [[nodiscard]] int rowOf(const QByteArray& key) const
    {
        for (int row = 0; row < window.model()->rowCount(); ++row) {
            const LockRecord* lock = window.model()->recordAt(row);
            if (lock && lock->key == key && !window.model()->isGhost(row))
                return row;
        }
        return -1;
    }
    [[nodiscard]] bool select(const QByteArray& key) const
    {
        if (!waitUntil([&] { return rowOf(key) >= 0; }))
            return false;
        window.view()->selectLock(window.model()->recordAt(rowOf(key))->id);
        return true;
    }
    [[nodiscard]] QString cell(const QByteArray& key, LockColumn column) const
    {
        return window.model()->index(rowOf(key), int(column)).data().toString();
    }
    void trigger(ActionId id) const { window.registry().action(id)->trigger(); }
    /// Opens the evidence, and asks for a new trace.
    void propose() const
    {
        window.pages().open(ActionId::FocusTable);
        trigger(ActionId::Trace);
    }
    [[nodiscard]] TracePanel& page() const { return *window.findChild<TracePanel*>(); }
    [[nodiscard]] TraceConsent& question() const { return *window.findChild<TraceConsent*>(); }
    [[nodiscard]] TraceFlow& flow() const { return *window.findChild<TraceFlow*>(); }
    [[nodiscard]] bool reaches(TraceFlow::Step step) const
    {
        return waitUntil([&] { return flow().step() == step; });
    }
    static QPushButton& button(const QWidget& place, const char* name)
    {
        return *place.findChild<QPushButton*>(QString::fromLatin1(name));
    }
    /// Consents to a trace that cannot end on its own during a test.
    [[nodiscard]] bool consent() const
    {
        question().findChild<QSpinBox*>(QString())->setValue(120);
        if (!reaches(TraceFlow::Step::AwaitingConsent))
            return false;
        button(question(), "startTrace").click();
        return flow().step() == TraceFlow::Step::Running;
    }
    [[nodiscard]] bool cancel() const
    {
        button(window, "stopPageTrace").click();
        return reaches(TraceFlow::Step::Idle) && flow().report() && flow().report()->stop == TraceStop::Cancelled;
    }
    /// Whether the page has a lane in which this client holds a lock or waits for one.
    [[nodiscard]] bool hasLane(const QString& client, StorySpan::Kind kind) const
    {
        return std::ranges::any_of(window.findChild<StoryView*>()->chronicle().lanes, [&](const StoryLane& lane) {
            return lane.party.name.contains(client) && std::ranges::count(lane.spans, kind, &StorySpan::kind) > 0;
        });
    }

    [[nodiscard]] bool showsParties(const ContendedLock& lock) const
    {
        const auto hostOf = [](const TracedApplication& client) { return client.address().section(u':', 0, -2); };
        return hasLane(hostOf(lock.holder), StorySpan::Kind::Holding)
            && hasLane(hostOf(lock.waiter), StorySpan::Kind::Waiting);
    }

    /// Traces until the page shows both clients.
    [[nodiscard]] bool trace(const ContendedLock& lock) const
    {
        propose();
        return consent() && waitUntil([&] { return showsParties(lock); }) && cancel();
    }
    [[nodiscard]] QString note() const
    {
        QGuiApplication::clipboard()->clear();
        trigger(ActionId::CopyNote);
        return waitUntil([] { return !QGuiApplication::clipboard()->text().isEmpty(); })
            ? QGuiApplication::clipboard()->text()
            : QString();
    }

    TraceFixture fixture;
    Settings settings = Settings::inMemory();
    TabInShell host;
    DeploymentTab& window = host.window;
};

void keepTracePictures(QWidget& widget, const QString& name, const QList<QSize>& sizes)
{
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR"))
        return;
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        for (const QSize size : sizes) {
            widget.resize(size);
            QTest::qWait(100);
            keepPicture(widget, QStringLiteral("%1-%2-%3").arg(name, themeModeName(mode)).arg(size.width()));
        }
    }
}

} // namespace

class TracePanelTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void cleanup() { Presentation::instance().setOn(false); }
    void needsConsentAndAnOverride();
    void warnsThatAFullCacheEvictsLocks();
    void aClickWaitsForTheLoadCheck();
    void everyEntryDiagnosesWithItsOwnScope();
    void aDiagnosisMovesNoButtonOfThePage();
    void aFindingMovesNeitherTheTableNorTheChart();
    void showsResultsWhileTheTokenHolds();
    void resultsStateTheirOwnScopeAndTime();
    void countsTheProblemsThatItDoesNotShow();
    void keepsAHolderUntilItsHoldEnds();
    void theReleaseDialogFollowsTheOnlyDiagnoseCommand();
    void stopsOnRequestAndWithTheConnection();
    void hidesResultsInPresentationModeAndHistory();
    void followsTheCommandsOfALock();
    void namesSavesAndOffersKeys();
    void offersNoMarkForARememberedKey();
    void drawsTheSandboxDeadlock();
    void theDemoHasASlowWorker();
    void showsDatabasesAndBounds();
    void oneButtonFindsTheClients();
    void diagnoseAsksDespiteAnEarlierTrace();
};

void TracePanelTest::showsDatabasesAndBounds()
{
    TracedCapture capture;
    capture.select(3);
    for (int job = 0; job < 30; ++job) {
        const QByteArray key = "lock:job:" + QByteArray::number(job);
        capture.setNx(TracedCapture::client(1), key, TracedCapture::token(job), 100);
        capture.wait(200);
        capture.release(TracedCapture::client(1), key, TracedCapture::token(job), false);
    }
    capture.acquire(TracedCapture::client(1), "lock:billing", "1");
    for (int request = 0; request < 5; ++request, capture.wait(100)) {
        capture.setNx(TracedCapture::client(2), "lock:billing", "1");
        capture.command(TracedCapture::client(2), { "INCR", "requests" });
    }
    const TraceReport report = capture.report();
    QWidget page;
    auto* card = new TraceFindingCard(&page);
    auto* column = new QVBoxLayout(&page);
    column->addWidget(card);
    page.show();
    card->showFinding(report.findings.first(), report);
    QVERIFY(visibleText(*card).contains(u"(db 3)") && visibleText(*card).contains(u"and others (total: 30)"));
    keepTracePictures(page, QStringLiteral("trace-bounds"), { { 700, 480 }, { 1300, 520 } });
}

void TracePanelTest::oneButtonFindsTheClients()
{
    TracedWindow ui;
    const ContendedLock other(ui.fixture.server->port(), "lock:other", "shipping");
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "<b>billing</b>");
    QVERIFY(ui.open() && ui.select("lock:invoices"));
    ui.trigger(ActionId::ShowLockHistory);

    // Opening the tab asks nothing.
    auto* tabs = qobject_cast<QTabWidget*>(ui.page().parentWidget()->parentWidget());
    tabs->setCurrentWidget(&ui.page());
    QCOMPARE(tabs->tabText(tabs->currentIndex()), u"Clients");
    QCOMPARE(ui.flow().step(), TraceFlow::Step::Idle);
    keepTracePictures(ui.window, QStringLiteral("clients-before"), { { 1280, 720 } });

    ui.button(ui.window, "findClients").click();
    QVERIFY(ui.consent());
    const auto clients = [&ui] {
        QStringList names;
        for (const QTreeWidget* table : ui.page().findChildren<QTreeWidget*>(QStringLiteral("clientRows"))) {
            for (int row = 0; row < table->topLevelItemCount(); ++row)
                names += table->topLevelItem(row)->text(0);
        }
        return names.join(u'\n');
    };
    QTRY_VERIFY_WITH_TIMEOUT(clients().contains(u"<b>billing</b>"), tracePatience);
    QVERIFY(ui.cancel());
    QVERIFY2(!clients().contains(u"shipping"), qPrintable(clients()));
    QVERIFY(!visibleText(ui.page()).contains(u"Clients of lock:invoices"));

    Presentation::instance().setOn(true);
    QVERIFY2(clients().startsWith(u"client ") && !clients().contains(u"billing"), qPrintable(clients()));
}

void TracePanelTest::diagnoseAsksDespiteAnEarlierTrace()
{
    TracedWindow ui;
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "billing");
    QVERIFY(ui.open() && ui.select("lock:invoices") && ui.trace(lock));
    ui.window.pages().open(ActionId::FocusTable);

    sendLockRequest(*ui.window.view(), LockRequest::Action::Trace, { { { "lock:invoices", 0 } } });
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent) && ui.question().isVisible());
}

void TracePanelTest::needsConsentAndAnOverride()
{
    TracedWindow ui;
    QVERIFY(!ui.window.registry().action(ActionId::Trace)->isEnabled());
    QVERIFY(ui.open());
    ui.propose();
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QVERIFY(!ui.flow().request().scope.key);
    QCOMPARE(ui.question().findChild<QSpinBox*>()->value(), 10);
    QVERIFY(visibleText(ui.question()).contains(u"commands/s") && visibleText(ui.question()).contains(u"memory free"));
    auto* force = ui.question().findChild<QCheckBox*>();
    QVERIFY(!force->isVisible());
    ui.button(ui.question(), "cancelTrace").click();
    QCOMPARE(ui.flow().step(), TraceFlow::Step::Idle);

    ui.fixture.client.run({ "CONFIG", "SET", "maxmemory", "8mb" });
    ui.propose();
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QVERIFY(force->isVisible() && !ui.button(ui.question(), "startTrace").isEnabled());
    keepTracePictures(ui.window, QStringLiteral("trace-consent"), { { 1024, 640 } });
    ui.flow().start(false);
    QCOMPARE(ui.flow().step(), TraceFlow::Step::AwaitingConsent);
    force->click();
    ui.question().findChild<QSpinBox*>()->setValue(1);
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QVERIFY(!force->isChecked());
    QCOMPARE(ui.fixture.monitorCalls(), 0);
    force->click();
    ui.button(ui.question(), "startTrace").click();
    QVERIFY(ui.reaches(TraceFlow::Step::Idle) && ui.flow().report());
    QCOMPARE(ui.fixture.monitorCalls(), 1);
}

void TracePanelTest::warnsThatAFullCacheEvictsLocks()
{
    TracedWindow ui;
    QVERIFY(ui.open());
    ui.fixture.client.run({ "CONFIG", "SET", "maxmemory", "64mb" });
    ui.fixture.client.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    for (int entry = 0; entry < 700; ++entry)
        ui.fixture.client.run({ "SETRANGE", "image:" + QByteArray::number(entry), "100000", "x" });

    // A click during the load check is no consent to a warning that was not on screen.
    ui.propose();
    QPushButton& start = ui.button(ui.question(), "startTrace");
    start.click();
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QVERIFY(visibleText(ui.question()).contains(u"including held locks") && !ui.flow().offersForce());
    keepTracePictures(ui.window, QStringLiteral("trace-eviction"), { { 1280, 720 } });
    QCOMPARE(ui.fixture.monitorCalls(), 0);

    start.click();
    QVERIFY(ui.fixture.waitUntilMonitored());
}

// No event loop runs between an edit and the click, so the click always precedes the result of the check.
void TracePanelTest::aClickWaitsForTheLoadCheck()
{
    using Step = TraceFlow::Step;
    TracedWindow ui;
    QVERIFY(ui.open());
    ui.propose();
    QPushButton& start = ui.button(ui.question(), "startTrace");
    const auto editAndClick = [&](const QString& seconds) {
        auto* duration = ui.question().findChild<QSpinBox*>();
        duration->selectAll();
        QTest::keyClicks(duration, seconds);
        start.click();
        return ui.flow().step() == Step::Measuring && start.text().startsWith(u"Checking");
    };
    QVERIFY(ui.reaches(Step::AwaitingConsent) && editAndClick(u"100"_s));
    ui.button(ui.question(), "cancelTrace").click();
    ui.propose();
    QVERIFY(ui.reaches(Step::AwaitingConsent));

    // A risk needs a new answer, even if the user has accepted it for another duration.
    ui.fixture.client.run({ "CONFIG", "SET", "maxmemory", "8mb" });
    auto* force = ui.question().findChild<QCheckBox*>();
    QVERIFY(editAndClick(u"101"_s) && ui.reaches(Step::AwaitingConsent));
    force->click();
    QVERIFY(editAndClick(u"102"_s));
    QVERIFY(force->isVisible() && visibleText(ui.question()).contains(u"risky")); // so Start has not moved
    QVERIFY(ui.reaches(Step::AwaitingConsent) && !start.isEnabled());
    QCOMPARE(ui.fixture.monitorCalls(), 0);

    ui.fixture.client.run({ "CONFIG", "SET", "maxmemory", "0" });
    force->click();
    QVERIFY(editAndClick(u"120"_s) && ui.reaches(Step::Running));
    QCOMPARE(ui.flow().request().duration, std::chrono::seconds(120));
}

void TracePanelTest::everyEntryDiagnosesWithItsOwnScope()
{
    TracedWindow ui;
    ui.fixture.client.run({ "SET", "lock:other", "worker-1", "PX", "600000" });
    QVERIFY(ui.open() && ui.select("lock:other") && QTest::qWaitForWindowActive(ui.window.window()));
    const auto asks = [&ui](const QString& question, int seconds) {
        const bool isAsked = ui.reaches(TraceFlow::Step::AwaitingConsent) && ui.question().isVisible()
            && visibleText(ui.question()).contains(question) && ui.button(ui.question(), "startTrace").hasFocus()
            && ui.flow().request().duration == std::chrono::seconds(seconds);
        ui.button(ui.question(), "cancelTrace").click();
        return isAsked;
    };
    for (const auto& [id, key] :
        { std::pair(ActionId::Trace, Qt::Key_F6), std::pair(ActionId::Diagnose, Qt::Key_F7) }) {
        QVERIFY(actionTitle(ui.window.registry().action(id)).startsWith(u"Diagnose"));
        QCOMPARE(ui.window.registry().action(id)->shortcut(), QKeySequence(key));
    }

    ui.trigger(ActionId::Trace);
    QVERIFY(asks(u"Diagnose lock:other?"_s, 10));
    buttonIn(*ui.window.findChild<StoryPage*>(), u"Diagnose"_s)->click();
    QVERIFY(asks(u"Diagnose lock:other?"_s, 10));
    ui.trigger(ActionId::Diagnose);
    QVERIFY(asks(u"Diagnose all locks?"_s, 70));

    QCOMPARE(ui.window.findChildren<TraceConsent*>().size(), 1);
    QCOMPARE(ui.fixture.monitorCalls(), 0);
}

void TracePanelTest::aDiagnosisMovesNoButtonOfThePage()
{
    TracedWindow ui;
    ui.host.shell.resize(1280, 720);
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "billing");
    QVERIFY(ui.open() && ui.select("lock:invoices") && ui.trace(lock));
    const auto* page = ui.window.findChild<StoryPage*>();
    const auto placeOf = [page](const QWidget* part) { return part->mapTo(page, QPoint()); };
    const auto buttons = [&] {
        for (int level = 0; level < 10; ++level)
            QCoreApplication::processEvents(); // each nested layout posts its own request
        return QList { placeOf(&ui.button(*page, "findClients")), placeOf(page->findChild<QTabBar*>()),
            placeOf(page->currentHold()->findChild<LockActionBar*>()) };
    };
    const QList<QPoint> before = buttons();
    const QWidget* table = page->findChild<QTreeWidget*>(u"clientRows"_s);
    const QPoint tableBefore = placeOf(table);

    ui.button(*page, "findClients").click();
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QCOMPARE(buttons(), before);
    QCOMPARE(placeOf(table), tableBefore);

    // The lanes, the sentence and the card change with the results.
    QVERIFY(ui.consent());
    // A slow machine does not show every second.
    const QRegularExpression progress(u"Tracing, (\\d+) of"_s);
    const auto tracedSeconds = [&] { return progress.match(visibleText(ui.page())).captured(1).toInt(); };
    QVERIFY(ui.waitUntil([&] { return buttons() != before || tracedSeconds() >= 2; }));
    QCOMPARE(buttons(), before);
    QVERIFY(ui.cancel());
    QCOMPARE(buttons(), before);
}

void TracePanelTest::aFindingMovesNeitherTheTableNorTheChart()
{
    TracedWindow ui;
    ui.host.shell.resize(1280, 720);
    ui.fixture.client.run({ "SET", "lock:payout", ContendedLock::token });
    TracedApplication waiter(ui.fixture.server->port());
    QVERIFY(ui.open() && ui.select("lock:payout"));
    ui.trigger(ActionId::ShowLockHistory);
    const auto* page = ui.window.findChild<StoryPage*>();
    QVERIFY(ui.waitUntil([page] { return page->findChild<StoryView*>()->isVisible(); }));
    ui.button(*page, "findClients").click();
    QVERIFY(ui.consent());

    QSet<int> tableTops;
    QSet<int> chartTops;
    bool hasShownTotals = false;
    const auto sampleUntil = [&](const auto& isDone) {
        return ui.waitUntil([&] {
            waiter.tryLock("lock:payout", ContendedLock::waiterToken);
            for (int level = 0; level < 10; ++level)
                QCoreApplication::processEvents(); // each nested layout posts its own request
            if (const auto* table = page->findChild<QTreeWidget*>(u"clientRows"_s); table && table->isVisible())
                tableTops += table->mapTo(&ui.page(), QPoint()).y();
            chartTops += page->findChild<StoryView*>()->y();
            hasShownTotals = hasShownTotals || visibleText(ui.page()).contains(u"All locks: ");
            return isDone();
        });
    };
    const auto warns = [page] {
        const auto* card = page->findChild<TraceFindingCard*>();
        return card && visibleText(*card).contains(u"Clients waited for lock:payout");
    };
    QVERIFY2(sampleUntil(warns), qPrintable(visibleText(ui.page())));
    QVERIFY2(chartTops.size() == 1, qPrintable(QDebug::toString(chartTops)));
    QVERIFY(!hasShownTotals);
    QVERIFY(ui.cancel() && sampleUntil(warns));
    keepPicture(ui.host.shell, u"trace-finding"_s);
    QCOMPARE(tableTops.size(), 1);
}

void TracePanelTest::showsResultsWhileTheTokenHolds()
{
    TracedWindow ui;
    const QByteArray key = "lock:<b>invoices</b>";
    ContendedLock lock(ui.fixture.server->port(), key, "<i>billing</i>");
    const QString holder = u"<i>billing</i> (" + lock.holder.address() + u')';
    QVERIFY(ui.open() && ui.select(key) && ui.trace(lock));
    QVERIFY(ui.fixture.waitUntilMonitored(false));
    QCOMPARE(ui.flow().request().scope.key, key);
    QTRY_COMPARE_WITH_TIMEOUT(ui.cell(key, LockColumn::Owner), u"<i>billing</i> (127.0.0.1)", tracePatience);
    QTRY_COMPARE_WITH_TIMEOUT(ui.cell(key, LockColumn::Waiters), u"1", tracePatience);
    QTRY_VERIFY_WITH_TIMEOUT(!ui.window.view()->isColumnHidden(int(LockColumn::Waiters)), tracePatience);
    keepTracePictures(ui.window, QStringLiteral("trace-window"), { { 1024, 640 }, { 1600, 900 } });
    const QString note = ui.note();
    ui.trigger(ActionId::FocusTable);
    ui.trigger(ActionId::ForceRelease);
    const ForceReleaseDialog* dialog = ui.window.forceRelease()->dialog();
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), tracePatience);
    QVERIFY2(visibleText(*dialog).contains(u"The holder is alive"), qPrintable(visibleText(*dialog)));
    dialog->findChild<QAbstractButton*>(QStringLiteral("moreOptions"))->click();
    ui.window.details()->findChild<QAbstractButton*>(QStringLiteral("evidenceFold"))->click();
    for (const QString& text : { allText(*ui.window.details()), note, visibleText(*dialog) })
        QVERIFY2(text.contains(holder) && text.contains(lock.waiter.address()), qPrintable(text));
    QVERIFY(note.contains(u'`' + holder + u'`'));
    for (const QList<QLabel*> labels = ui.window.findChildren<QLabel*>(); const QLabel* label : labels)
        QVERIFY(!label->text().contains(u"<i>billing") || label->textFormat() == Qt::PlainText);

    lock.stop();
    ui.fixture.client.run({ "SET", key, "successor", "PX", "300000" });
    QTRY_COMPARE_WITH_TIMEOUT(ui.cell(key, LockColumn::Token), u"successor", tracePatience);
    QCOMPARE(ui.cell(key, LockColumn::Owner), u"–");
    QCOMPARE(ui.cell(key, LockColumn::Waiters), u"–");
    QTRY_VERIFY_WITH_TIMEOUT(
        !dialog->findChild<MessageStrip*>(QStringLiteral("traceWarning"))->isVisible(), tracePatience);
    QVERIFY(ui.select(key));

    // The key's clients remain a fact, in a table that dates them.
    QTRY_VERIFY_WITH_TIMEOUT(allText(*ui.window.details()).contains(u"traced until"), tracePatience);
    for (const auto tables = ui.window.details()->findChildren<FactTable*>(); FactTable * table : tables) {
        QVERIFY2(!visibleText(*table).contains(u"connected"), "the age of a connection would make the rows wrap");
        if (visibleText(*table).contains(u"traced until"))
            table->hide();
    }
    static const QRegularExpression datedLine(QStringLiteral(R"(.*(traced until|\(connected ).*)"));
    for (QString text : { allText(*ui.window.details()), ui.note() }) {
        text.remove(datedLine);
        QVERIFY2(!text.isEmpty() && !text.contains(holder) && !text.contains(lock.waiter.address()), qPrintable(text));
    }
}

void TracePanelTest::resultsStateTheirOwnScopeAndTime()
{
    TracedWindow ui;
    ui.fixture.client.run({ "SET", "lock:other", "worker-1", "PX", "600000" });
    QVERIFY(ui.open());
    const auto traceBriefly = [&ui] {
        return ui.consent() && ui.waitUntil([&ui] { return ui.flow().report().has_value(); }) && ui.cancel();
    };
    const QDateTime before = QDateTime::currentDateTime();
    ui.propose();
    QVERIFY(traceBriefly());
    const auto* origin = ui.page().findChild<QLabel*>(QStringLiteral("traceOrigin"));
    QVERIFY(origin && origin->isVisible());
    QVERIFY(ui.flow().reportStart() >= before);
    const QString ofAll = origin->text();
    QVERIFY(ofAll.contains(ui.flow().reportStart().toLocalTime().toString(u"HH:mm:ss")));

    QVERIFY(ui.select("lock:other"));
    ui.propose();
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QVERIFY(ui.flow().request().scope.key);
    QVERIFY(origin->isVisible() && origin->text() == ofAll && !ofAll.contains(u"lock:other"));
    keepTracePictures(ui.window, QStringLiteral("trace-earlier-results"), { { 1024, 640 } });
    QVERIFY(traceBriefly());
    QVERIFY(origin->text().contains(u"lock:other"));
}

void TracePanelTest::countsTheProblemsThatItDoesNotShow()
{
    TracedWindow ui;
    ui.fixture.client.run({ "SET", "lock:other", "worker-1", "PX", "600000" });
    ui.fixture.client.run({ "CONFIG", "SET", "min-replicas-to-write", "1" }); // a problem that is no trace finding
    QVERIFY(ui.open());
    ui.propose();
    QVERIFY(ui.consent());
    QVERIFY(ui.waitUntil([&ui] { return visibleText(ui.page()).contains(u"The Locks page lists 1 more"); }));
    QTRY_VERIFY(visibleText(ui.page()).contains(u"1 problem"));
    QVERIFY(!visibleText(ui.page()).contains(u"Problems: 0"));
    QVERIFY(ui.cancel());
}

void TracePanelTest::keepsAHolderUntilItsHoldEnds()
{
    TracedWindow ui;
    ui.fixture.client.run({ "CONFIG", "SET", "notify-keyspace-events", "KA" });
    ContendedLock lock(ui.fixture.server->port(), "lock:a", "billing");
    QVERIFY(ui.open() && ui.select("lock:a") && ui.trace(lock));
    lock.stop();
    // The holder is silent during the second trace.
    ui.propose();
    QVERIFY(ui.consent() && ui.fixture.waitUntilMonitored() && ui.cancel());
    QCOMPARE(ui.cell("lock:a", LockColumn::Owner), u"billing (127.0.0.1)");
    // Some libraries use the same token for every hold.
    ui.fixture.client.run({ "DEL", "lock:a" });
    // A notification that closely follows a read may be older than the read, so the watch confirms it with another.
    QTRY_VERIFY_WITH_TIMEOUT(ui.rowOf("lock:a") < 0, tracePatience);
    lock.waiter.tryLock("lock:a", ContendedLock::token);
    QTRY_COMPARE_WITH_TIMEOUT(ui.cell("lock:a", LockColumn::Owner), u"–", tracePatience);
}

void TracePanelTest::theReleaseDialogFollowsTheOnlyDiagnoseCommand()
{
    TracedWindow ui;
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "billing");
    QVERIFY(ui.open() && ui.select("lock:invoices"));
    ui.trigger(ActionId::ForceRelease);
    ForceReleaseDialog& dialog = *ui.window.forceRelease()->dialog();
    dialog.findChild<QAbstractButton*>(QStringLiteral("moreOptions"))->click();
    ui.propose();
    QVERIFY(!buttonIn(dialog, u"Diagnose"_s));
    QVERIFY(ui.consent());
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(dialog).contains(u"billing (" + lock.holder.address() + u')'), tracePatience);
    keepTracePictures(dialog, QStringLiteral("trace-release"), { { 720, 600 } });
    dialog.reject();
    QVERIFY(ui.cancel());
}

void TracePanelTest::stopsOnRequestAndWithTheConnection()
{
    TracedWindow ui;
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "billing");
    QVERIFY(ui.open());
    ui.propose();
    QVERIFY(ui.consent() && ui.fixture.waitUntilMonitored());
    ui.button(ui.window, "stopPageTrace").click();
    QVERIFY(ui.fixture.waitUntilMonitored(false) && ui.reaches(TraceFlow::Step::Idle));

    ui.propose();
    QVERIFY(ui.consent());
    QTRY_VERIFY_WITH_TIMEOUT(ui.showsParties(lock), tracePatience);
    // The other server has a lock with the same key and token.
    ui.fixture.cli.ask({ "SET", "lock:invoices", ContendedLock::token, "PX", "300000" });
    QVERIFY(ui.open(ui.fixture.cli.server().spec()) && ui.select("lock:invoices"));
    QVERIFY(ui.fixture.waitUntilMonitored(false));
    QVERIFY(!ui.flow().report());
    QTRY_VERIFY(!ui.showsParties(lock));
    QCOMPARE(ui.cell("lock:invoices", LockColumn::Owner), u"–");
}

void TracePanelTest::hidesResultsInPresentationModeAndHistory()
{
    TracedWindow ui;
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "billing");
    QVERIFY(ui.open() && ui.select("lock:invoices") && ui.trace(lock));
    const auto showsHolder = [&ui] {
        return QString(allText(*ui.window.details()) + ui.cell("lock:invoices", LockColumn::Owner))
            .contains(u"billing");
    };
    const QAction* action = ui.window.registry().action(ActionId::Trace);
    QTRY_VERIFY_WITH_TIMEOUT(showsHolder(), tracePatience);
    auto* session = ui.window.findChild<Session*>();
    session->showMoment(PastMoment { QDateTime::currentMSecsSinceEpoch() - 1, ui.window.status(), {} });
    QVERIFY(ui.window.findChild<AnswerLine*>()->isHidden() && !action->isEnabled());
    session->showMoment({});
    QVERIFY(showsHolder());

    ui.propose();
    QVERIFY(ui.consent());
    QTRY_VERIFY_WITH_TIMEOUT(ui.showsParties(lock), tracePatience);
    Presentation::instance().setOn(true);
    QVERIFY(ui.reaches(TraceFlow::Step::Idle) && ui.fixture.waitUntilMonitored(false));
    QVERIFY(!showsHolder() && !action->isEnabled() && !ui.button(ui.window, "findClients").isEnabled());
    QVERIFY(!allText(ui.page()).contains(u"127.0.0.1"));
    QVERIFY(std::ranges::any_of(ui.window.findChildren<QLabel*>(),
        [](const QLabel* label) { return label->text() == u"The running trace was stopped."; }));
}

void TracePanelTest::followsTheCommandsOfALock()
{
    TracedWindow ui;
    const ContendedLock lock(ui.fixture.server->port(), "lock:invoices", "<b>billing</b>");
    QVERIFY(ui.open() && ui.select("lock:invoices"));
    ui.propose();
    ui.flow().cancel();
    auto* list = ui.window.findChild<CommandList*>();
    qobject_cast<QTabWidget*>(list->parentWidget()->parentWidget())->setCurrentWidget(list);
    QVERIFY(list->isVisible() && ui.flow().step() == TraceFlow::Step::Idle);

    ui.button(ui.window, "findClients").click();
    QVERIFY(list->isVisible());
    QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
    QCOMPARE(ui.fixture.monitorCalls(), 0);
    keepTracePictures(*ui.window.window(), QStringLiteral("commands-consent"), { { 1280, 720 } });
    QVERIFY(ui.consent());

    const auto* rows = list->findChild<QTreeWidget*>();
    const auto has = [rows](const QString& text, int column) {
        return !rows->findItems(text, Qt::MatchContains, column).isEmpty();
    };
    const QString attempt = u"SET lock:invoices #%1 NX PX 300000"_s.arg(tokenFingerprint(ContendedLock::waiterToken));
    QVERIFY(ui.waitUntil([&] { return has(attempt, 3) && has(u"refused"_s, 2) && has(u"<b>billing</b>"_s, 1); }));
    QCOMPARE(ui.flow().step(), TraceFlow::Step::Running);
    QVERIFY(!has(QString::fromLatin1(ContendedLock::token), 3) && !has(u"lockscope"_s, 1));
    keepTracePictures(*ui.window.window(), QStringLiteral("commands"), { { 1280, 720 }, { 1800, 1100 } });

    Presentation::instance().setOn(true);
    QVERIFY(ui.reaches(TraceFlow::Step::Idle));
    QVERIFY(!list->isVisible() && rows->topLevelItemCount() == 0);
}

void TracePanelTest::namesSavesAndOffersKeys()
{
    TracedWindow ui;
    ContendedLock lock(ui.fixture.server->port(), "cache:report", "billing", "first", "second");
    QVERIFY(ui.open());
    ui.propose();
    QVERIFY(ui.consent());
    QTRY_VERIFY_WITH_TIMEOUT(ui.showsParties(lock), tracePatience);
    // This token identifies no hold, so only an unchanged TTL connects the trace with the row that appears later.
    lock.stop();
    QVERIFY(ui.cancel());
    const auto* message = ui.page().findChild<MessageStrip*>(QStringLiteral("traceMessage"));
    const QString hosts = ui.fixture.cli.path(QStringLiteral("hosts"));
    QVERIFY(saveFile(hosts, "not-an-address billing-7d9f\n"));
    ui.page().loadNames(hosts);
    QTRY_VERIFY_WITH_TIMEOUT(message->isVisible() && message->tone() == Tone::Danger, tracePatience);
    QVERIFY(saveFile(hosts, "127.0.0.1 billing-7d9f\n"));
    ui.page().loadNames(hosts);
    QTRY_VERIFY_WITH_TIMEOUT(ui.hasLane(QStringLiteral("billing-7d9f"), StorySpan::Kind::Holding), tracePatience);
    for (const bool isHtml : { false, true }) {
        QFile file(ui.fixture.cli.path(isHtml ? QStringLiteral("trace.html") : QStringLiteral("trace.json")));
        ui.page().exportTo(file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray saved = file.readAll();
        QVERIFY(saved.contains("billing-7d9f"));
        QCOMPARE(QJsonDocument::fromJson(saved).isObject(), !isHtml);
    }
    ui.page().exportTo(QStringLiteral("/dev/null/trace.json"));
    QCOMPARE(message->tone(), Tone::Danger);

    const auto* offered = ui.page().findChild<QComboBox*>(QStringLiteral("offeredKeys"));
    QVERIFY(offered->isVisible());
    QCOMPARE(offered->currentText(), u"cache:report");
    keepTracePictures(ui.page(), QStringLiteral("trace-offer"), { { 1024, 640 } });
    buttonIn(ui.page(), QStringLiteral("Mark as lock"))->click();
    QVERIFY(!offered->isVisible() && ui.select("cache:report"));
    QTRY_VERIFY_WITH_TIMEOUT(ui.cell("cache:report", LockColumn::Owner).contains(u"billing-7d9f"), tracePatience);
}

void TracePanelTest::offersNoMarkForARememberedKey()
{
    TracedWindow ui;
    ContendedLock lock(ui.fixture.server->port(), "cache:report", "billing", "first", "second");
    QVERIFY(ui.open());
    ui.propose();
    QVERIFY(ui.consent());
    QTRY_VERIFY_WITH_TIMEOUT(ui.showsParties(lock), tracePatience);

    TracedApplication worker(ui.fixture.server->port());
    const QByteArray release = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0";
    for (int hold = 0; hold < 10; ++hold) {
        worker.tryLock("wallet:7", TracedCapture::token(hold));
        worker.run({ "EVAL", release, "1", "wallet:7", TracedCapture::token(hold) });
    }
    QTRY_VERIFY_WITH_TIMEOUT(ui.flow().report() && ui.flow().report()->find(0, "wallet:7")
            && ui.flow().report()->find(0, "wallet:7")->releases == 10,
        tracePatience);
    lock.stop();
    QVERIFY(ui.cancel());

    const auto* offered = ui.page().findChild<QComboBox*>(QStringLiteral("offeredKeys"));
    QCOMPARE(offered->currentText(), u"cache:report");
    QCOMPARE(offered->count(), 1);
}

void TracePanelTest::drawsTheSandboxDeadlock()
{
    TracedWindow ui;
    ui.window.connectTo({ *parseConnectionUri(QStringLiteral("sandbox:?workload=demo")), false, {} });
    QVERIFY(ui.select("lock:account:alice"));
    QVERIFY(ui.reaches(TraceFlow::Step::Running)); // the demo diagnoses itself
    ui.flow().cancel();
    QVERIFY(ui.reaches(TraceFlow::Step::Idle));
    ui.propose();
    // A screenshot needs a complete trace of the default duration.
    if (qEnvironmentVariableIsEmpty("LOCKSCOPE_SCREENS_DIR")) {
        QVERIFY(ui.consent());
    } else {
        QVERIFY(ui.reaches(TraceFlow::Step::AwaitingConsent));
        ui.button(ui.question(), "startTrace").click();
        QVERIFY(ui.reaches(TraceFlow::Step::Idle));
    }
    const auto graph = [&ui] { return ui.page().findChild<DeadlockGraph*>(); };
    QTRY_VERIFY_WITH_TIMEOUT(graph() && graph()->isVisible(), tracePatience);
    QCOMPARE(graph()->cycle().size(), 2);
    QVERIFY(graph()->accessibleDescription().contains(u"lock:account:bob"));
    QVERIFY(visibleText(ui.page()).contains(ui.flow().report()->findings.first().fix));
    keepTracePictures(
        ui.page(), QStringLiteral("trace-deadlock"), { { 640, 640 }, { 1024, 640 }, { 1100, 440 }, { 1600, 900 } });

    // Once the deadlock is over, the finding of the finished trace has a date and offers no release.
    if (ui.flow().step() == TraceFlow::Step::Running)
        ui.flow().cancel();
    QVERIFY(ui.reaches(TraceFlow::Step::Idle));
    QVERIFY(!allText(ui.page()).contains(u"Deadlock, "));
    BlockingClient client(ui.window.status().nodeName(0));
    client.run({ "DEL", "lock:account:alice" });
    QTRY_VERIFY2_WITH_TIMEOUT(
        allText(ui.page()).contains(u"Deadlock, ended at"), qPrintable(allText(ui.page())), tracePatience);
    QVERIFY(!allText(ui.page()).contains(u"Force-release"));
    keepTracePictures(ui.page(), QStringLiteral("trace-ended"), { { 1024, 640 } });
}

void TracePanelTest::theDemoHasASlowWorker()
{
    TracedWindow ui;
    ui.window.connectTo({ *parseConnectionUri(QStringLiteral("sandbox:?workload=demo")), false, {} });
    QVERIFY(ui.reaches(TraceFlow::Step::Running)); // the demo diagnoses itself
    sendLockRequest(*ui.window.view(), LockRequest::Action::History, { { { "lock:wallet", 0 } } });
    const auto* sentence = ui.window.findChild<MessageStrip*>(u"clientSentence"_s);
    QTRY_VERIFY2_WITH_TIMEOUT(sentence->text().startsWith(u"payments-3"), qPrintable(sentence->text()), tracePatience);
}

} // namespace lockscope

QTEST_MAIN(lockscope::TracePanelTest)
#include "tst_tracepanel.moc"
