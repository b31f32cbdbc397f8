// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "locks/lockage.h"
#include "memory/presumedages.h"
#include "operations/release/releaseselection.h"
#include "reports/lockjson.h"
#include "reports/lockmeter.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "table/lockorder.h"
#include "watch/holds/earlierholds.h"

#include <QJsonObject>
#include <QTest>

#include <array>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr const char* agedKey = "lock:a";
/// In the order of TokenScope.
constexpr std::array tokenOfScope { "1", "worker-3:4242", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b",
    "6ba7b8109dad11f080b400c04fd430c8" };

enum class TtlUse : quint8 { None, Fixed, Renewed };
constexpr std::array ttlUseNames { "no-ttl", "fixed", "renewed" };

/// Two observations of one key with the same token. The first one has seen the hold for ten minutes.
struct TwoReads {
    TtlUse ttl = TtlUse::None;
    std::chrono::seconds gap { 0 };
    bool isContended = false; ///< waiters have reset the idle time
    QByteArray token {};

    [[nodiscard]] qint64 ttlMsAfter(Milliseconds time) const
    {
        return ttl == TtlUse::None ? -1 : Milliseconds(ttl == TtlUse::Fixed ? 24h - time : 30s).count();
    }
    LockRecord& putFirst(AssessedLocks& locks) const
    {
        LockRecord& lock = locks.put(agedKey, token, ttlMsAfter(0s));
        lock.renewals = ttl == TtlUse::Renewed ? 60 : 0;
        return lock;
    }
    LockRecord& putSecond(AssessedLocks& locks) const
    {
        LockRecord& lock = locks.put(agedKey, token, ttlMsAfter(gap));
        lock.setIdleSeconds(isContended || ttl == TtlUse::Renewed ? 0 : gap.count());
        return lock;
    }
};

/// The greatest whole number of seconds for which `held>=…` selects the lock for a release.
qint64 releasableSeconds(const LockRecord& lock, SteadyTime now, ListenMode mode)
{
    WatchStatus status;
    status.listening = mode;
    qint64 selected = 0;
    for (qint64 step = 1 << 15; step > 0; step /= 2) {
        const LockFilter filter = LockFilter::parse(u"held>=%1s"_s.arg(selected + step));
        if (ReleaseSelection::ofRows({ lock }, status, filter, now).count() > 0)
            selected += step;
    }
    return selected;
}

QString ageCell(const LockRecord& lock, SteadyTime now)
{
    static constexpr std::array signs { "=", ">", "<" }; // in the order of HeldBound
    const qint64 notified = releasableSeconds(lock, now, ListenMode::Notifications);
    const qint64 polled = releasableSeconds(lock, now, ListenMode::Polling);
    const HoldAge age = holdAgeOf(lock, now);
    const QString shown = QString::fromLatin1(signs[size_t(age.bound)]) + QString::number(age.length / 1s)
        + (age.isProven ? u"" : u"?");
    return u"%1/%2%3"_s.arg(shown, QString::number(notified), polled == notified ? QString() : u"/%1"_s.arg(polled));
}

QString tableRow(const QString& name, const std::function<QString(const QByteArray& token)>& cellOf)
{
    QString row = name.leftJustified(40);
    for (const char* token : tokenOfScope)
        row += cellOf(token).leftJustified(18);
    return row.trimmed();
}

/// `lock` has been watched for a minute.
QString cellOfOneRead(const TwoReads& reads, const AgeEvidence& evidence)
{
    AssessedLocks locks;
    LockRecord lock = reads.putFirst(locks);
    setAge(lock, evidence);
    locks.clock.advance(1min);
    lock.verifiedAt = locks.clock.now();
    return ageCell(lock, locks.clock.now());
}

QStringList rowsOfOneRead()
{
    const QList<std::pair<const char*, AgeEvidence>> sources { { "watch", {} }, { "idle-time", { .idleSeconds = 600 } },
        { "doubted-idle-time", { .idleSeconds = 600, .idleDoubt = AgeDoubt::Save } },
        { "stored-time", { .storedMs = 600'000 } }, { "token-time", { .tokenMs = 600'000, .idleSeconds = 100 } } };
    QStringList rows;
    for (const auto& source : sources) {
        for (const TtlUse ttl : { TtlUse::None, TtlUse::Fixed, TtlUse::Renewed }) {
            rows += tableRow(QString::asprintf("%s %s", source.first, ttlUseNames[size_t(ttl)]),
                [&](const QByteArray& token) { return cellOfOneRead({ .ttl = ttl, .token = token }, source.second); });
        }
    }
    return rows;
}

enum class Recaller : quint8 { Release, Watch, List, Diagnose, Trace, ShowAfterTrace };
constexpr std::array recallerNames { "release", "watch", "list", "diagnose", "trace", "show-after-trace" };

/// The first observation is in the file of ages.
QString cellOfStoredAge(const TwoReads& reads, Recaller recaller)
{
    AssessedLocks locks;
    LockRecord stored = reads.putFirst(locks);
    stored.firstSeen -= 10min;
    stored.token = '#' + tokenFingerprint(stored.token).toLatin1();
    EarlierHolds earlier;
    earlier.replace({ stored }, recaller == Recaller::Release);

    locks.clock.advance(reads.gap);
    const SteadyTime now = locks.clock.now();
    LockRecord lock = reads.putSecond(locks);
    std::ignore = earlier.restore(lock);
    LockRecord presumed = lock;
    std::ignore = earlier.recognize(presumed, true);

    if (recaller == Recaller::Diagnose)
        return ageCell(*withPresumedAge(lock, presumed.surelyHeldSince(), now), now);
    return ageCell(recaller == Recaller::List ? presumed : lock, now);
}

/// The first observation is a trace, whose evidence was stored.
QString cellOfTracedAge(const TwoReads& reads, Recaller recaller)
{
    AssessedLocks first;
    first.connectTo("server");
    reads.putFirst(first);
    first.publish();
    first.ledger.add(first.report({ first.traced(agedKey, 600'000, 1) }));
    first.publish();

    AssessedLocks second;
    second.connectTo("server");
    second.continueFrom(first, reads.gap);
    const LockRecord read = reads.putSecond(second);
    const LockRecord known = second.shown(agedKey);
    return ageCell(recaller == Recaller::Trace ? known : withTracedAge(read, evidenceIn(known)), second.clock.now());
}

QStringList rowsOfTwoReads(Recaller recaller, TtlUse ttl)
{
    QStringList rows;
    for (const std::chrono::seconds gap : { 2s, 60s, 18'000s }) {
        for (const bool isContended : { false, true }) {
            if (ttl == TtlUse::Renewed && isContended)
                continue; // each renewal resets the idle time too
            const QString name = QString::asprintf("%s %s %ds%s", recallerNames[size_t(recaller)],
                ttlUseNames[size_t(ttl)], int(gap.count()), isContended ? " waiters" : "");
            rows += tableRow(name, [&](const QByteArray& token) {
                const TwoReads reads { ttl, gap, isContended, token };
                return recaller >= Recaller::Trace ? cellOfTracedAge(reads, recaller)
                                                   : cellOfStoredAge(reads, recaller);
            });
        }
    }
    return rows;
}

} // namespace

/// The age of a hold, on a virtual clock.
class HoldAgeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void agesMatchTheTable();
    void everyViewHasTheAgeThatATraceProves();
    void evidenceRemovesNoDoubt();
    void onlyTheOptionAcceptsAnUnprovenAge();
    void eachCertaintyHasOneSign();
    void anIdleTimeIsAMinimumOrTheLastUse();
};

void HoldAgeTest::agesMatchTheTable()
{
    for (size_t scope = 0; scope < tokenOfScope.size(); ++scope)
        QCOMPARE(tokenScopeOf(tokenOfScope[scope]), TokenScope(scope));

    QStringList rows = rowsOfOneRead();
    for (size_t recaller = 0; recaller < recallerNames.size(); ++recaller) {
        for (const TtlUse ttl : { TtlUse::None, TtlUse::Fixed, TtlUse::Renewed })
            rows += rowsOfTwoReads(Recaller(recaller), ttl);
    }

    QStringList expected = QString::fromUtf8(fileContents(sourceDir("/tests/core/assessment/holdages.txt")))
                               .split(u'\n', Qt::SkipEmptyParts);
    expected.removeIf([](const QString& line) { return line.startsWith(u'#'); });
    QCOMPARE(rows, expected);
}

void HoldAgeTest::everyViewHasTheAgeThatATraceProves()
{
    AssessedLocks locks;
    locks.put("lock:watched", tokenOfScope[2], 3'600'000).firstSeen -= 5min;
    locks.put("lock:traced", tokenOfScope[2], 3'600'000);
    locks.publish();
    locks.ledger.add(locks.report({ locks.traced("lock:traced", 600'000, 1) }));
    const LockRecord watched = locks.shown("lock:watched");
    const LockRecord traced = locks.shown("lock:traced");
    const SteadyTime now = locks.clock.now();

    QCOMPARE(holdAgeOf(traced, now).source, AgeSource::Evidence);
    QCOMPARE(holdAgeText(holdAgeOf(traced, now)), u"≥ 10 m 00 s");
    QCOMPARE(holdStartOf(traced), now - 10min);
    QVERIFY(LockOrder({ LockColumn::Held }).less(watched, traced));
    QVERIFY(LockFilter::parse(u"held>9m"_s).accepts(traced, now));
    QCOMPARE(lockToJson(traced, locks.status, locks.clock)[u"held_ms"].toInteger(), 600'000);

    LockMeter meter(locks.clock);
    LockDelta delta;
    delta.changed = { watched, traced };
    meter.take(delta);
    QVERIFY(meter.text(MetricsForm::Prometheus, {}).contains("lockscope_oldest_hold_seconds{family=\"plain\"} 600"));

    // A release counts only what the watch has seen.
    QCOMPARE(releasableSeconds(traced, now, ListenMode::Notifications), 0);
}

void HoldAgeTest::evidenceRemovesNoDoubt()
{
    AssessedLocks locks;
    LockRecord lock = locks.put(agedKey, tokenOfScope[2], -1);
    lock.firstSeen -= 10min;
    const SteadyTime now = locks.clock.now();

    const HoldAge age = holdAgeOf(*withPresumedAge(lock, now - 1h, now), now);
    QCOMPARE(age.source, AgeSource::Evidence);
    QCOMPARE(holdAgeText(age), u"~ 1 h 00 m+");
}

void HoldAgeTest::onlyTheOptionAcceptsAnUnprovenAge()
{
    AssessedLocks locks;
    LockRecord lock = locks.put(agedKey, tokenOfScope[2], -1);
    setAge(lock, { .idleSeconds = 600, .idleDoubt = AgeDoubt::Save });

    ReleaseSelection::Rules rules { .filter = LockFilter::parse(u"held>5m"_s) };
    QCOMPARE(ReleaseSelection::ofListing({ lock }, locks.status, rules, locks.clock.now()).count(), 0);
    rules.acceptsUnprovenAges = true;
    QCOMPARE(ReleaseSelection::ofListing({ lock }, locks.status, rules, locks.clock.now()).count(), 1);
}

void HoldAgeTest::eachCertaintyHasOneSign()
{
    const auto texts = [](HeldBound bound, bool isProven) {
        const HoldAge age { .length = 34s, .bound = bound, .isProven = isProven };
        return QStringList { holdAgeText(age), holdAgeInWords(age, wholeSecondsText) }.join(u'|');
    };
    QCOMPARE(texts(HeldBound::Exact, true), u"34 s|34 s");
    QCOMPARE(texts(HeldBound::AtLeast, true), u"≥ 34 s|at least 34 s");
    QCOMPARE(texts(HeldBound::AtMost, true), u"≤ 34 s|at most 34 s");
    QCOMPARE(texts(HeldBound::AtLeast, false), u"~ 34 s+|probably at least 34 s");
    QCOMPARE(texts(HeldBound::Exact, false), u"~ 34 s|about 34 s");
}

void HoldAgeTest::anIdleTimeIsAMinimumOrTheLastUse()
{
    AssessedLocks locks;
    LockRecord lock = locks.put(agedKey, tokenOfScope[2], 60'000);
    const auto text = [&] { return holdAgeText(holdAgeOf(lock, locks.clock.now())); };
    setAge(lock, { .idleSeconds = 600 });
    QCOMPARE(text(), u"≥ 10 m 00 s");

    for (const AgeDoubt doubt : { AgeDoubt::Scripts, AgeDoubt::Save, AgeDoubt::FormerLfu, AgeDoubt::Unchecked }) {
        setAge(lock, { .idleSeconds = 600, .idleDoubt = doubt });
        QCOMPARE(text(), u"unknown (last used 10 m 00 s ago)");
    }

    // A renewal is a later use.
    lock.renewals = 1;
    QCOMPARE(text(), u"~ 10 m 00 s+");
}

QTEST_GUILESS_MAIN(HoldAgeTest)
#include "tst_holdage.moc"
