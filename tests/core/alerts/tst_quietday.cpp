// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"
#include "problems/problemlog.h"
#include "support/steppedclock.h"
#include "watch/state/locktracker.h"

#include <QRandomGenerator>
#include <QTest>

#include <queue>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// Who takes a lock again and again, as the clients of the sandbox's workload do; times vary by half.
struct Worker {
    QByteArray key;
    QByteArray name;
    Milliseconds ttl;
    Milliseconds hold;
    Milliseconds pause;
    bool renews = false;
    bool crashes = false; ///< leaves the lock to its TTL, as a throttle does
    QByteArray token {}; ///< of the lock that it holds; empty: none
};

/// A day of their traffic, as a real tracker hears of it, by a clock that is stepped.
class Day {
public:
    Day()
    {
        addWorkers();
        for (size_t i = 0; i < m_workers.size(); ++i)
            plan(i, varied(100ms));
        // A deployment holds its lock, which has no TTL, for half an hour. That is healthy only once it is known.
        m_history->note("lock:deploy:production", 25min);
        m_history->note("lock:deploy:production", 30min);
        m_tracker.beginPass(1);
        m_tracker.completePass();
        m_status.link = LinkState::Ready;
        m_status.completeness.complete = true;
        m_judge.setRules(shippedAlertRules(), moment());
    }

    /// What was told in that time.
    QList<Notice> pass(Milliseconds time)
    {
        QList<Notice> told;
        for (const SteadyTime end = m_clock.now() + time; m_clock.now() < end;) {
            const SteadyTime second = m_clock.now() + 1s;
            while (m_due.top().at <= second) {
                const Due due = m_due.top();
                m_due.pop();
                m_clock.advance(due.at - m_clock.now());
                act(due);
            }
            m_clock.advance(second - m_clock.now());
            readRenewedOnes();
            m_tracker.reviewHolds(1024);
            LockDelta delta;
            delta.status = m_status;
            m_tracker.store().takeChanges(delta);
            m_tracker.takeEvents(delta);
            told += m_judge.take(delta, moment());
            m_log.take(delta);
            told += m_judge.take(m_log.update(nullptr), moment());
        }
        return told;
    }
    [[nodiscard]] int holds() const { return m_holds; }
    /// Somebody who has renewed for a while stops in the middle of his work. Answers which lock he holds.
    QByteArray hangSomebody()
    {
        for (const Worker& worker : m_workers) {
            const LockStore::Slot* slot = worker.renews ? m_tracker.store().find(0, worker.key) : nullptr;
            if (slot && slot->record().extras->rhythm && slot->record().extras->rhythm->periodMs > 0)
                m_hanging = worker.key;
        }
        return m_hanging;
    }

private:
    enum class Kind : quint8 { Next, Renew, Expire };
    struct Due {
        SteadyTime at;
        size_t worker = 0;
        Kind kind = Kind::Next;
        QByteArray token {}; ///< that it is about
        bool operator<(const Due& other) const { return at > other.at; }
    };
    struct Held {
        QByteArray token;
        SteadyTime deadline;
    };

    void add(const char* key, int count, const Worker& like)
    {
        for (int i = 0; i < count; ++i) {
            m_workers.push_back(like);
            m_workers.back().key = QByteArray(key).replace('#', QByteArray::number(4711 + i));
            m_workers.back().name += QByteArray::number(i);
        }
    }
    void addWorkers()
    {
        add("lock:orders:#", 18, { {}, "worker-", 15s, 4s, 3s });
        add("lock:stock:sku-#", 2, { {}, "till-", 2s, 250ms, 250ms });
        add("lock:cron:job-#", 8, { {}, "batch-", 9s, 90s, 2s, true });
        for (const char* key : { "lock:invoice:2026-11", "lock:payment:gateway", "lock:warehouse:dock-3" })
            add(key, 4, { {}, "api-", 8s, 1500ms, 400ms });
        add("lock:tenant:#:migration", 8, { {}, "tenant-", 10min, 5min, 10s });
        add("lock:deploy:production", 1, { {}, "ci-runner-", 0s, 30min, 20s });
        add("lock:session-cleanup:#", 5, { {}, "cleaner-", 12s, 11s, 30s, false, true });
    }
    [[nodiscard]] AlertMoment moment() const { return { m_clock.now(), m_clock.wallNow().toMSecsSinceEpoch() }; }
    Milliseconds varied(Milliseconds around)
    {
        return around / 2 + Milliseconds(m_random.bounded(int(around.count()) + 1));
    }
    void plan(size_t worker, Milliseconds in, Kind kind = Kind::Next)
    {
        m_due.push({ m_clock.now() + in, worker, kind, m_workers[worker].token });
    }

    void act(const Due& due)
    {
        Worker& worker = m_workers[due.worker];
        if (due.kind == Kind::Expire)
            return expire(worker.key, due.token);
        if (worker.key == m_hanging && !worker.token.isEmpty())
            return;
        if (due.kind == Kind::Renew)
            return renew(due);
        if (worker.token.isEmpty())
            return take(due.worker);
        if (!worker.crashes && m_held.value(worker.key).token == worker.token)
            end(worker.key, KeyVerb::Deleted);
        worker.token.clear();
        plan(due.worker, varied(worker.pause));
    }
    void take(size_t index)
    {
        Worker& worker = m_workers[index];
        if (m_held.contains(worker.key))
            return plan(index, varied(300ms));
        worker.token = worker.name + ':' + QByteArray::number(m_random.bounded(1000, 32000)) + ':'
            + QByteArray::number(++m_holds);
        m_held.insert(worker.key, { worker.token, noDeadline });
        tell(worker, true);
        plan(index, varied(worker.hold));
        if (worker.renews)
            plan(index, worker.ttl / 3, Kind::Renew);
    }
    void renew(const Due& due)
    {
        Worker& worker = m_workers[due.worker];
        if (worker.token != due.token || m_held.value(worker.key).token != due.token)
            return;
        tell(worker, false);
        plan(due.worker, worker.ttl / 3, Kind::Renew);
    }
    /// The lease begins, anew or again.
    void tell(const Worker& worker, bool isTaken)
    {
        if (worker.ttl > 0s) {
            m_held[worker.key].deadline = m_clock.now() + worker.ttl;
            m_due.push({ m_clock.now() + worker.ttl, size_t(&worker - m_workers.data()), Kind::Expire, worker.token });
        }
        ChangeHints hints;
        hints.byEvent = hints.verbsHeard = true;
        hints.written = isTaken;
        hints.extended = !isTaken;
        hints.writtenAt = m_clock.now();
        m_tracker.apply(readingOf(worker.key), hints);
    }
    void expire(const QByteArray& key, const QByteArray& token)
    {
        const auto held = m_held.constFind(key);
        if (held != m_held.constEnd() && held->token == token && held->deadline <= m_clock.now())
            end(key, KeyVerb::Expired);
    }
    void end(const QByteArray& key, KeyVerb verb)
    {
        m_held.remove(key);
        ChangeHints hints;
        hints.byEvent = hints.verbsHeard = true;
        hints.finalVerb = verb;
        m_tracker.apply(readingOf(key), hints);
    }
    [[nodiscard]] KeyReading readingOf(const QByteArray& key) const
    {
        KeyReading reading;
        reading.sample.key = key;
        reading.sentAt = reading.receivedAt = m_clock.now();
        const auto held = m_held.constFind(key);
        if (held == m_held.constEnd())
            return reading;
        reading.outcome = KeyReading::Outcome::Present;
        reading.sample.value = held->token;
        reading.sample.ttlMs = held->deadline == noDeadline
            ? -1
            : std::chrono::duration_cast<Milliseconds>(held->deadline - m_clock.now()).count();
        return reading;
    }
    /// As the watch does where a renewal is due.
    void readRenewedOnes()
    {
        for (const Worker& worker : m_workers) {
            if (worker.renews && m_held.contains(worker.key))
                m_tracker.apply(readingOf(worker.key), {});
        }
    }

    SteppedClock m_clock;
    QRandomGenerator m_random { 20261223 };
    std::vector<Worker> m_workers;
    std::priority_queue<Due> m_due;
    QHash<QByteArray, Held> m_held;
    QByteArray m_hanging;
    const std::shared_ptr<HoldHistory> m_history = std::make_shared<HoldHistory>();
    LockTracker m_tracker { m_clock, { .holds = m_history } };
    ProblemLog m_log { m_clock };
    AlertJudge m_judge { AlertSetting { QStringLiteral("sandbox"), {} } };
    WatchStatus m_status;
    int m_holds = 0;
};

} // namespace

/// The shipped rules say nothing on a healthy server, and do say when somebody hangs there.
class TestQuietDay : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void healthyHoursAreSilent();
};

void TestQuietDay::healthyHoursAreSilent()
{
    // A whole day takes minutes: LOCKSCOPE_TEST_HOURS=24.
    const int hours = std::max(2, qEnvironmentVariableIntValue("LOCKSCOPE_TEST_HOURS"));
    Day day;
    const QList<Notice> told = day.pass(hours * 1h);
    QVERIFY2(told.isEmpty(), qPrintable(told.value(0).cause + QStringLiteral(" / ") + told.value(0).evidence));
    QVERIFY(day.holds() > hours * 10'000);
    const QByteArray hanging = day.hangSomebody();
    const QList<Notice> late = day.pass(5min);
    QVERIFY(!late.isEmpty());
    QCOMPARE(late.first().rule, QStringLiteral("renewals-missed"));
    QCOMPARE(late.first().locks.value(0).key, hanging);
}

QTEST_GUILESS_MAIN(TestQuietDay)
#include "tst_quietday.moc"
