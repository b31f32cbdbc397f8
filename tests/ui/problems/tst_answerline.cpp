// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/restoredialog.h"
#include "base/durationtext.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "problems/diagnosequestion.h"
#include "support/buildpaths.h"
#include "support/tracefixture.h"
#include "tab/bannerarea.h"
#include "tab/pagelist.h"
#include "trends/activitypane.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"
#include "ui/listrows.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"
#include "ui/timelinerows.h"
#include "ui/windowfixture.h"

#include <QAccessible>
#include <QApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QLoggingCategory>
#include <QPushButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTimer>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int answerPatience = leastPatienceMs;

/// QTest::mouseDClick() of Qt 6.4 gives both presses the same timestamp, which newer libraries take for two single
/// clicks. Its other functions prevent a double click.
void doubleClick(const QWidget& window, const QPoint& position)
{
    constexpr int stepMs = 10;
    const auto send = [&](QEvent::Type type, Qt::MouseButtons held) {
        QTest::lastMouseTimestamp += stepMs;
        qt_handleMouseEvent(window.windowHandle(), position, window.mapToGlobal(position), held, Qt::LeftButton, type,
            Qt::NoModifier, QTest::lastMouseTimestamp);
    };
    for (int click = 0; click < 2; ++click) {
        send(QEvent::MouseButtonPress, Qt::LeftButton);
        send(QEvent::MouseButtonRelease, Qt::NoButton);
    }

    // The next click must not continue this one.
    QTest::lastMouseTimestamp += QTest::mouseDoubleClickInterval;
    QCoreApplication::processEvents();
}

/// Notes where the list's rows begin, whenever they are painted.
class ListEdgeWatch final : public QObject {
public:
    explicit ListEdgeWatch(QWidget& rows) { rows.installEventFilter(this); }
    QSet<int> tops;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        const auto* rows = qobject_cast<QWidget*>(watched);
        if (event->type() == QEvent::Paint)
            tops += rows->mapTo(rows->window(), QPoint()).y();
        return false;
    }
};

/// A ProblemList of problems that the test makes up.
struct MadeUpAnswers {
    void add(const QByteArray& key, TraceSeverity severity = TraceSeverity::Warning)
    {
        LockRecord lock;
        lock.key = key;
        Problem problem = Problem::of(Rule::NoHandover, severity, TraceCertainty::Observed);
        problem.keys = { key };
        problem.locks = { lock };
        report.problems.insert(report.problems.begin(), problem);
        refresh();
    }
    void refresh()
    {
        outline.update({ report, {}, {} });
        list.setEntries(answerEntries({ outline, report, {}, { .state = ProblemTally::State::Incomplete } }));
    }
    [[nodiscard]] bool says(int index, QStringView key) const { return spokenText(list.line(index)).contains(key); }

    ProblemReport report;
    LockTrends trends;
    LockOutline outline;
    ProblemList list { report, trends, nullptr };
};

/// Two named clients take turns on lock:wallet. The second holds it far longer, while the first polls.
class UnevenWorkers {
public:
    explicit UnevenWorkers(quint16 port)
        : m_quick(port)
        , m_slow(port)
    {
        m_quick.run({ "CLIENT", "SETNAME", "api-1" });
        m_slow.run({ "CLIENT", "SETNAME", "api-2" });
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { step(); });
        m_timer.start(20);
    }

private:
    void step()
    {
        const int phase = m_steps++ % 25;
        if (phase == 0) {
            handOver(m_slow, m_quick);
            m_quickToken = QUuid::createUuid().toByteArray(QUuid::Id128);
        } else if (phase == 1) {
            handOver(m_quick, m_slow);
        } else if (phase % 4 == 2) {
            m_quick.tryLock("lock:wallet", m_quickToken);
        }
    }
    void handOver(TracedApplication& holder, TracedApplication& next)
    {
        holder.run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", "1",
            "lock:wallet", m_token });
        m_token = &next == &m_quick ? m_quickToken : QUuid::createUuid().toByteArray(QUuid::Id128);
        next.tryLock("lock:wallet", m_token);
    }

    TracedApplication m_quick;
    TracedApplication m_slow;
    QByteArray m_token = "none";
    QByteArray m_quickToken = QUuid::createUuid().toByteArray(QUuid::Id128);
    int m_steps = 0;
    QTimer m_timer;
};

void abandonLock(FakeDeployment& server, const QByteArray& key)
{
    LockRecord lock;
    lock.key = key;
    lock.token = "7f9c2ba4e88f827d-" + key;
    lock.firstSeen = lock.acquiredAt = steadyNow() - 1h * (server.lockCount() + 3);
    server.putRecord(lock);
}

QStringList& spokenNews()
{
    static QStringList news;
    return news;
}

/// Notes what a screen reader gets from the answer line when it is announced.
void noteSpokenNews(QtMsgType /*type*/, const QMessageLogContext& /*context*/, const QString& message)
{
    if (message != u"announced answerLine")
        return;

    for (const QWidgetList widgets = QApplication::allWidgets(); QWidget * widget : widgets) {
        if (qobject_cast<AnswerLine*>(widget))
            spokenNews() += QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Name);
    }
}

/// A dialog already counts as active while its parent has the focus.
bool waitForKeyboardIn(const QWidget* window)
{
    return QTest::qWaitFor(
        [window] { return QApplication::focusWidget() && QApplication::focusWidget()->window() == window; },
        leastPatienceMs);
}

/// Releases the selected lock with the keyboard.
bool releaseByKeyboard(DeploymentTab& tab)
{
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Delete);
    const QPointer<ForceReleaseDialog> dialog = tab.forceRelease()->dialog();
    if (!dialog || !waitForKeyboardIn(dialog))
        return false;

    QTest::keyClicks(QApplication::focusWidget(), u"worker-3 was killed"_s);
    if (!QTest::qWaitFor([&] { return buttonIn(*dialog, u"Force-release"_s)->isEnabled(); }, answerPatience))
        return false;
    keepPicture(*dialog, u"answer-dialog"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);

    const bool hasClosed = QTest::qWaitFor([&] { return !dialog->isVisible(); }, answerPatience);
    tab.activateWindow(); // there is no window manager
    return hasClosed && waitForKeyboardIn(tab.window());
}

} // namespace

/// The answer line, and the messages that float over the page.
class AnswerLineTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void otherDatabasesAreAnEntry();
    void theListStaysWithinTheTopQuarter();
    void aSlowWorkerIsNotedAndNamedWhileTheButtonsStay();
    void aSecondClickDoesNotFallThroughAButton();
    void aLockIsReleasedAndRestoredByKeyboard();
    void theMessageFollowsTheLock_data();
    void theMessageFollowsTheLock();
    void aScreenReaderIsToldTheAnswer();
    void moreOpensTheTimeline();
    void underThePointerOnlyAWorseEntryComesFirst();
    void theSelectionFollowsItsEntry();
    void aHintIsAnEntry();
    void aHintBehindAProblemIsOnTheIncidentsPage();
    void lowMemoryAndEvictionsAreSaid();
    void noSuccessReplacesAnUnreadWarning();
    void theSearchFieldHasTheGroupingAndTheViews();
    void activityFitsItsNames();
};

void AnswerLineTest::otherDatabasesAreAnEntry()
{
    LiveWindow live(cliPath());
    DeploymentTab& tab = *live.window;
    live.hold("lock:export", "7f9c2ba4e88f827d616045507605853e");
    QVERIFY(live.settle());
    QVERIFY(!spokenProblems(tab).contains(u"Other databases"));

    live.cli.ask({ "SELECT", "3" });
    live.cli.ask({ "SET", "page", "text" });
    QTRY_VERIFY_WITH_TIMEOUT(spokenProblems(tab).contains(u"Other databases contain keys: 3 ("), answerPatience);
    QVERIFY(!answerOf(tab)->accessibleName().contains(u"Other databases"));

    ConnectionChoice choice;
    QVERIFY(!choice.hasChosenDatabase());
    choice.databases.numbers = { 0 };
    QVERIFY(choice.hasChosenDatabase());
}

void AnswerLineTest::theListStaysWithinTheTopQuarter()
{
    LiveWindow live(cliPath());
    DeploymentTab& tab = *live.window;
    live.host->shell.resize(1280, 720);
    live.hold("lock:export", "7f9c2ba4e88f827d616045507605853e");
    QVERIFY(live.settle() && QTest::qWaitForWindowActive(tab.window()));
    QTRY_COMPARE(tab.width(), 1280);
    const ListEdgeWatch edge(*tab.view()->viewport());
    const auto paint = [&tab](const QString& name) {
        for (int level = 0; level < 10; ++level)
            QCoreApplication::processEvents(); // each nested layout posts its own request
        keepPicture(*tab.window(), u"answer-"_s + name);
    };
    paint(u"start"_s);

    live.action(ActionId::Diagnose)->trigger();
    auto* flow = live.part<TraceFlow>();
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::AwaitingConsent, answerPatience);
    paint(u"question"_s);
    live.part<DiagnoseQuestion>()->findChild<QPushButton*>(u"startTrace"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*answerOf(tab)).contains(u"Tracing, "), answerPatience);
    paint(u"trace"_s);
    live.part<QPushButton>("stopTrace")->click();
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::Idle, answerPatience);

    tab.view()->selectLock(tab.model()->recordAt(0)->id);
    tab.view()->setFocus();
    live.action(ActionId::CopyLink)->trigger();
    paint(u"notice"_s);
    QVERIFY(releaseByKeyboard(tab));
    paint(u"released"_s);

    live.cli.ask({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(tab, ProblemKind::Failing), answerPatience);
    paint(u"problem"_s);
    live.cli.server().kill();
    QTRY_VERIFY_WITH_TIMEOUT(answerOf(tab)->accessibleName().startsWith(u"Unknown"), answerPatience);
    paint(u"outage"_s);

    QVERIFY2(edge.tops.size() == 1, qPrintable(QDebug::toString(edge.tops)));
    QVERIFY2(*edge.tops.begin() <= 720 / 4, qPrintable(QDebug::toString(edge.tops)));
}

void AnswerLineTest::aSecondClickDoesNotFallThroughAButton()
{
    const ShellFixture window;
    QListWidget rows(window.shell.get());
    rows.addItem(u"lock:other"_s);
    QPushButton start(window.shell.get());
    connect(&start, &QPushButton::clicked, &start, &QWidget::hide);
    for (QWidget* part : QList<QWidget*> { &rows, &start }) {
        part->setGeometry(100, 100, 200, 100);
        part->show();
    }

    const QSignalSpy clicks(&rows, &QListWidget::clicked);
    const QSignalSpy doubleClicks(&rows, &QListWidget::doubleClicked);
    const QPoint row = rows.viewport()->mapTo(window.shell.get(), rows.visualItemRect(rows.item(0)).center());
    doubleClick(*window.shell, row);
    QVERIFY(start.isHidden() && rows.selectedItems().isEmpty() && clicks.isEmpty() && doubleClicks.isEmpty());

    doubleClick(*window.shell, row);
    QCOMPARE(doubleClicks.size(), 1);
}

void AnswerLineTest::aSlowWorkerIsNotedAndNamedWhileTheButtonsStay()
{
    const TraceFixture server(cliPath());
    const UnevenWorkers workers(server.server->port());
    const ShellFixture window;
    window.shell->resize(1280, 720);
    const DeploymentTab* tab = window.shell->openAddress({ server.server->tcpSpec() });
    const AnswerLine* line = answerOf(*tab);
    auto* flow = tab->findChild<TraceFlow*>();
    const auto placeOf = [line](const QString& name) {
        line->layout()->activate();
        return line->findChild<QWidget*>(name)->geometry();
    };

    QTRY_VERIFY2_WITH_TIMEOUT(line->accessibleName().startsWith(u"Slow holds: lock:wallet "),
        qPrintable(line->accessibleName()), 2 * answerPatience);
    QCOMPARE(line->tone(), Tone::Warning);
    QCOMPARE(tab->summary().tally.problems, 0);
    const QRect show = placeOf(u"showAnswer"_s);

    // The button vanishes with the first click, and the second must not open the lock's page.
    const QPoint diagnose = line->mapTo(line->window(), placeOf(u"diagnoseAnswer"_s).center());
    doubleClick(*line->window(), diagnose);
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::AwaitingConsent, answerPatience);
    QVERIFY(line->isVisible() && !window.visible("storyPage"));
    flow->cancel();

    flow->setDuration(120s);
    flow->prepare("lock:wallet", { 0 });
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::AwaitingConsent, answerPatience);
    flow->start(true);
    const QRect stop = placeOf(u"stopTrace"_s);
    QVERIFY(window.visible("stopTrace") && !window.visible("diagnoseAnswer") && !stop.intersects(show));
    QTRY_VERIFY2_WITH_TIMEOUT(line->accessibleName().contains(u"api-2 (127.0.0.1) holds the lock far longer"),
        qPrintable(line->accessibleName()), answerPatience);
    QCOMPARE(placeOf(u"showAnswer"_s), show);

    // Other entries, and an entry without Show, move no button.
    problemsOf(*tab)->setEntries(QList<AnswerEntry>(12, { .note = { .title = u"Checking"_s } }));
    QVERIFY(window.visible("moreAnswers") && !window.visible("showAnswer"));
    QCOMPARE(placeOf(u"stopTrace"_s), stop);

    flow->finishEarly();
    QTRY_COMPARE_WITH_TIMEOUT(flow->step(), TraceFlow::Step::Idle, answerPatience);
    QVERIFY2(line->accessibleName().contains(u"api-2"), qPrintable(line->accessibleName()));
    QCOMPARE(placeOf(u"showAnswer"_s), show);
    QVERIFY(tab->summary().tally.state != ProblemTally::State::Complete);
}

void AnswerLineTest::aLockIsReleasedAndRestoredByKeyboard()
{
    LiveWindow live(cliPath());
    DeploymentTab& tab = *live.window;
    live.hold("lock:nightly-report", "7f9c2ba4e88f827d616045507605853e");
    live.hold("lock:other", "102cab08058211f28a596a5aa19bf6b0");
    QVERIFY(live.settle() && QTest::qWaitForWindowActive(tab.window()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    const QByteArray key = tab.view()->selectedLocks().value(0).key;
    const QByteArray token = live.cli.ask({ "GET", key });

    QVERIFY(releaseByKeyboard(tab));
    QCOMPARE(live.cli.ask({ "EXISTS", key }), "0");
    const auto* message = live.part<MessageStrip>("undoOffer");
    QVERIFY(message->isVisible());
    QCOMPARE(message->text(), u"Released %1."_s.arg(QLatin1StringView(key)));
    QTRY_COMPARE_WITH_TIMEOUT(tab.model()->rowCount(), 1, answerPatience);
    QVERIFY(tab.view()->selectedLocks().isEmpty() && !live.action(ActionId::ForceRelease)->isEnabled());

    QTest::keyClick(QApplication::focusWidget(), Qt::Key_R, Qt::AltModifier);
    QTRY_VERIFY_WITH_TIMEOUT(live.part<RestoreDialog>(), answerPatience);
    QVERIFY(waitForKeyboardIn(live.part<RestoreDialog>()));
    QTRY_VERIFY_WITH_TIMEOUT(buttonIn(*live.part<RestoreDialog>(), u"Restore"_s)->isEnabled(), answerPatience);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(!live.part<RestoreDialog>(), answerPatience);

    QCOMPARE(live.cli.ask({ "GET", key }), token);
    QCOMPARE(message->text(), u"Restored %1."_s.arg(QLatin1StringView(key)));
    QVERIFY(!buttonIn(*message, u"Restore"_s));
}

void AnswerLineTest::theMessageFollowsTheLock_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isWarning");
    QTest::newRow("next holder") << QByteArray("worker-5:102cab08058211f28a596a5aa19bf6b0") << u"acquired by worker-5"_s
                                 << false;
    QTest::newRow("old holder") << QByteArray("worker-3:7f9c2ba4e88f827d616045507605853e")
                                << u"The old holder of lock:export is back."_s << true;
}

void AnswerLineTest::theMessageFollowsTheLock()
{
    QFETCH(const QByteArray, token);
    QFETCH(const QString, text);
    QFETCH(const bool, isWarning);
    LiveWindow live(cliPath());
    live.hold("lock:export", "worker-3:7f9c2ba4e88f827d616045507605853e");
    QVERIFY(live.settle() && QTest::qWaitForWindowActive(live.window->window()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    QVERIFY(releaseByKeyboard(*live.window));
    const auto* message = live.part<MessageStrip>("undoOffer");
    QVERIFY(buttonIn(*message, u"Restore"_s));

    live.hold("lock:export", token);
    QTRY_VERIFY2_WITH_TIMEOUT(
        message->accessibleName().contains(text), qPrintable(message->accessibleName()), answerPatience);
    QCOMPARE(message->isAlarming(), isWarning);
    QVERIFY(!buttonIn(*message, u"Restore"_s));

    buttonIn(*message, u"Report"_s)->click();
    const ForceReleaseDialog* report = live.window->forceRelease()->dialog();
    QVERIFY(report->isVisible() && buttonIn(*report, u"Copy report"_s));
}

void AnswerLineTest::aScreenReaderIsToldTheAnswer()
{
    QLoggingCategory::setFilterRules(u"lockscope-screen-reader.debug=true"_s);
    const auto restore = qScopeGuard([before = qInstallMessageHandler(noteSpokenNews)] {
        qInstallMessageHandler(before);
        QLoggingCategory::setFilterRules({});
    });
    const WindowFixture ui({ .locks = 0 });
    abandonLock(*ui.fake, "billing:lock");
    QTRY_COMPARE_WITH_TIMEOUT(answerOf(ui.window)->tone(), Tone::Warning, answerPatience);
    const auto told = [] { return spokenNews().filter(u"Abandoned: billing:lock"_s).size(); };
    QCOMPARE(told(), 1);

    // The same problem is no news.
    abandonLock(*ui.fake, "export:lock");
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.summary().tally.problems, 2, answerPatience);
    QCOMPARE(told(), 1);
    QVERIFY(answerOf(ui.window)->focusPolicy() & Qt::TabFocus);
}

void AnswerLineTest::moreOpensTheTimeline()
{
    const WindowFixture ui({ .locks = 0 });
    ui.shell.resize(1280, 720);
    for (const char* key : { "billing:lock", "export:lock", "import:lock" })
        abandonLock(*ui.fake, key);
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.summary().tally.problems, 3, answerPatience);
    QVERIFY(ui.settle() && QTest::qWaitForWindowActive(&ui.shell));
    const ProblemList* list = problemsOf(ui.window);
    auto* more = ui.window.findChild<QAbstractButton*>(u"moreAnswers"_s);
    QCOMPARE(more->accessibleName(), u"%1 more"_s.arg(list->count() - 1));
    QCOMPARE(more->palette().color(QPalette::ButtonText), currentColors().warning);

    more->click();
    QCOMPARE(ui.window.pages().current(), ActionId::ShowIncidents);

    ui.action(ActionId::FocusProblems)->trigger();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    QCOMPARE(ui.window.pages().current(), ActionId::ShowIncidents);

    // Show leads back to the problem's locks, with its menu.
    auto* timeline = ui.window.findChild<QTreeWidget*>(u"incidents"_s);
    const QByteArray key = list->line(1)->row.problem->keys.value(0);
    const QList<IncidentItem*> rows = timelineRowsWith(timeline, QString::fromLatin1(key));
    QVERIFY(!rows.isEmpty());
    timeline->setCurrentItem(rows.constFirst());
    ui.window.pages().page(ActionId::ShowIncidents)->findChild<QAbstractButton*>(u"showLocks"_s)->click();
    QCOMPARE(ui.window.view()->selectedLocks().value(0).key, key);
    QCOMPARE(list->selectedLine(), problemRowOf(ui.window, key));
}

void AnswerLineTest::underThePointerOnlyAWorseEntryComesFirst()
{
    MadeUpAnswers answers;
    answers.add("lock:remark", TraceSeverity::Info);
    answers.list.setAimedAt(true);
    answers.add("lock:a");
    QVERIFY(answers.says(0, u"lock:a"));
    answers.add("lock:b");
    QVERIFY(answers.says(0, u"lock:a") && answers.list.count() == 3);

    const qint64 beforeMs = QDateTime::currentMSecsSinceEpoch();
    answers.report.problems.erase(answers.report.problems.begin() + 1);
    answers.refresh();
    QVERIFY(answers.says(0, u"Ended\nlock:a") && !answers.list.line(0)->canShow());
    const qint64 goneAtMs = answers.list.line(0)->goneAtMs();
    QVERIFY(goneAtMs >= beforeMs);
    QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > goneAtMs);
    answers.refresh();
    QCOMPARE(answers.list.line(0)->goneAtMs(), goneAtMs);
    QVERIFY(answers.list.line(0)->cells().sentence.contains(wallSecondText(goneAtMs)));
    answers.list.setAimedAt(false);
    QVERIFY(answers.says(0, u"lock:b") && answers.list.count() == 2);
}

void AnswerLineTest::theSelectionFollowsItsEntry()
{
    MadeUpAnswers answers;
    ProblemList& list = answers.list;
    answers.add("lock:a");
    answers.add("lock:b");
    list.choose(1);
    answers.add("lock:c");
    QVERIFY(list.selectedLine() == list.line(2) && answers.says(2, u"lock:a"));
    answers.report.problems.pop_back();
    answers.refresh();
    QVERIFY(!list.selectedLine());
}

void AnswerLineTest::lowMemoryAndEvictionsAreSaid()
{
    LiveWindow live(cliPath());
    DeploymentTab& tab = *live.window;
    live.host->shell.resize(1280, 720);
    live.cli.ask({ "SET", "page:1", "<html>", "EX", "600" });
    live.cli.ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    live.cli.ask({ "CONFIG", "SET", "maxmemory", "30mb" });
    live.cli.ask({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 32mb 0 0" });
    QTRY_VERIFY_WITH_TIMEOUT(
        live.part<QAbstractButton>("statusItem")->text().contains(u"client-output-buffer-limit"), answerPatience);

    live.action(ActionId::Diagnose)->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(live.part<TraceFlow>()->step(), TraceFlow::Step::AwaitingConsent, answerPatience);
    live.part<DiagnoseQuestion>()->findChild<QPushButton*>(u"startTrace"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*answerOf(tab)).contains(u"Tracing, "), answerPatience);
    live.cli.ask({ "CONFIG", "SET", "maxmemory", "1" });
    live.cli.ask({ "CONFIG", "SET", "maxmemory", "30mb" });
    QTRY_VERIFY_WITH_TIMEOUT(answerOf(tab)->accessibleName().contains(u"evicted 1 key"), answerPatience);
    keepPicture(*tab.window(), u"answer-evictions"_s);
}

void AnswerLineTest::aHintIsAnEntry()
{
    const WindowFixture ui({ .locks = 0 });
    QVERIFY(ui.settle());
    auto* hint = ui.window.findChild<MessageStrip*>(u"familyFaults"_s);
    hint->showMessage(Tone::Warning, u"Your families file has errors."_s, u"line 3: unknown key"_s);
    QVERIFY(!hint->isVisible());
    QCOMPARE(answerOf(ui.window)->accessibleName(), u"Warning: Your families file has errors."_s);

    clickLine(problemsOf(ui.window)->line(0));
    QVERIFY(hint->isVisible());
    hint->clear();
    QVERIFY(!spokenProblems(ui.window).contains(u"families"));
}

void AnswerLineTest::aHintBehindAProblemIsOnTheIncidentsPage()
{
    const WindowFixture ui({ .locks = 0 });
    abandonLock(*ui.fake, "billing:lock");
    QTRY_COMPARE_WITH_TIMEOUT(answerOf(ui.window)->tone(), Tone::Warning, answerPatience);
    auto* hint = ui.window.findChild<MessageStrip*>(u"familyFaults"_s);
    hint->showMessage(Tone::Warning, u"Your families file has errors."_s);

    ui.window.findChild<QAbstractButton*>(u"moreAnswers"_s)->click();
    const auto* notes = ui.window.findChild<QWidget*>(u"answerNotes"_s);
    QVERIFY(notes->isVisible() && visibleText(*notes).startsWith(u"Warning: Your families file has errors."));
    buttonIn(*notes, u"Details"_s)->click();
    QVERIFY(hint->isVisible());
    hint->clear();
    QVERIFY(!visibleText(*notes).contains(u"families"));
}

void AnswerLineTest::noSuccessReplacesAnUnreadWarning()
{
    WindowFixture ui({ .locks = 0 });
    ui.fake->put("lock:a", "7f9c2ba4e88f827d616045507605853e", 1h);
    QTRY_VERIFY(ui.select("lock:a"));
    const auto* banners = ui.window.findChild<BannerArea*>();
    Q_EMIT ui.window.forceRelease()->failedUnattended(makeError(ErrorKind::Timeout), u"lock:b"_s);

    ui.action(ActionId::CopyLink)->trigger();
    QVERIFY2(visibleText(*banners).contains(u"lock:b") && visibleText(*banners).contains(u"Link copied."),
        qPrintable(visibleText(*banners)));
    auto* success = ui.window.findChild<MessageStrip*>(u"undoOffer"_s);
    success->showMessage(Tone::Positive, u"Released lock:c."_s);
    QVERIFY(visibleText(*banners).contains(u"lock:b") && !success->isVisible());

    banners->findChild<QAbstractButton*>(u"nextBanner"_s)->click();
    QVERIFY(success->isVisible());
}

void AnswerLineTest::theSearchFieldHasTheGroupingAndTheViews()
{
    const WindowFixture ui({ .locks = 0 });
    ui.window.filterBar()->findChild<QAction*>(u"openSearchMenu"_s)->trigger();
    auto* menu = ui.window.findChild<QMenu*>(u"searchMenu"_s);
    QVERIFY(menu->isVisible());
    menu->close();

    QCOMPARE(menu->actions().size(), 2);
    for (const QList<QAction*> submenus = menu->actions(); QAction * submenu : submenus)
        QVERIFY(std::ranges::any_of(
            ui.window.menus(), [submenu](const QMenu* main) { return main->actions().contains(submenu); }));
}

void AnswerLineTest::activityFitsItsNames()
{
    LiveWindow live(cliPath());
    live.host->shell.resize(1280, 720);
    QVERIFY(live.settle());
    const QByteArray key = "lock:shop.imports.tasks.synchronize_catalog_of_supplier";
    live.action(ActionId::ShowHistory)->trigger();
    const auto* view = live.part<GroupMetricsView>();
    const auto hasRow = [&] {
        live.hold(key, "7f9c2ba4e88f827d616045507605853e");
        live.cli.ask({ "DEL", key });
        return view->isVisible() && view->model()->rowCount() > 0;
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasRow(), answerPatience);

    QVERIFY(
        view->columnWidth(int(MetricColumn::Group)) > view->fontMetrics().horizontalAdvance(QString::fromLatin1(key)));
}

} // namespace lockscope

QTEST_MAIN(lockscope::AnswerLineTest)
#include "tst_answerline.moc"
