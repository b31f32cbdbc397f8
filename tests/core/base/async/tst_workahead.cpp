// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/workahead.h"
#include "support/testsupport.h"

#include <QFile>
#include <QSemaphore>

#include <array>

#include <sys/resource.h>
#include <unistd.h>

using namespace lockscope;

namespace {

/// While it lives, no thread gets the room for its stack.
class NoRoom {
public:
    NoRoom()
    {
        ::getrlimit(RLIMIT_AS, &m_before);
        QFile file(QStringLiteral("/proc/self/statm"));
        if (!file.open(QIODevice::ReadOnly))
            return;
        constexpr rlim_t someHeap = 1 << 20;
        rlimit narrow = m_before;
        narrow.rlim_cur = file.readAll().split(' ').value(0).toULongLong() * rlim_t(::sysconf(_SC_PAGESIZE)) + someHeap;
        ::setrlimit(RLIMIT_AS, &narrow);
    }
    ~NoRoom() { ::setrlimit(RLIMIT_AS, &m_before); }
    Q_DISABLE_COPY_MOVE(NoRoom)

private:
    rlimit m_before {};
};

} // namespace

class WorkAheadTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // The first: a thread that has ended leaves its stack to the next one.
    void whereThereIsNoThreadTheOneWhoNeedsItDoesIt();
    void eachWorkIsDoneOnce();
    void aThreadThatHasBegunIsWaitedFor();
};

void WorkAheadTest::whereThereIsNoThreadTheOneWhoNeedsItDoesIt()
{
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    QSKIP("the sanitizers need the room themselves");
#endif
    std::array<QThread*, 3> workers {};
    WorkAhead ahead;
    for (QThread*& worker : workers) {
        {
            const NoRoom none;
            ahead.start([&worker] { worker = QThread::currentThread(); });
        }
        ahead.finish();
        QCOMPARE(worker, QThread::currentThread());
    }
}

void WorkAheadTest::eachWorkIsDoneOnce()
{
    std::array<int, 5000> done {};
    WorkAhead ahead;
    for (int& one : done) {
        ahead.start([&one] { ++one; });
        ahead.finish();
        QCOMPARE(one, 1);
    }
    QCOMPARE(std::count(done.begin(), done.end(), 1), qsizetype(done.size()));
}

void WorkAheadTest::aThreadThatHasBegunIsWaitedFor()
{
    QSemaphore begun;
    QSemaphore end;
    WorkAhead ahead;
    ahead.start([&] {
        begun.release();
        end.acquire();
    });
    begun.acquire();
    QVERIFY(!ahead.finishWithin(Milliseconds(1)));
    end.release();
    ahead.finish();
    QVERIFY(ahead.finishWithin(Milliseconds(0)));
}

QTEST_GUILESS_MAIN(WorkAheadTest)
#include "tst_workahead.moc"
