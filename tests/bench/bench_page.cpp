// SPDX-License-Identifier: GPL-3.0-or-later
// The page of a million recorded holds, each with its own token: the time until all are drawn, and the longest time
// for which the window does not respond. Usage: bench_page [holds]
#include "bench/benchreport.h"
#include "common/session.h"
#include "common/settings.h"
#include "locktable/locktablemodel.h"
#include "past/holdspanel.h"
#include "story/storypage.h"
#include "story/storyview.h"
#include "support/stagedholds.h"

#include <QApplication>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

void recordShop(const QString& file, int holds, bool isGroup)
{
    constexpr qint64 stepMs = 50;
    qint64 atMs = QDateTime::currentMSecsSinceEpoch() - holds * stepMs;
    StagedHolds staged(file, atMs);
    QRandomGenerator random(1);
    LockDelta delta;
    for (int i = 1; i <= holds; ++i, atMs += stepMs) {
        StagedHold hold { atMs, random.bounded(5, 45), random.bounded(1, 6),
            i % 5000 == 0 ? HoldEnd::Expired : HoldEnd::Released };
        if (isGroup)
            hold.key = "lock:order:" + QByteArray::number(i);
        staged.append(hold, delta);
        if (i % 20 == 0 || i == holds)
            staged.add(std::exchange(delta, {}), atMs + hold.lengthMs);
    }
    staged.finish(atMs);
}

bool measure(const char* name, int holds, bool isGroup)
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"shop.lockrec"_s);
    recordShop(file, holds, isGroup);

    const Session session;
    const LockTableModel model;
    Settings settings = Settings::inMemory();
    StoryPage page(session, model, settings, folder.filePath(u"audit.sqlite"_s), nullptr);
    auto& view = *page.findChild<StoryView*>();
    LockSelection locks = selectionOfKeys({ "lock:inventory" }, 0);
    if (isGroup) {
        locks.key.reset();
        locks.matches = { "lock:order:*" };
    }
    page.resize(1840, 1000);
    page.show();
    page.setRecording({}, true);
    page.showLocks(locks, u"shop"_s, 0);
    QTest::qWait(200); // fonts and styles are loaded

    QJsonObject values { { u"holds"_s, holds } };
    double worstMs = 0;
    const auto step = [&](const QString& what, const auto& action, const auto& isDone) {
        bench::WaitMeter meter;
        QElapsedTimer timer;
        meter.start();
        timer.start();
        action();
        const double tookMs = QTest::qWaitFor(isDone, 120'000) ? bench::elapsedMs(timer) : bench::notMeasured;
        QTest::qWait(300); // painting follows
        const double blockedMs = bench::percentile(meter.stop(), 1);
        values.insert(
            what, QJsonObject { { u"ms"_s, std::round(tookMs) }, { u"blocked_ms"_s, std::round(blockedMs) } });
        worstMs = std::max(worstMs, blockedMs);
        return tookMs;
    };
    const auto drawn = [&view] { return view.picture().plot.holdCount; };
    const auto listed = [&page] { return page.holds()->model()->rowCount(); };

    const double openedMs = step(
        u"open"_s, [&] { page.setRecording(file, true); }, [&] { return drawn() == holds; });
    step(
        u"list"_s, [] {}, [&] { return listed() == holds; });
    step(
        u"zoom"_s, [&] { QTest::keyClick(&view, Qt::Key_Plus); }, [&] { return drawn() < holds; });
    step(
        u"select"_s, [&] { QTest::keyClick(&view, Qt::Key_Return); }, [&] { return listed() == drawn(); });
    step(
        u"leave"_s, [&] { page.setRecording({}, true); }, [&] { return listed() == 0; });
    return bench::report(
        name, values, { { "until every hold is drawn, ms", openedMs, 2900 }, { "longest block, ms", worstMs, 100 } });
}

} // namespace

int main(int argc, char* argv[])
{
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", QFile::encodeName(home.path()));
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(home.path()));
    const QApplication application(argc, argv);
    const int holds = QCoreApplication::arguments().value(1, u"1000000"_s).toInt();

    const bool isLockFast = measure("page of a lock", holds, false);
    const bool isGroupFast = measure("page of a group with a key for each hold", holds, true);
    return isLockFast && isGroupFast ? 0 : 1;
}
