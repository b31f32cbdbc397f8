// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/translations.h"
#include "common/style/characterwidth.h"
#include "connections/passwordform.h"
#include "families/familyregistry.h"
#include "locktable/familydelegate.h"
#include "locktable/filterbar.h"
#include "support/buildpaths.h"
#include "tab/pagelist.h"
#include "tab/statusitem.h"
#include "ui/listrows.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/shell/overlaps.h"
#include "ui/windowfixture.h"

#include <QApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QStackedWidget>
#include <QTranslator>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int framePatience = 60'000;
using StatusChange = std::function<void(WatchStatus&)>;

qsizetype coloredRowsOf(const QWidget& tab)
{
    qsizetype colored = 0;
    for (int i = 0; const ProblemLine* line = problemsOf(tab)->line(i); ++i)
        colored += line->tone() >= Tone::Warning ? 1 : 0;
    return colored;
}

/// Gives the list the entries of the report.
void showReportIn(ProblemList& list, LockOutline& outline, const ProblemReport& report)
{
    outline.update({ report, {}, {} });
    list.setEntries(answerEntries({ outline, report, {}, { .state = ProblemTally::State::Incomplete } }));
}

/// A lock without a TTL, which has been held for so long that it is abandoned.
void putAbandonedLock(FakeDeployment& server, const QByteArray& key)
{
    LockRecord lock;
    lock.key = key;
    lock.token = "7f9c2ba4e88f827d-" + key;
    lock.firstSeen = lock.acquiredAt = steadyNow() - 1h * (server.lockCount() + 3);
    server.putRecord(lock);
}

/// A problem of each kind, an ended one, and a lead.
ProblemReport reportOfAllKinds()
{
    ProblemReport report;
    for (const Rule rule : { Rule::WaitCycle, Rule::NoHandover, Rule::HolderGone, Rule::RepeatedExpiry,
             Rule::WritesRefused, Rule::NoHandover }) {
        Problem problem = Problem::of(rule, TraceSeverity::Warning, TraceCertainty::Probable);
        const int count = rule == Rule::HolderGone ? 2000 : 1;
        for (int i = 0; i < count; ++i) {
            LockRecord lock;
            lock.key
                = "lock:settlement" + QByteArray(report.problems.size(), 's') + ':' + QByteArray::number(24569 + i);
            lock.token = "7f9c2ba4e88f827d616045507605853e";
            lock.firstSeen = lock.acquiredAt = steadyNow() - 754s;
            lock.extras.set(&LockExtras::owner, u"billing-worker-7 \u00b7 pid 4711"_s);
            problem.keys += lock.key;
            problem.locks.emplace_back(lock);
        }
        problem.isContended = rule == Rule::NoHandover;
        problem.isOneProcess = count > 1;
        problem.verdict.liveness = rule == Rule::HolderGone ? Liveness::Gone : Liveness::Silent;
        problem.startedAtMs = 1'700'000'000'000;
        report.problems.push_back(problem);
    }
    report.problems.back().resolve(Resolution::HoldEnded, 1'700'000'060'000);
    report.groups.append({ .pattern = "lock:cron", .glob = "lock:cron", .result = GroupResult::Unverified });
    return report;
}

void keepLaidOutPicture(QWidget& window, const QString& name)
{
    for (int level = 0; level < 10; ++level)
        QCoreApplication::processEvents(); // each nested layout posts its own request
    keepPicture(window, name);
}

/// Installs a language until the returned guard is destroyed.
auto speak(const QLocale& language)
{
    const QList<QTranslator*> before = qApp->findChildren<QTranslator*>();
    installTranslations(*qApp, language);
    return qScopeGuard([before] {
        for (const QList<QTranslator*> all = qApp->findChildren<QTranslator*>(); QTranslator * translator : all) {
            if (!before.contains(translator))
                delete translator;
        }
    });
}

} // namespace

/// The parts around the lock list: problem rows, toolbar, columns, status item, password form and menus.
class FrameTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void theCountEqualsTheColoredRows();
    void anEndedProblemTurnsGrayUnderThePointer();
    void everyEntryNamesItsLockInOneLine_data();
    void everyEntryNamesItsLockInOneLine();
    void theToolbarIsOneRow_data() { everyEntryNamesItsLockInOneLine_data(); }
    void theToolbarIsOneRow();
    void columnsFitTheirContents();
    void theStatusItemNamesEachGap_data();
    void theStatusItemNamesEachGap();
    void anEmptyServerPointsToNoTooltip();
    void aWrongPasswordIsSaid();
    void everyShortcutWorksWithoutAMenu();
};

void FrameTest::theCountEqualsTheColoredRows()
{
    LiveWindow live(cliPath());
    live.host->shell.resize(1280, 720);
    const auto shows = [&live](qsizetype problems) {
        return live.window->summary().tally.problems == problems && coloredRowsOf(*live.window) == problems;
    };
    const auto abandon = [&live](const QByteArray& key, const QByteArray& token, const QByteArray& idleSeconds) {
        const QByteArray setIdleKey = "redis.call('set', KEYS[1], ARGV[1]) redis.call('restore', KEYS[1], 0, "
                                      "redis.call('dump', KEYS[1]), 'REPLACE', 'IDLETIME', ARGV[2])";
        live.cli.ask({ "EVAL", setIdleKey, "1", key, token, idleSeconds });
    };

    // A running watch would take the locks for new ones, whatever their idle time.
    const ConnectionChoice choice { live.cli.server().spec(), false, {} };
    live.window->connectTo({ *parseConnectionUri(u"unix://"_s + live.cli.path(u"none.sock"_s)), false, {} });
    abandon("billing:lock", "7f9c2ba4e88f827d616045507605853e", "7200");
    abandon("export:lock", "102cab08058211f28a596a5aa19bf6b0", "90000");
    live.window->connectTo(choice);
    QTRY_VERIFY2_WITH_TIMEOUT(shows(2), qPrintable(spokenProblems(*live.window)), framePatience);

    live.cli.ask({ "DEL", "billing:lock" });
    QTRY_VERIFY2_WITH_TIMEOUT(shows(1), qPrintable(spokenProblems(*live.window)), framePatience);
    keepLaidOutPicture(live.host->shell, u"frame-ended"_s);

    // Nothing is known to be current during an outage, and the server returns empty.
    live.cli.server().kill();
    QTRY_COMPARE_WITH_TIMEOUT(live.window->summary().health, TabHealth::Unreachable, framePatience);
    QVERIFY2(shows(0), qPrintable(spokenProblems(*live.window)));
    keepLaidOutPicture(live.host->shell, u"frame-outage"_s);

    QVERIFY(live.cli.server().restart());
    QTRY_COMPARE_WITH_TIMEOUT(live.window->summary().health, TabHealth::Live, framePatience);
    QVERIFY(live.settle());
    QTRY_VERIFY2_WITH_TIMEOUT(live.window->summary().tally.all.past() > 0 && problemsOf(*live.window)->count() > 0,
        qPrintable(spokenProblems(*live.window)), framePatience);
    QVERIFY(live.settle());
    QCOMPARE(coloredRowsOf(*live.window), live.window->summary().tally.problems);
    QVERIFY2(!findLine(*live.window,
                 [](const ProblemLine& line) {
                     return !line.isOutdated && line.row.problem && line.row.problem->hasEnded();
                 }),
        qPrintable(spokenProblems(*live.window)));
    keepLaidOutPicture(live.host->shell, u"frame-restarted"_s);
}

void FrameTest::anEndedProblemTurnsGrayUnderThePointer()
{
    ProblemReport report = reportOfAllKinds();
    const LockTrends trends;
    LockOutline outline;
    ProblemList list(report, trends, nullptr);
    showReportIn(list, outline, report);
    const OutlineRow first = list.line(0)->row;
    QVERIFY(list.line(0)->tone() != Tone::Neutral);

    list.setAimedAt(true);
    std::ranges::find(report.problems, first.problem->keys, &Problem::keys)
        ->resolve(Resolution::HoldEnded, 1'700'000'060'000);
    showReportIn(list, outline, report);
    QCOMPARE(list.line(0)->row.id, first.id);
    QCOMPARE(list.line(0)->tone(), Tone::Neutral);
    QCOMPARE(list.line(0)->cells().verdict, u"Ended"_s);
    QVERIFY(!list.line(0)->cells().offersDiagnose);

    list.setAimedAt(false);
    for (int i = 0; const ProblemLine* line = list.line(i); ++i)
        QVERIFY(line->row.id != first.id);
}

void FrameTest::everyEntryNamesItsLockInOneLine_data()
{
    QTest::addColumn<QLocale>("language");
    QTest::newRow("English") << QLocale(QLocale::English);
    QTest::newRow("Chinese") << QLocale(u"zh_CN"_s);
}

void FrameTest::everyEntryNamesItsLockInOneLine()
{
    QFETCH(const QLocale, language);
    const auto spoken = speak(language);
    const WindowFixture ui({ .locks = 0 });
    ui.shell.resize(1280, 720);
    QTRY_COMPARE(ui.window.width(), 1280);

    const ProblemReport report = reportOfAllKinds();
    const LockTrends trends;
    LockOutline outline;
    ProblemList list(report, trends, nullptr);
    const QWidget& page = *ui.window.pages().stack();
    showReportIn(list, outline, report);
    QCOMPARE(outline.rows().size(), 7);

    for (const OutlineRow& row : outline.rows()) {
        list.setEntries({ AnswerEntry { AnswerRank::Warning, row } });
        list.line(0)->forgetCells();
        const ProblemLine* line = list.line(0);
        const QString text = line->cells().verdict + u"      "_s + line->cells().sentence;
        QVERIFY2(text.contains(u"lock:"), qPrintable(text));
        QVERIFY2(
            page.fontMetrics().horizontalAdvance(text) < page.width() - 200, qPrintable(text)); // beside its buttons
    }
}

void FrameTest::theToolbarIsOneRow()
{
    QFETCH(const QLocale, language);
    const auto spoken = speak(language);
    WindowFixture ui;
    ui.shell.resize(1280, 720);
    putAbandonedLock(*ui.fake, "billing:lock");
    QTRY_VERIFY_WITH_TIMEOUT(problemRowOf(ui.window, "billing:lock") && ui.select("billing:lock"), framePatience);

    QList<QWidget*> parts { ui.window.filterBar() };
    for (const auto* name :
        { "groupsView", "holdersView", "allView", "activityView", "diagnoseTool", "acquireTool", "forceReleaseTool" })
        parts += ui.window.findChild<QWidget*>(QString::fromLatin1(name));
    const auto middleOf = [&ui](const QWidget* part) { return part->mapTo(&ui.shell, part->rect().center()).y(); };
    for (const QWidget* part : std::as_const(parts)) {
        QTRY_VERIFY2(
            part->isVisible() && part->width() >= part->minimumSizeHint().width(), qPrintable(part->objectName()));
        QVERIFY2(qAbs(middleOf(part) - middleOf(parts.constFirst())) <= 2, qPrintable(part->objectName()));
    }

    const auto* search = ui.window.filterBar()->findChild<QLineEdit*>();
    QVERIFY(search->fontMetrics().horizontalAdvance(search->placeholderText()) + 12 <= search->width());
    QTRY_VERIFY2(overlapsIn(ui.shell).isEmpty(), qPrintable(overlapsIn(ui.shell).join(u'\n')));
    QCOMPARE(ui.shell.size(), QSize(1280, 720));
    keepLaidOutPicture(ui.shell, u"frame-toolbar-"_s + language.name());
}

void FrameTest::columnsFitTheirContents()
{
    LockTableModel model(SystemClock::instance());
    LockTableView table(&model);
    table.resize(1204, 600);
    table.show();
    const LockTableView* view = &table;
    const auto room
        = [view](LockColumn column) { return view->columnWidth(int(column)) - 2 * LockCellDelegate::margin; };
    const auto widthOf
        = [view](const QByteArray& text) { return view->fontMetrics().horizontalAdvance(QString::fromLatin1(text)); };
    auto put = [&model, slot = 0U](const QByteArray& key, const char* library, LockRecord lock = LockRecord()) mutable {
        lock.id = { slot++, 1 };
        lock.confidence = 1.0F;
        lock.key = key;
        lock.token = "7f9c2ba4-e88f-827d-6160-45507605853e";
        lock.family = FamilyRegistry::instance().byName(library);
        lock.firstSeen = lock.verifiedAt = steadyNow();
        lock.deadline = steadyNow() + 1h;
        LockDelta delta;
        delta.changed.emplace_back(lock);
        model.apply(std::move(delta));
    };

    table.setColumnWanted(LockColumn::Waiters, true);
    put("lock:a", "redis-py");
    put("lock:b", "distributedlock");
    QTRY_VERIFY(view->isColumnHidden(int(LockColumn::Waiters)));
    QTRY_VERIFY(room(LockColumn::Owner) < 2 * widthOf("Holder"));
    QTRY_VERIFY(room(LockColumn::Family) - FamilyDelegate::iconSpace > widthOf("distributedlock"));

    const int wholeToken = room(LockColumn::Token);
    const QByteArray key = "lock:tenant:northwind-traders:invoice-settlement:batch:2027-01-01:partition:17";
    put(key, "redis-py");
    QTRY_VERIFY(room(LockColumn::Key) > widthOf(key));
    QVERIFY(room(LockColumn::Token) < wholeToken);
    QVERIFY(view->horizontalHeader()->length() <= view->viewport()->width());

    LockRecord waitedFor;
    waitedFor.extras.set(&LockExtras::owner, u"billing-worker-7"_s);
    waitedFor.extras.set(&LockExtras::waiters, 3);
    put("lock:c", "redis-py", waitedFor);
    QTRY_VERIFY(
        !view->isColumnHidden(int(LockColumn::Waiters)) && room(LockColumn::Owner) > widthOf("billing-worker-7"));

    // A holder's address gives way to a key that is cut.
    const QByteArray addressed = "billing-worker-7 (10.0.0.5:40312)";
    waitedFor.extras.set(&LockExtras::owner, QString::fromLatin1(addressed));
    put("lock:d", "redis-py", waitedFor);
    table.resize(2400, 600);
    QTRY_VERIFY(room(LockColumn::Owner) > widthOf(addressed));
    table.resize(1000, 600);
    QTRY_VERIFY(room(LockColumn::Key) < widthOf(key));
    QVERIFY(room(LockColumn::Owner) <= 24 * characterWidth(view->fontMetrics()));
}

void FrameTest::theStatusItemNamesEachGap_data()
{
    QTest::addColumn<StatusChange>("change");
    QTest::addColumn<QString>("text");
    const auto add = [](const char* text, const StatusChange& change) {
        QTest::newRow(text) << change << QString::fromUtf8(text);
    };

    add("Live", [](WatchStatus& status) { status.listening = ListenMode::Tracking; });
    add("Live · large key groups are only spot-checked", [](WatchStatus& status) { status.sampledOut = 900; });
    add("Live · some changes not read", [](WatchStatus& status) {
        status.sampledOut = 900;
        status.hasDroppedChanges = true;
    });
    add("No keys scanned", [](WatchStatus& status) {
        status.link = LinkState::Connecting;
        status.completeness = {};
    });
    add("Outdated since ", [](WatchStatus& status) {
        status.link = LinkState::Lost;
        status.gapSinceMs = 1'700'000'000'000;
    });
    add("No reply for 1 m", [](WatchStatus& status) { status.silentSince = steadyNow() - 61s; });
    add("Incomplete: 25% scanned", [](WatchStatus& status) {
        status.completeness
            = { .pass = 1, .passRunning = true, .keysScanned = 250, .keysExpected = 1000, .completedAt = {} };
    });
    add("Rescanning: changes may be missing", [](WatchStatus& status) { status.gapOpen = true; });
    add("Incomplete: 31 keys are unreadable", [](WatchStatus& status) { status.unreadable = 31; });
    add("Incomplete: 2 databases are not scanned", [](WatchStatus& status) { status.databasesLeftOut = { 8, 9 }; });
    add("Incomplete: some waiters are not tracked", [](WatchStatus& status) { status.isEvidenceCapped = true; });
    add("Incomplete: a master is unreachable",
        [](WatchStatus& status) { status.nodes.emplace_back().link = LinkState::Lost; });
    add("Incomplete: the replica is not synchronized",
        [](WatchStatus& status) { status.troubles = { makeTrouble(Trouble::ReplicaCutOff, {}, u"a:1"_s) }; });
    add("Incomplete: the scan has not finished", [](WatchStatus& status) {
        status.completeness.complete = status.completeness.passRunning = false;
        status.error = errorFromReply("NOPERM this user has no permissions to run the 'scan' command");
    });
    add("Polling every 2", [](WatchStatus& status) {
        status.listening = ListenMode::Polling;
        status.pollInterval = 2s;
    });
}

void FrameTest::theStatusItemNamesEachGap()
{
    QFETCH(const StatusChange, change);
    QFETCH(const QString, text);
    const WindowFixture ui({ .locks = 0 });
    ui.shell.resize(1280, 720);
    QVERIFY(ui.settle());

    ui.fake->changeStatus(change);
    QVERIFY(ui.settle());
    const auto* item = ui.window.findChild<StatusItem*>();
    QVERIFY2(item->text().startsWith(text), qPrintable(item->text()));
    QCOMPARE(item->tone(), text.startsWith(u"Live") ? Tone::Positive : Tone::Warning);
    QTRY_VERIFY(item->isVisible() && item->width() >= item->sizeHint().width());
}

void FrameTest::anEmptyServerPointsToNoTooltip()
{
    const LiveWindow live(cliPath());
    live.host->shell.resize(1280, 720);
    QVERIFY(live.settle());
    QTRY_COMPARE_WITH_TIMEOUT(
        answerOf(*live.window)->accessibleName(), u"No activity: No lock activity has been seen."_s, framePatience);
    QCOMPARE(live.part<StatusItem>()->text(), u"Live"_s);
    keepLaidOutPicture(live.host->shell, u"frame-empty"_s);
}

void FrameTest::aWrongPasswordIsSaid()
{
    LiveWindow live(cliPath());
    live.host->shell.resize(1280, 720);
    live.hold("lock:export", "7f9c2ba4e88f827d616045507605853e");
    QVERIFY(live.settle() && QTest::qWaitForWindowActive(&live.host->shell));
    live.cli.ask({ "CONFIG", "SET", "requirepass", "right" });
    live.window->connectTo({ live.cli.server().spec(), false, {} });

    const auto* form = live.part<PasswordForm>();
    const auto* error = live.part<QLabel>("passwordError");
    const auto enter = [](const QString& password) {
        QTest::keyClicks(QApplication::focusWidget(), password);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    };
    QTRY_VERIFY_WITH_TIMEOUT(form->isVisible(), framePatience);
    QCOMPARE(error->text(), QString());

    enter(u"wrong"_s);
    QTRY_VERIFY_WITH_TIMEOUT(form->isVisible() && error->text() == u"Wrong password", framePatience);
    keepLaidOutPicture(live.host->shell, u"frame-password"_s);
    QVERIFY(!live.window->view()->isVisible() && !visibleText(*live.window).contains(u"WRONGPASS"));
    const auto isConnect = [](const QAbstractButton* button) {
        return button->isVisible() && button->text().remove(u'&').startsWith(u"Connect");
    };
    QCOMPARE(std::ranges::count_if(live.window->findChildren<QAbstractButton*>(), isConnect), 1);

    // A page that needs no connection stays usable.
    live.action(ActionId::ShowIncidents)->trigger();
    QVERIFY(form->isHidden() && live.window->pages().stack()->isVisible());
    live.action(ActionId::FocusTable)->trigger();

    enter(u"right"_s);
    QTRY_COMPARE_WITH_TIMEOUT(live.window->model()->rowCount(), 1, framePatience);
    QVERIFY(form->isHidden() && live.window->view()->hasFocus());
    QVERIFY(live.window->view()->selectedLocks().isEmpty());
}

void FrameTest::everyShortcutWorksWithoutAMenu()
{
    const WindowFixture ui({ .locks = 0 });
    QVERIFY(ui.settle() && QTest::qWaitForWindowActive(&ui.shell));
    QList<QAction*> inMenus;
    for (const QMenu* menu : ui.window.menus())
        inMenus += menu->actions();
    QVERIFY(!inMenus.contains(ui.action(ActionId::DeepScan)) && !inMenus.contains(ui.action(ActionId::NextTab)));

    for (QAction* action : ui.window.registry().actions()) {
        action->disconnect(); // so that nothing opens or closes
        const QSignalSpy triggered(action, &QAction::triggered);
        for (const QList<QKeySequence> shortcuts = action->shortcuts(); const QKeySequence& shortcut : shortcuts) {
            action->setEnabled(true);
            QTest::keySequence(ui.window.view(), shortcut);
        }
        QVERIFY2(triggered.size() == action->shortcuts().size(), qPrintable(action->objectName()));
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::FrameTest)
#include "tst_frame.moc"
