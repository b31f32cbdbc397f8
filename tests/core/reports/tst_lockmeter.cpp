// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "reports/lockmeter.h"
#include "support/steppedclock.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// The figures for a monitoring system, out of the deltas of a watch.
class LockMeterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void locksAreCountedByFamilyAndState();
    void otherDatabasesChangeNoMetric();
    void alertMetricsRespectRoles();
    void eventsAreCounted_data();
    void eventsAreCounted();
    void anIncompletePictureSaysSo_data();
    void anIncompletePictureSaysSo();
    void lossesStartAtZero();
    void holdTimesAreAHistogram();
    void noKeyIsInIt();
    void itStaysSmall();
    void bothFormsHaveTheSameFigures();
    void rulesThatFireAreCounted();

private:
    [[nodiscard]] LockRecord lock(quint32 slot, const QByteArray& family, LockState state = LockState::Held) const;
    [[nodiscard]] static QByteArray textOf(LockMeter& meter, MetricsForm form = MetricsForm::OpenMetrics);

    SteppedClock m_clock;
};

LockRecord LockMeterTest::lock(quint32 slot, const QByteArray& family, LockState state) const
{
    LockRecord record;
    record.id = { slot, 1 };
    record.key = "lock:" + QByteArray::number(slot);
    record.token = "secret-token";
    record.family = FamilyRegistry::instance().byName(family);
    record.state = state;
    record.firstSeen = m_clock.now();
    return record;
}

QByteArray LockMeterTest::textOf(LockMeter& meter, MetricsForm form) { return meter.text(form, {}); }

void LockMeterTest::locksAreCountedByFamilyAndState()
{
    LockMeter meter(m_clock);
    LockDelta delta;
    delta.changed = { lock(1, "plain"), lock(2, "plain"), lock(3, "plain", LockState::NoTtl), lock(5000, "redisson") };
    meter.take(delta);
    m_clock.advance(90s);
    QByteArray text = textOf(meter);
    QVERIFY2(text.contains("\nlockscope_locks{family=\"plain\",state=\"held\"} 2\n"), text.constData());
    QVERIFY(text.contains("\nlockscope_locks{family=\"plain\",state=\"no_ttl\"} 1\n"));
    QVERIFY(text.contains("\nlockscope_locks{family=\"redisson\",state=\"held\"} 1\n"));
    QVERIFY(text.contains("\nlockscope_oldest_hold_seconds{family=\"plain\"} 90\n"));
    QVERIFY(!text.contains("lockscope_waiters{")); // nobody knows
    QVERIFY(text.contains("\nlockscope_problem_locks{kind=\"deadlock\"} 0\n"));

    LockRecord next = lock(2, "plain"); // has the slot of one that went, whose removal comes late
    next.id.generation = 2;
    next.extras.set(&LockExtras::waiters, 4);
    next.firstSeen -= 20s;
    LockDelta later;
    later.removed = { { 1, 1 }, { 3, 1 } };
    later.changed = { next };
    meter.take(later);
    LockDelta late;
    late.removed = { { 2, 1 } };
    meter.take(late);
    text = textOf(meter);
    QVERIFY2(text.contains("\nlockscope_locks{family=\"plain\",state=\"held\"} 1\n"), text.constData());
    QVERIFY(!text.contains("state=\"no_ttl\""));
    QVERIFY(text.contains("\nlockscope_waiters{family=\"plain\"} 4\n"));
    QVERIFY(text.contains("\nlockscope_problem_locks{kind=\"blocking\"} 1\n"));

    LockDelta anew;
    anew.reset = true;
    meter.take(anew);
    text = textOf(meter);
    QVERIFY2(text.contains("\nlockscope_locks{family=\"plain\",state=\"held\"} 0\n"), text.constData());
    QVERIFY(text.contains("\nlockscope_oldest_hold_seconds{family=\"plain\"} 0\n"));
}

void LockMeterTest::otherDatabasesChangeNoMetric()
{
    LockDelta delta;
    LockMeter meter(m_clock);
    meter.take(delta);
    const QByteArray before = textOf(meter);

    delta.status.elsewhere = { { 3, 10 } };
    delta.status.nonLocks = 5;
    meter.take(delta);
    QCOMPARE(textOf(meter), before);
}

void LockMeterTest::alertMetricsRespectRoles()
{
    LockDelta delta;
    LockRecord leader = lock(1, "redbeat");
    leader.deadline = m_clock.now() + 1500s;
    delta.changed = { leader, lock(2, "sidekiq-unique-jobs", LockState::NoTtl), lock(3, "plain", LockState::NoTtl) };
    for (const char* family : { "shedlock", "plain" }) {
        LockEvent& event = delta.events.emplace_back();
        event.kind = LockEventKind::Expired;
        event.family = FamilyRegistry::instance().byName(family);
    }
    LockMeter meter(m_clock);
    meter.take(delta);
    m_clock.advance(90s);
    const QByteArray text = textOf(meter);
    for (const char* sample :
        { R"(oldest_hold_seconds{family="redbeat"} 90)", R"(oldest_unexpected_hold_seconds{family="redbeat"} 0)",
            R"(oldest_unexpected_hold_seconds{family="plain"} 90)",
            R"(unexpected_no_ttl_locks{family="sidekiq-unique-jobs"} 0)",
            R"(unexpected_no_ttl_locks{family="plain"} 1)", R"(expiries_total{family="shedlock"} 1)",
            R"(unexpected_expiries_total{family="shedlock"} 0)", R"(unexpected_expiries_total{family="plain"} 1)" })
        QVERIFY2(text.contains(QByteArray("\nlockscope_" + QByteArray(sample) + '\n')), sample);
}

void LockMeterTest::eventsAreCounted_data()
{
    QTest::addColumn<LockEventKind>("kind");
    QTest::addColumn<QByteArray>("counter");
    QTest::newRow("taken") << LockEventKind::Acquired << QByteArray("lockscope_acquisitions_total{family=\"plain\"}");
    QTest::newRow("in other hands") << LockEventKind::HolderChanged
                                    << QByteArray("lockscope_acquisitions_total{family=\"plain\"}");
    QTest::newRow("given back") << LockEventKind::Released << QByteArray("lockscope_releases_total{family=\"plain\"}");
    QTest::newRow("run out") << LockEventKind::Expired << QByteArray("lockscope_expiries_total{family=\"plain\"}");
    QTest::newRow("evicted") << LockEventKind::Evicted << QByteArray("lockscope_losses_total{family=\"plain\"}");
    QTest::newRow("not there after a restart")
        << LockEventKind::Forgotten << QByteArray("lockscope_losses_total{family=\"plain\"}");
    QTest::newRow("nothing heard") << LockEventKind::Gap << QByteArray("lockscope_gaps_total");
}

void LockMeterTest::eventsAreCounted()
{
    QFETCH(LockEventKind, kind);
    QFETCH(QByteArray, counter);
    LockMeter meter(m_clock);
    LockEvent event;
    event.kind = kind;
    event.family = FamilyRegistry::instance().byName("plain");
    LockDelta delta;
    delta.events = { event, event };
    delta.eventsDropped = 7;
    meter.take(delta);
    const QByteArray text = textOf(meter);
    QVERIFY2(text.contains(QByteArray('\n' + counter + " 2\n")), text.constData());
    QCOMPARE(text.count("_total{family=\"plain\"} 2\n") + text.count("lockscope_gaps_total 2\n"),
        kind == LockEventKind::Expired ? 2 : 1); // the expiry of a mutex is also unexpected
    QVERIFY(text.contains("\nlockscope_events_missed_total 7\n"));
}

void LockMeterTest::anIncompletePictureSaysSo_data()
{
    QTest::addColumn<WatchStatus>("status");
    QTest::addColumn<QByteArray>("complete");
    WatchStatus good;
    good.link = LinkState::Ready;
    good.completeness.complete = true;
    QTest::newRow("whole") << good << QByteArray("1");
    WatchStatus status = good;
    status.link = LinkState::Lost;
    QTest::newRow("link lost") << status << QByteArray("0");
    status = good;
    status.silentSince = SteadyTime(1h);
    QTest::newRow("no answer") << status << QByteArray("0");
    status = good;
    status.gapOpen = true;
    QTest::newRow("gap") << status << QByteArray("0");
    status = good;
    status.unreadable = 1;
    QTest::newRow("a key that may not be read") << status << QByteArray("0");
    QTest::newRow("first pass") << WatchStatus() << QByteArray("0");
}

void LockMeterTest::anIncompletePictureSaysSo()
{
    QFETCH(WatchStatus, status);
    QFETCH(QByteArray, complete);
    LockMeter meter(m_clock);
    LockDelta delta;
    delta.status = status;
    meter.take(delta);
    QVERIFY(textOf(meter).contains(QByteArray("\nlockscope_complete " + complete + '\n')));
}

void LockMeterTest::lossesStartAtZero()
{
    LockMeter meter(m_clock);
    const QByteArray before = textOf(meter);
    for (const QByteArray& family : FamilyRegistry::instance().names())
        QCOMPARE(before.count(QByteArray("\nlockscope_losses_total{family=\"" + family + "\"} 0\n")), 1);
    QVERIFY(before.contains("\nlockscope_lost_locks_total{cause=\"failover\"} 0\n"));
    LockEvent lost;
    lost.kind = LockEventKind::Forgotten;
    lost.loss = LossCause::Failover;
    lost.family = FamilyRegistry::instance().byName("plain");
    LockEvent ambiguous = lost;
    ambiguous.kind = LockEventKind::Released;
    LockDelta delta;
    delta.events = { lost, ambiguous };
    meter.take(delta);
    const QByteArray after = textOf(meter);
    QCOMPARE(after.count("lockscope_losses_total{family=\"plain\"}"), 1);
    QVERIFY(after.contains("\nlockscope_losses_total{family=\"plain\"} 1\n"));
    QVERIFY(after.contains("\nlockscope_lost_locks_total{cause=\"failover\"} 1\n"));
    QVERIFY(after.contains("\nlockscope_ambiguous_endings_total 1\n"));
}

void LockMeterTest::holdTimesAreAHistogram()
{
    LockMeter plain(m_clock);
    LockMeter labeled(m_clock);
    labeled.setLabeledGroups(1);
    const auto release = [&](const QByteArray& key, qint64 heldMs, size_t times, bool isStartKnown = true) {
        LockEvent event;
        event.kind = LockEventKind::Released;
        event.key = key;
        event.hold.heldMs = heldMs;
        event.hold.isStartKnown = isStartKnown;
        LockDelta delta;
        delta.events.assign(times, event);
        plain.take(delta);
        labeled.take(delta);
    };
    release("lock:leader", 7'200'000, 1);
    release("lock:orders:1", 50, 2);
    release("lock:orders:2", 1000, 1);
    release("lock:orders:3", 1000, 1, false);
    QVERIFY(textOf(labeled).contains("lockscope_hold_seconds_count{group=\"other\"} 1\n"));
    release("lock:leader", 1, 10); // busier, but the label is taken
    const QByteArray text = textOf(labeled);
    for (const char* line : { R"(_bucket{group="lock:orders:*",le="0.05"} 2)",
             R"(_bucket{group="lock:orders:*",le="1.0"} 3)", R"(_sum{group="lock:orders:*"} 1.1)",
             R"(_bucket{group="other",le="3600.0"} 10)", R"(_bucket{group="other",le="+Inf"} 11)" })
        QVERIFY2(text.contains(QByteArray("\nlockscope_hold_seconds" + QByteArray(line) + '\n')), line);
    QVERIFY(textOf(plain).contains("\nlockscope_hold_seconds_count 14\n") && !textOf(plain).contains("orders"));
}

void LockMeterTest::noKeyIsInIt()
{
    LockMeter meter(m_clock);
    LockDelta delta;
    delta.changed = { lock(4711, "plain") };
    LockEvent event;
    event.key = "lock:4711";
    event.token = "secret-token";
    delta.events = { event };
    meter.take(delta);
    const QByteArray text = textOf(meter);
    QVERIFY2(!text.contains("4711") && !text.contains("secret"), text.constData());
}

/// Every family that there can be, each with locks in every state.
void LockMeterTest::itStaysSmall()
{
    LockMeter meter(m_clock);
    LockDelta delta;
    for (const QByteArray& family : FamilyRegistry::instance().names()) {
        for (const LockState state : { LockState::Held, LockState::NoTtl, LockState::Due, LockState::Stale,
                 LockState::Quorum, LockState::Minority }) {
            LockRecord record = lock(quint32(delta.changed.size()), family, state);
            record.extras.set(&LockExtras::waiters, 1'000'000'000);
            delta.changed.emplace_back(record);
        }
    }
    QVERIFY(delta.changed.size() > LockMeter::mostFamilies * 6);
    meter.take(delta);
    const QByteArray text = textOf(meter);
    QVERIFY2(text.size() <= LockMeter::mostBytes, qPrintable(QString::number(text.size())));
    QVERIFY2(text.contains("{family=\"other\",state=\"held\"}"), text.constData());
}

void LockMeterTest::bothFormsHaveTheSameFigures()
{
    LockMeter meter(m_clock);
    LockDelta delta;
    delta.changed = { lock(1, "plain") };
    meter.take(delta);
    const auto figuresOf = [](const QByteArray& text) -> QByteArrayList {
        QByteArrayList lines = text.split('\n');
        lines.removeIf([](const QByteArray& line) { return line.startsWith('#'); });
        return lines;
    };
    const QByteArray prometheus = textOf(meter, MetricsForm::Prometheus);
    QCOMPARE(figuresOf(textOf(meter)), figuresOf(prometheus));
    QVERIFY(textOf(meter).endsWith("\n# EOF\n") && !prometheus.contains("# EOF"));
    QVERIFY(prometheus.contains("# TYPE lockscope_expiries_total counter\n"));
    QCOMPARE(metricsFormFor("application/openmetrics-text;version=1.0.0;q=0.8,text/plain"), MetricsForm::OpenMetrics);
    QCOMPARE(metricsFormFor("*/*"), MetricsForm::Prometheus);
}

void LockMeterTest::rulesThatFireAreCounted()
{
    AlertJudge judge;
    QList<AlertRule> rules(maximumAlertRules);
    for (qsizetype i = 0; i < rules.size(); ++i)
        rules[i].name = QStringLiteral("%1").arg(i, 40, 10, QLatin1Char('0')); // the longest there can be
    rules[0].name = QStringLiteral("payments");
    rules[0].severity = AlertSeverity::Critical;
    rules[1].isOn = false;
    LockDelta delta;
    delta.changed = { lock(1, "plain"), lock(2, "plain") };
    delta.status.link = LinkState::Ready;
    delta.status.completeness.complete = true;
    const AlertMoment moment { m_clock.now(), 1 };
    judge.setRules(rules, moment);
    (void)judge.take(delta, moment);
    LockMeter meter(m_clock);
    meter.take(delta);
    LockMeter::Beside beside;
    beside.alerts = &judge;
    const QByteArray text = meter.text(MetricsForm::OpenMetrics, beside);
    QVERIFY2(text.contains("\nlockscope_alert_locks{rule=\"payments\",severity=\"critical\"} 2\n"), text.constData());
    QCOMPARE(text.count("\nlockscope_alert_locks{"), maximumAlertRules - 1);
    constexpr qsizetype ofRules = 20'000; // with what the families take it stays below mostBytes
    QVERIFY2(text.size() < ofRules + textOf(meter).size(), qPrintable(QString::number(text.size())));
}

QTEST_GUILESS_MAIN(LockMeterTest)
#include "tst_lockmeter.moc"
