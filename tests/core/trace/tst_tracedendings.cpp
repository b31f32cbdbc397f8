// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/tracedcapture.h"

#include <QTest>

using namespace lockscope;

/// What each way of ending a hold adds to the time held and to the usual length.
class TracedEndingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyEndingCountsButOnlyAReleaseTeaches_data();
    void everyEndingCountsButOnlyAReleaseTeaches();
    void aDeadlineInTheTokenEndsAHoldWithoutTtl();
    void aHoldThatAWorkerWillReleaseIsNotSilent();
    void aRewrittenDeadlineEndsNoHold();
};

void TracedEndingsTest::everyEndingCountsButOnlyAReleaseTeaches_data()
{
    QTest::addColumn<bool>("teaches");
    for (const char* ending : { "script", "own DEL", "DEL of another host", "script with another token" })
        QTest::newRow(ending) << true;
    for (const char* ending : { "expiry", "flush", "overwrite", "force-release", "forced DEL", "reading" })
        QTest::newRow(ending) << false;
}

void TracedEndingsTest::everyEndingCountsButOnlyAReleaseTeaches()
{
    QFETCH(const bool, teaches);
    const QByteArray ending = QTest::currentDataTag();
    const QByteArray key = "lock:import";
    const QByteArray holder = TracedCapture::client(1);
    const QByteArray other = TracedCapture::client(2);
    TracedCapture capture(QStringLiteral("node"));
    if (ending.startsWith("force"))
        capture.command(other, { "CLIENT", "SETNAME", "lockscope-cli" });
    capture.acquire(holder, key, TracedCapture::token(1), ending == "expiry" ? 5000 : 60'000);
    capture.wait(5000);

    if (ending == "script" || ending == "force-release")
        capture.release(ending == "script" ? holder : other, key, TracedCapture::token(1));
    else if (ending == "script with another token")
        capture.release(other, key, TracedCapture::token(2));
    else if (ending.contains("DEL"))
        capture.command(ending == "own DEL" ? holder : other, { "DEL", key });
    else if (ending == "flush")
        capture.command(other, { "FLUSHDB" });
    else if (ending == "overwrite")
        capture.command(other, { "SET", key, TracedCapture::token(2), "PX", "1" });
    else if (ending == "reading")
        capture.read(key, {});
    capture.wait(1000);

    const TracedLock lock = capture.lock(key);
    QCOMPARE(qRound(double(lock.heldTotalMs) / 100), 50);
    QCOMPARE(qRound(double(lock.longestReleasedHoldMs) / 100), teaches ? 50 : 0);
    for (const auto& [id, traced] : capture.node().settledKeys())
        QCOMPARE(traced.trace.counts().openHolds, 0);
}

void TracedEndingsTest::aDeadlineInTheTokenEndsAHoldWithoutTtl()
{
    const auto severityOf = [](qint64 tokenSeconds, int ttlSeconds) {
        TracedCapture capture;
        const QByteArray key = "resque:lock:add:default:[1,2]";
        const QByteArray client = TracedCapture::client(1);
        capture.command(client, { "SETNX", key, QByteArray::number(capture.nowMs() / 1000 + tokenSeconds) });
        capture.command(client, { "EXPIRE", key, QByteArray::number(ttlSeconds) });
        const TraceFinding finding = capture.report().findings.value(0);
        return finding.kind == TraceFinding::Kind::NonAtomicAcquire ? std::optional(finding.severity) : std::nullopt;
    };

    // The QueueLock of node-resque adds one second.
    QCOMPARE(severityOf(3601, 3600), TraceSeverity::Info);
    QCOMPARE(severityOf(3, 2), TraceSeverity::Info);
    QCOMPARE(severityOf(0, 3600), TraceSeverity::Warning);
    QCOMPARE(severityOf(0, 2), TraceSeverity::Warning);
    QCOMPARE(severityOf(7200, 3600), TraceSeverity::Warning);
}

void TracedEndingsTest::aHoldThatAWorkerWillReleaseIsNotSilent()
{
    const QByteArray key = "lock:import";
    TracedCapture capture;
    capture.free(key);
    for (int hold = 0; hold < 5; ++hold) {
        capture.setNx(TracedCapture::client(hold), key, TracedCapture::token(hold), 600'000);
        for (int attempt = 0; attempt < (hold < 4 ? 200 : 190); ++attempt) {
            capture.wait(100);
            capture.setNx(TracedCapture::client(hold + 1), key, TracedCapture::token(hold + 1), 600'000);
        }
        if (hold < 4)
            capture.command(TracedCapture::client(99), { "DEL", key });
    }
    QVERIFY(!capture.report().hasWarnings());
}

void TracedEndingsTest::aRewrittenDeadlineEndsNoHold()
{
    const QByteArray key = "lock:deployment";
    const QByteArray holder = TracedCapture::client(1);
    TracedCapture capture;
    const auto value = [&capture] {
        return QByteArray(QByteArray::number(capture.nowMs() / 1000 + 11) + ".25:7b1f0c52-3e9a-4d68-a1c4-52e07d9b3f16");
    };
    capture.free(key);
    capture.command(holder, { "SETNX", key, value() });
    for (int i = 0; i < 5; ++i) {
        capture.wait(5000);
        capture.command(holder, { "GET", key });
        capture.command(holder, { "SET", key, value() });
    }

    const TracedLock lock = capture.lock(key);
    QCOMPARE(lock.acquisitions, 1);
    QCOMPARE(lock.renewals, 5);
    QCOMPARE(lock.tokenIds, QList { traceTokenId(value()) });
}

QTEST_GUILESS_MAIN(TracedEndingsTest)
#include "tst_tracedendings.moc"
