// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/workerpool.h"
#include "support/testsupport.h"

#include <QSemaphore>
#include <QThread>
#include <QThreadPool>

#include <atomic>

#include <sys/resource.h>

using namespace lockscope;

/// What ~QCoreApplication() begins with: qt_call_post_routines().
void endApplication() __asm__("_Z21qt_call_post_routinesv");

namespace {

struct Job {
    int niceness = -1;
};

void look(Job& job) { job.niceness = ::getpriority(PRIO_PROCESS, 0); }

} // namespace

class WorkerPoolTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatNobodyWaitsForGivesWay();
    void nothingComesBackToWhoHasGone();
    void workLeavesQtsPoolToPainting();
    void theApplicationWaitsForIt(); // the last: it ends what belongs to the application
};

void WorkerPoolTest::whatNobodyWaitsForGivesWay()
{
    const int own = ::getpriority(PRIO_PROCESS, 0);
    for (const Haste haste : { Haste::Background, Haste::Awaited, Haste::Background, Haste::Awaited }) {
        std::optional<Job> done;
        runInPool<Job>(
            this, Job(), look, [&done](Job job) { done = job; }, haste);
        QTRY_VERIFY(done);
        QCOMPARE(done->niceness > own, haste == Haste::Background);
    }
    QCOMPARE(::getpriority(PRIO_PROCESS, 0), own);
}

void WorkerPoolTest::nothingComesBackToWhoHasGone()
{
    auto guard = std::make_unique<QObject>();
    QSemaphore mayEnd;
    QSemaphore ended;
    bool isTold = false;
    runInPool<std::pair<QSemaphore*, QSemaphore*>>(
        guard.get(), { &mayEnd, &ended },
        [](std::pair<QSemaphore*, QSemaphore*>& job) {
            job.first->acquire();
            job.second->release();
        },
        [&isTold](const std::pair<QSemaphore*, QSemaphore*>&) { isTold = true; }, Haste::Background);
    guard.reset();
    mayEnd.release();
    ended.acquire();
    QCoreApplication::processEvents();
    QVERIFY(!isTold);
}

void WorkerPoolTest::workLeavesQtsPoolToPainting()
{
    std::optional<bool> usedQtsPool;
    runInPool<bool>(
        this, true,
        [](bool& isInPool) { isInPool = QThreadPool::globalInstance()->contains(QThread::currentThread()); },
        [&usedQtsPool](bool isInPool) { usedQtsPool = isInPool; });
    QTRY_VERIFY(usedQtsPool.has_value());
    QVERIFY(!*usedQtsPool);
}

void WorkerPoolTest::theApplicationWaitsForIt()
{
    QSemaphore begun;
    std::atomic_bool isDone { false };
    runInPool(
        [&] {
            begun.release();
            QThread::msleep(50); // work that takes longer than the end of an application
            isDone = true;
        },
        Haste::Background);
    begun.acquire();
    endApplication();
    QVERIFY(isDone);
}

QTEST_GUILESS_MAIN(WorkerPoolTest)
#include "tst_workerpool.moc"
