// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/objectthread.h"

#include "support/testsupport.h"

#include <QSignalSpy>

using namespace lockscope;

namespace {

class Counter : public QObject {
public:
    int value = 0;
};

/// Ends by a task of its own.
class CounterThread final : public ObjectThread<Counter> {
public:
    ~CounterThread() override { join(); }
    int last = 0; ///< after join()

protected:
    void live() override
    {
        Counter counter;
        noteFailure(makeError(ErrorKind::Storage));
        noteFailure(makeError(ErrorKind::Internal));
        lead(counter);
        last = counter.value;
    }
};

} // namespace

class ObjectThreadTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tasksReachTheObjectInOrder();
    void theFirstFailureIsTakenOnce();
    void whatNobodyRunsIsDestroyed();
};

void ObjectThreadTest::tasksReachTheObjectInOrder()
{
    CounterThread thread;
    QThread* where = nullptr;
    thread.post([](Counter& counter) { counter.value = 5; }); // before there is one
    thread.start();
    thread.post([&where](Counter& counter) {
        where = counter.thread();
        counter.value *= 2;
    });
    thread.post([&thread](Counter& /*counter*/) { thread.quit(); });
    thread.join();
    QCOMPARE(thread.last, 10);
    QVERIFY(where == &thread);
}

void ObjectThreadTest::theFirstFailureIsTakenOnce()
{
    CounterThread thread;
    QSignalSpy noted(&thread, &TaskThread::failureNoted);
    thread.start();
    thread.post([&thread](Counter& /*counter*/) { thread.quit(); });
    thread.join();
    QCOMPARE(noted.size(), 2);
    QCOMPARE(thread.takeFailure().value_or(Error()).kind, ErrorKind::Storage);
    QVERIFY(!thread.takeFailure());
}

void ObjectThreadTest::whatNobodyRunsIsDestroyed()
{
    const auto kept = std::make_shared<int>(0);
    CounterThread thread;
    thread.post([kept](Counter& /*counter*/) { ++*kept; });
    thread.join();
    QCOMPARE(*kept, 0);
    QCOMPARE(kept.use_count(), 1);
}

QTEST_GUILESS_MAIN(ObjectThreadTest)
#include "tst_objectthread.moc"
