// SPDX-License-Identifier: GPL-3.0-or-later
// Releases and restores 200 and 2,000 locks through the window's dialogs, and selects their incident. Then opens the
// other lists with 2,000 rows.
// LOCKSCOPE_BENCH_RTT_MS adds a round-trip time. The delay runs on the GUI thread, so ignore the waits of such a run.
#include "audit/auditappender.h"
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/batchrestoredialog.h"
#include "base/text/bytetext.h"
#include "bench/benchreport.h"
#include "incidents/incidentspage.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "operations/heldlocks.h"
#include "problems/incidentfile.h"
#include "support/buildpaths.h"
#include "support/tcpproxy.h"
#include "tab/pagelist.h"
#include "ui/livewindow.h"
#include "ui/operations/livereleases.h"
#include "ui/timelinerows.h"

#include <QApplication>
#include <QTableView>
#include <QTreeWidget>

#include <ctime>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int manyRows = 2000;
constexpr double longestWaitMs = 100;

struct Cost {
    double ms = bench::notMeasured;
    double longestWaitMs = bench::notMeasured;
    double longestCpuMs = bench::notMeasured; ///< of the GUI thread between two timer events; tells load from blocking
};

/// Runs a real event loop, so that polling adds nothing to the waits.
bool runUntil(const std::function<bool()>& isDone)
{
    QEventLoop loop;
    QTimer poll;
    QObject::connect(&poll, &QTimer::timeout, &loop, [&] {
        if (isDone())
            loop.quit();
    });
    poll.start(5);
    QTimer::singleShot(std::chrono::minutes(5), &loop, &QEventLoop::quit);
    loop.exec();
    return isDone();
}

Cost costOf(const std::function<bool()>& work)
{
    double longestCpuMs = 0;
    QTimer ticker;
    QObject::connect(&ticker, &QTimer::timeout, &ticker, [&longestCpuMs, last = bench::threadCpuSeconds()]() mutable {
        const double now = bench::threadCpuSeconds();
        longestCpuMs = std::max(longestCpuMs, (now - std::exchange(last, now)) * 1000);
    });
    ticker.start(1);

    bench::WaitMeter waits;
    QElapsedTimer timer;
    timer.start();
    waits.start();
    return work() ? Cost { bench::elapsedMs(timer), std::ranges::max(waits.stop()), longestCpuMs } : Cost();
}

void typeSlowly(QLineEdit* field, const QString& text)
{
    for (const QChar key : text) {
        QTest::keyClicks(field, key);
        QCoreApplication::processEvents();
    }
}

/// Returns the dialog once it has read every lock, or null.
ForceReleaseDialog* previewAll(LiveWindow& live)
{
    live.window->view()->selectAll();
    QCoreApplication::processEvents();
    live.action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = live.window->forceRelease()->dialog();
    return dialog && runUntil([dialog] { return dialog->review().allLooked(); }) ? dialog : nullptr;
}

void setBatchLocks(LiveWindow& live, int count)
{
    for (int i = 0; i < count; ++i)
        live.cli.ask({ "SET", "lock:render:" + QByteArray::number(i), processToken("render-3:4121", i), "EX", "3600" });
}

/// Of all threads, while nobody answers the dialog.
double percentOfCoreOfOpenDialog()
{
    LiveWindow live(cliPath());
    setBatchLocks(live, manyRows);
    if (!runUntil([&] { return live.window->model()->liveRowCount() == manyRows; }) || !previewAll(live))
        return bench::notMeasured;

    const auto percentDuring = [](std::chrono::seconds period) {
        const std::clock_t before = std::clock();
        QEventLoop loop;
        QTimer::singleShot(period, &loop, &QEventLoop::quit);
        loop.exec();
        return 100.0 * double(std::clock() - before) / CLOCKS_PER_SEC / double(period.count());
    };
    percentDuring(std::chrono::seconds(5)); // the search for counters ends
    return percentDuring(std::chrono::seconds(15));
}

bool releaseAll(LiveWindow& live, int count)
{
    ForceReleaseDialog* dialog = previewAll(live);
    if (!dialog)
        return false;

    typeSlowly(dialog->findChild<QLineEdit*>(), u"worker crashed"_s);
    typeSlowly(dialog->findChild<TypedConfirmation*>(), QString::number(count));
    QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
    const bool isDone
        = runUntil([&] { return dialog->review().finished() && live.window->model()->totalCount() == 0; });
    dialog->close();
    return isDone && live.cli.ask({ "DBSIZE" }) == "0";
}

bool undoAll(LiveWindow& live, int count)
{
    auto* audit = qobject_cast<AuditWindow*>(live.window->pages().open(ActionId::ShowAudit));
    if (!runUntil([audit] { return audit->model()->rowCount() == 1; }))
        return false;
    audit->view()->selectRow(0);
    live.part<QPushButton>("restoreEntry")->click();
    if (!runUntil([&] { return live.part<BatchRestoreDialog>(); }))
        return false;

    auto* restore = live.part<BatchRestoreDialog>();
    auto* button = restore->findChild<QPushButton*>(u"restoreAll"_s);
    if (!runUntil([button] { return button->isEnabled(); }))
        return false;
    button->click();
    return runUntil([restore] { return restore->isFinished(); })
        && live.cli.ask({ "DBSIZE" }) == QByteArray::number(count);
}

/// Long enough for a list's periodic refresh.
bool stayAWhile()
{
    return runUntil([until = steadyNow() + std::chrono::seconds(3)] { return steadyNow() > until; });
}

/// Selects an incident of all locks of the batch, which has lasted through their release and their restoration.
Cost costOfBatchIncident(LiveWindow& live, int count, qint64 startedMs)
{
    RecordedIncident batch;
    batch.kind = ProblemKind::Abandoned;
    batch.keyCount = count;
    batch.startedMs = startedMs;
    batch.lastSeenMs = QDateTime::currentMSecsSinceEpoch();
    for (int i = 0; i < count; ++i) {
        batch.keys += "lock:render:" + QByteArray::number(i);
        batch.holds.append(
            { .key = batch.keys.last(), .fingerprint = tokenFingerprint(processToken("render-3:4121", i)) });
    }
    RecordedIncident other;
    other.keys = { "lock:other" };
    other.startedMs = other.lastSeenMs = other.endedMs = startedMs;
    const QString recording = live.cli.path(u"batch.lockrec"_s);
    if (!saveIncidents(incidentFileOf(recording), { batch, other }, mostIncidentFileBytes))
        return {};

    live.action(ActionId::ShowIncidents)->trigger();
    live.part<IncidentsPage>()->setRecording(recording, true);
    auto* list = live.part<QTreeWidget>("incidents");
    const auto rowOf = [list](const QString& locks) {
        const auto isIt = [&](const IncidentItem& item) {
            return item.entry().finding && item.text(IncidentSentence).contains(locks);
        };
        return timelineRowsWhere(list, isIt).value(0);
    };
    if (!runUntil([&] { return rowOf(u"lock:other"_s) && rowOf(u"lock:render"_s); }))
        return {};
    list->setCurrentItem(rowOf(u"lock:other"_s));

    return costOf([&] {
        QTimer::singleShot(5, list, [&] { list->setCurrentItem(rowOf(u"lock:render"_s)); });
        return stayAWhile() && visibleText(*live.part<QWidget>("incidentTimeline")).contains(u"Restore of");
    });
}

/// Answers the time for both, and sets `isMet` to false if the window was blocked or the undo was slow.
double measureBatch(int count, bool& isMet)
{
    LiveWindow live(cliPath());
    setBatchLocks(live, count);
    TcpProxy link(live.cli.server().socketPath());
    const int roundTripMs = qEnvironmentVariableIntValue("LOCKSCOPE_BENCH_RTT_MS");
    if (roundTripMs > 0) {
        link.setDelay(Milliseconds(roundTripMs / 2));
        live.window->connectTo({ link.spec(), false, {} });
    }
    if (!runUntil([&] { return live.window->model()->liveRowCount() == count; }))
        return bench::notMeasured;

    const qint64 startedMs = QDateTime::currentMSecsSinceEpoch();
    const Cost release = costOf([&] { return releaseAll(live, count); });
    const Cost undo = costOf([&] { return undoAll(live, count); });
    isMet &= bench::report("batch release",
        { { u"locks"_s, count }, { u"rtt_ms"_s, roundTripMs }, { u"release_ms"_s, release.ms },
            { u"undo_ms"_s, undo.ms }, { u"longest_release_cpu_ms"_s, release.longestCpuMs },
            { u"longest_undo_cpu_ms"_s, undo.longestCpuMs } },
        { { "longest wait while releasing ms", release.longestWaitMs, longestWaitMs },
            { "longest wait while undoing ms", undo.longestWaitMs, longestWaitMs } });
    if (count == manyRows)
        isMet &= bench::report(
            "batch undo", {}, { { "time of the undo by that of the release", undo.ms / release.ms, 2 } });

    const Cost incident = costOfBatchIncident(live, count, startedMs);
    isMet &= bench::report("batch incident", { { u"locks"_s, count }, { u"longest_cpu_ms"_s, incident.longestCpuMs } },
        { { "longest wait while selecting ms", incident.longestWaitMs, longestWaitMs } });
    return release.ms + undo.ms;
}

Cost costOfIncidents(LiveWindow& live)
{
    QList<RecordedIncident> incidents(manyRows);
    for (int i = 0; i < manyRows; ++i) {
        incidents[i].keys = { "lock:job:" + QByteArray::number(i) };
        incidents[i].database = i; // so that none repeats another
        incidents[i].startedMs = QDateTime::currentMSecsSinceEpoch() - 60'000LL * (manyRows - i);
        incidents[i].lastSeenMs = incidents[i].endedMs = incidents[i].startedMs + 30'000;
    }
    const QString recording = live.cli.path(u"other.lockrec"_s);
    if (!saveIncidents(incidentFileOf(recording), incidents, mostIncidentFileBytes))
        return {};

    live.action(ActionId::ShowIncidents)->trigger();
    return costOf([&] {
        live.part<IncidentsPage>()->setRecording(recording, true);
        const auto* list = live.part<QTreeWidget>("incidents");
        return runUntil([list] { return list->topLevelItemCount() >= manyRows; }) && stayAWhile();
    });
}

Cost costOfOwnLocks(const LiveWindow& live)
{
    live.action(ActionId::FocusTable)->trigger();
    HeldLocks& locks = *live.window->heldLocks();
    int added = 0;
    return costOf([&] {
        const auto addSome = [&] {
            for (const int end = std::min(added + 5, manyRows); added < end; ++added)
                locks.add({ .key = "lock:mine:" + QByteArray::number(added),
                              .token = "token",
                              .ttl = std::chrono::hours(1),
                              .validUntil = steadyNow() + std::chrono::hours(1) },
                    false);
            return added == manyRows;
        };
        return runUntil(addSome) && stayAWhile();
    });
}

Cost costOfAuditEntries(LiveWindow& live)
{
    AuditIntent intent;
    intent.action = auditaction::forceRelease;
    intent.server = live.cli.server().socketPath();
    if (!AuditAppender(live.cli.auditFile()).appendIntents(QList<AuditIntent>(manyRows, intent)))
        return {};
    return costOf([&] {
        auto* audit = qobject_cast<AuditWindow*>(live.window->pages().open(ActionId::ShowAudit));
        return runUntil([audit] {
            audit->view()->scrollToBottom();
            return audit->model()->rowCount() == manyRows;
        });
    });
}

} // namespace

int main(int argc, char** argv)
{
    const QTemporaryDir folder;
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(folder.path()));
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);

    bool isMet = bench::report("open dialog", {}, { { "percent of a core", percentOfCoreOfOpenDialog(), 5 } });
    const double few = measureBatch(manyRows / 10, isMet);
    const double many = measureBatch(manyRows, isMet);
    isMet &= bench::report("batch scaling", {}, { { "time for ten times the locks", many / few, 12 } });

    LiveWindow live(cliPath());
    isMet &= live.waitForScan();
    for (const auto& [name, cost] : { std::pair("audit page", costOfAuditEntries(live)),
             std::pair("incidents page", costOfIncidents(live)), std::pair("my locks", costOfOwnLocks(live)) }) {
        isMet &= bench::report(name, { { u"rows"_s, manyRows }, { u"longest_cpu_ms"_s, cost.longestCpuMs } },
            { { "longest wait ms", cost.longestWaitMs, longestWaitMs } });
    }
    return isMet ? 0 : 1;
}
