// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/holderroutine.h"
#include "lab/programs/programchecks.h"
#include "lab/programs/programevidence.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// When skipped time proves nothing about a program. tst_clistressprogram runs real programs.
class ProgramEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void timesAreFoundInValues();
    void aKeyOfThePastPeriodHasNoRival();
    void aTtlOfCenturiesHasNotExpired();
    void renewingAnotherLockIsNotWork();
    void aFixMentionsOnlyWhatApplies();
    void onlyTheJobsOwnQueueEndsAJob();
};

void ProgramEvidenceTest::timesAreFoundInValues()
{
    const auto holdsTime = [](const QByteArray& value) {
        SnapshotKey key;
        key.parts = { value };
        return mayHoldTime(key);
    };

    QVERIFY(holdsTime("web-1:" + QByteArray::number(QDateTime::currentMSecsSinceEpoch() + 300'000)));
    QVERIFY(holdsTime("since 14:05") && holdsTime("20310406"));
    QVERIFY(!holdsTime("worker-17") && !holdsTime("10.0.0.17:8080") && !holdsTime("1"));
}

void ProgramEvidenceTest::aKeyOfThePastPeriodHasNoRival()
{
    const QDateTime now = QDateTime::fromString(QStringLiteral("2031-04-06T14:05:00Z"), Qt::ISODate);
    QVERIFY(isNamedAfterPeriod("digest:2031-04-06", 24h, now));
    QVERIFY(isNamedAfterPeriod("digest:2031-04-06T14", 1h, now));
    QVERIFY(isNamedAfterPeriod("slot:" + QByteArray::number(now.toSecsSinceEpoch() / 300), 5min, now));

    QVERIFY(!isNamedAfterPeriod("digest:2031-04-06", 1h, now));
    QVERIFY(!isNamedAfterPeriod("order:42", 24h, now));
}

void ProgramEvidenceTest::aTtlOfCenturiesHasNotExpired()
{
    for (const int years : { 100, 300, 500, 1000, 5000 }) {
        SnapshotKey key;
        key.ttlMs = key.expiresAtMs = Milliseconds(std::chrono::years(years)).count();
        const KeySnapshot held { { key }, steadyNow(), steadyNow() };
        QVERIFY(held.harmIn({ {}, steadyNow(), steadyNow() }) == LockHarm::Deleted);
        QVERIFY(held.hasTtl(Milliseconds(key.ttlMs), held.requestedAt));
    }
}

void ProgramEvidenceTest::renewingAnotherLockIsNotWork()
{
    ProgramStepReader reader(QSet<QByteArray> { "SET" });
    qint64 expiry = 60'000;
    const auto stateOf = [&expiry](const QByteArray& name, const QByteArray& value) {
        KeySnapshot state { {}, steadyNow(), steadyNow() };
        if (!value.isEmpty())
            state.keys.append(SnapshotKey { 0, name, "string", 60'000, ++expiry, { value }, 0, value });
        return state;
    };
    const auto step = [&](const QByteArray& command, const QByteArray& before, const QByteArray& after) {
        const QByteArrayList words = command.split(' ');
        ProgramStep made = reader.read(0, words);
        made.commands.back()->reply = "+OK";
        made.before = stateOf(words[1], before);
        made.after = stateOf(words[1], after);
        return made;
    };
    const auto runOf = [&](const QByteArray& rival, const QByteArray& written) {
        ProgramTrace run;
        run.steps += step("SET leader me NX", {}, "me");
        run.steps += step("SET job me NX", rival, rival.isEmpty() ? QByteArray("me") : rival);
        if (!written.isEmpty())
            run.steps += step("SET leader value XX", "me", written);
        run.exitCode = 0;
        run.endedAt = steadyNow();
        return run;
    };
    const auto refusalOf = [&](const QByteArray& byHolder, const QByteArray& byRefused) {
        const ProgramHold hold = ProgramHold::of(runOf({}, byHolder), { 0, "job" });
        return ProgramRefusal::of(runOf("other", byRefused), hold, hold).value();
    };

    QVERIFY(!refusalOf("me", "me").repeatsWrites);
    QVERIFY(refusalOf("me", {}).work.isEmpty());
    QVERIFY(refusalOf("result", "result").repeatsWrites);
    QVERIFY(ProgramHold::of(runOf({}, "me"), { 0, "job" }).workWrites().isEmpty());
    QCOMPARE(ProgramHold::of(runOf({}, "result"), { 0, "job" }).workWrites().size(), 1);
}

void ProgramEvidenceTest::aFixMentionsOnlyWhatApplies()
{
    const auto fixFor = [](const QByteArray& key) {
        ProgramChecks checks(key, std::nullopt);
        checks.noteWait({});
        checks.convict(ProgramCheck::Exclusion, Mistake::IgnoresRefusal);
        return checks.results().constFirst().fix;
    };

    QVERIFY(fixFor("export").contains(u"not meant as a lock"));
    QVERIFY(!fixFor("lock:export").contains(u"not meant as a lock"));
    QVERIFY(!fixFor("export").contains(u"quorum"));
}

void ProgramEvidenceTest::onlyTheJobsOwnQueueEndsAJob()
{
    ProgramStepReader reader(QSet<QByteArray> { "SET", "DEL" });
    SteadyTime now = steadyNow();
    const auto step = [&](const QByteArray& command, const QByteArray& reply = {}) {
        ProgramStep made = reader.read(0, command.split(' '));
        now += 1ms;
        made.commands.back()->sentAt = now;
        made.commands.back()->reply = reply;
        made.before = made.after = KeySnapshot { {}, now, now };
        return made;
    };
    const auto idleShapesOf = [&](const QByteArray& fetch, const QByteArray& afterRelease) {
        const SnapshotKey held { 0, "job", "string", 60'000, 60'000, { "me" }, 0, "me" };
        ProgramTrace run;
        run.steps = { step("BRPOP control 1", "*-1"), step("LLEN jobs", ":1"), step("BRPOP low jobs 1", "*-1"),
            step(fetch, "*2") };
        run.steps += step("SET job me NX", "+OK");
        run.steps.last().after.keys.append(held);
        run.steps += step("DEL job", ":1");
        run.steps.last().before.keys.append(held);
        run.steps += step("BRPOP control 1");
        run.steps += step(afterRelease);
        const ProgramKey key { 0, "job" };
        return HolderRoutine::of(run, run, key, ProgramWork(run, run, key)).idleShapes;
    };

    for (const char* const fetch : { "BRPOP jobs 1", "RPOP jobs" })
        QCOMPARE(idleShapesOf(fetch, fetch), (QSet<QByteArray> { step(fetch).shape, step("BRPOP low jobs 1").shape }));

    // This worker waits by asking for the length of its queue.
    QVERIFY(idleShapesOf("RPOP jobs", "LLEN jobs").contains(step("LLEN jobs").shape));
}

QTEST_GUILESS_MAIN(ProgramEvidenceTest)
#include "tst_programevidence.moc"
