// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programadvice.h"
#include "lab/programs/programwork.h"
#include "lab/report/stresscommandline.h"
#include "lab/report/stressprogramtext.h"

#include <QTest>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = WorkSighting::Kind;

/// The verdicts, causes and advice that follow from recorded runs.
class ProgramWorkTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyTheHoldersWorkConvicts_data();
    void onlyTheHoldersWorkConvicts();
    void aLineBeforeTheLockIsNotWork();
    void aStartupLockDoesNotOwnARequest();
    void oneTokenMayBeOneHolder();
    void aReleaseByTokenProvesALock();
    void anotherLockIsNotRepeatedWork();
    void aFlagHasNoContent();
    void misleadingLinesAreNotOffered();
    void aShortenedTtlIsARelease();
    void aSetOfSeveralKeysMayAcquire();
    void aCutHoldNamesItsCause();
    void aPassSaysWhatItCovers();
    void theReportLeadsToTheNextRun();
    void aVainAttemptIsShownWithItsReply();
    void linesAreCleanedAndLimited();
    void theSecretsOfATriggerAreMasked();

private:
    static ProgramKey key() { return { 0, "k" }; }
    static ProgramStep stepOf(const QByteArray& event, const QByteArray& token, SteadyTime now);
    /// Events are separated by `|`. `+k` acquires k, `!k` is refused, `-k` releases, `<k` shortens the TTL, `?k` reads,
    /// and `@k` waits for a job. Any other event is a printed line.
    static ProgramTrace traceOf(const QByteArray& events, const QByteArray& token = "mine");
    static Kind verdictOf(const ProgramWork& work, const QByteArray& events)
    {
        const ProgramTrace trace = traceOf(events);
        const auto isAttempt = [](const ProgramStep& step) { return step.names(key()); };
        return work.afterRefusal(trace, *std::ranges::find_if(trace.steps, isAttempt)).kind;
    }
};

ProgramStep ProgramWorkTest::stepOf(const QByteArray& event, const QByteArray& token, SteadyTime now)
{
    const char kind = event.front();
    const QByteArray name = event.mid(1);
    const QHash<char, QByteArrayList> commands { { '+', { "SET", name, token, "NX" } },
        { '!', { "SET", name, token, "NX" } }, { '-', { "EVAL", "script", "1", name, token } },
        { '<', { "EXPIRE", name, "5" } }, { '?', { "GET", name } }, { '@', { "BRPOP", name, "0" } } };
    ProgramStep step = ProgramStepReader({ "SET", "EXPIRE" }).read(1, commands[kind]);
    step.commands.back()->sentAt = now;
    step.commands.back()->reply = kind == '!' || kind == '@' ? "$-1\r\n" : ":1\r\n";

    const QByteArray value = kind == '!' ? "theirs"_ba : token;
    const auto state = [&](qint64 ttlMs) {
        return SnapshotKey { 0, name, "string", ttlMs, ttlMs, { value }, 0, value };
    };
    if (kind != '+' && kind != '@')
        step.before.keys = { state(60'000) };
    if (kind != '-' && kind != '@')
        step.after.keys = { state(kind == '<' ? 5000 : 60'000) };
    return step;
}

ProgramTrace ProgramWorkTest::traceOf(const QByteArray& events, const QByteArray& token)
{
    ProgramTrace trace { .connectedAt = SteadyTime() };
    const QByteArrayList parts = events.split('|');
    for (const QByteArray& event : parts) {
        trace.endedAt += 1ms;
        if (QByteArrayView("+!-<?@").contains(event.front()))
            trace.steps.append(stepOf(event, token, trace.endedAt));
        else
            trace.lines.append(
                { QString::fromUtf8(event), trace.endedAt, event.contains("paid") || event.contains("扣款") });
    }
    return trace;
}

void ProgramWorkTest::onlyTheHoldersWorkConvicts_data()
{
    QTest::addColumn<QByteArrayList>("runs");
    QTest::addColumn<Kind>("verdict");
    const auto row
        = [](const char* name, Kind verdict, const QByteArrayList& runs) { QTest::newRow(name) << runs << verdict; };

    row("ignored", Kind::Done, { "+k|paid|-k", "!k|paid" });
    row("response", Kind::Done, { "+k|-k|paid", "!k|paid" });
    row("times", Kind::Done,
        { "+k|10:59:58 [exec-1] paid in 2ms|-k", "+k|10:59:59 [exec-1] paid in 2ms|-k",
            "!k|11:00:00 [exec-2] paid in 0.9µs" });
    row("IDs", Kind::Done,
        { "+k|paid 3f2a9c V1StGXR8_Z5jdHi6B-myT|-k", "+k|paid fedcba 4fQ0x-bN7uYe_Lk2pWzRa|-k",
            "!k|paid 77aa01 k9Jh2mQx7LpA3vBn5RtYw" });
    row("Chinese", Kind::Done, { "+k|扣款成功，剩余9件|-k", "+k|扣款成功，剩余8件|-k", "!k|扣款成功，剩余7件" });
    row("all held", Kind::Done, { "+m|-m|+k|paid|-k", "!m|!k|paid" });

    row("negation", Kind::Absent, { "+k|paid|-k", "!k|not paid" });
    row("Chinese negation", Kind::Absent, { "+k|订单7已扣款|-k", "!k|订单7未扣款" });
    row("summary", Kind::Absent, { "+k|paid|-k|paid job ends", "!k|paid job ends" });

    row("status code", Kind::Unclear, { "+k|-k|POST /paid 200", "!k|POST /paid 409" });
    row("flag", Kind::Unclear, { "+k|-k|{\"paid\":1}", "!k|{\"paid\":-1}" });
    row("zero", Kind::Unclear, { "+k|paid 12|-k", "+k|paid 9|-k", "!k|paid 0" });
    row("negative", Kind::Unclear, { "+k|paid id=12|-k", "+k|paid id=9|-k", "!k|paid id=-1" });
    row("cleanup", Kind::Unclear, { "+k|unlocking paid order|-k", "!k|unlocking paid order" });
    row("mere end", Kind::Unclear, { "+k|working|-k|paid", "!k|paid" });
    row("failed release", Kind::Unclear, { "+k|working|-k|paid", "!k|working|error" });
    row("loose pattern", Kind::Unclear, { "+k|to be paid|paid|-k", "!k|to be paid" });

    row("other slot", Kind::Excused, { "+k|paid|-k", "!k|+m|paid|-m" });
    row("outer lock", Kind::Excused, { "+m|+k|paid|-k|-m", "+m|!k|paid|-m" });
    row("takeover", Kind::Excused, { "+k|paid|-k", "!k|-k|+k|paid" });
    row("queue mutex", Kind::Excused, { "+k|-k|@jobs|paid", "!k|@jobs|paid" });
    row("later lock", Kind::Excused, { "+k|-k|+m|paid|-m", "!k|!m|paid" });
    row("inner mutex", Kind::Excused, { "+m|+k|-k|paid|-m", "!m|!k|paid" });
    row("earlier job", Kind::Excused, { "+m|paid|-m|+k|paid|-k", "+m|paid|-m|!k|paid" });

    row("ticker", Kind::Unexplained, { "paid|+k|paid|-k", "paid|!k|paid" });
    row("only the lock is omitted", Kind::Unexplained, { "+k|lock acquired|-k|paid", "!k|paid" });
}

void ProgramWorkTest::onlyTheHoldersWorkConvicts()
{
    QFETCH(const QByteArrayList, runs);
    QFETCH(const Kind, verdict);
    const ProgramWork work(traceOf(runs.first(), "a"), traceOf(runs[runs.size() - 2], "b"), key());
    QVERIFY(work.isKnown());
    QCOMPARE(int(verdictOf(work, runs.last())), int(verdict));
}

void ProgramWorkTest::aLineBeforeTheLockIsNotWork()
{
    for (const char* events : { "paid|+k|-k", "paid|+k|-k|paid|+k|-k" })
        QVERIFY(!ProgramWork(traceOf(events), traceOf(events), key()).isKnown());
    QVERIFY(!ProgramWork(traceOf("+k|paid|-k"), traceOf("+k|already paid|-k"), key()).isKnown());
}

void ProgramWorkTest::aStartupLockDoesNotOwnARequest()
{
    ProgramTrace holder = traceOf("+k|-k|listening|paid");
    holder.triggeredAt = holder.lines.first().at;
    QCOMPARE(verdictOf(ProgramWork(holder, holder, key()), "!k|listening|paid"), Kind::Excused);
}

void ProgramWorkTest::oneTokenMayBeOneHolder()
{
    const ProgramWork work(traceOf("+k|paid|-k"), traceOf("+k|paid|-k"), key());
    QCOMPARE(verdictOf(work, "!k|?k|paid"), Kind::Excused);
    QCOMPARE(verdictOf(work, "!k|paid|?k"), Kind::Done);
}

void ProgramWorkTest::aReleaseByTokenProvesALock()
{
    const auto hold = [](const char* token) { return ProgramHold::of(traceOf("+k|-k", token), key()); };
    QVERIFY(ProgramRefusal::of(traceOf("!k|-k"), hold("a"), hold("b"))->provesLock());
    QVERIFY(!ProgramRefusal::of(traceOf("!k|-k"), hold("a"), hold("a"))->provesLock());
}

void ProgramWorkTest::anotherLockIsNotRepeatedWork()
{
    const ProgramHold hold = ProgramHold::of(traceOf("+k|+m|-m|-k"), key());
    QVERIFY(!ProgramRefusal::of(traceOf("!k|+m|-m"), hold, hold)->repeatsWrites);
}

void ProgramWorkTest::misleadingLinesAreNotOffered()
{
    const ProgramTrace holder = traceOf("+k|释放锁|-k|receipt|done");
    QCOMPARE(holderLinesOf(holder, holder, key(), traceOf("!k|释放锁|done").lines), QStringList(u"receipt"_s));

    ProgramTrace service = traceOf("+k|job queued|mailed|-k");
    service.lines.first().isFromTrigger = true;
    QCOMPARE(holderLinesOf(service, service, key(), {}), QStringList(u"mailed"_s));

    const ProgramKey mutex { 0, "unacked_mutex" };
    const ProgramTrace worker = traceOf("+unacked_mutex|-unacked_mutex|paid");
    QVERIFY(holderLinesOf(worker, worker, mutex, {}).isEmpty() && !ProgramWork(worker, worker, mutex).isKnown());
}

void ProgramWorkTest::aFlagHasNoContent()
{
    const auto isMarker
        = [](const char* value) { return ProgramHold::of(traceOf("+k", value), key()).hasMarkerValue(); };
    QVERIFY(isMarker("1") && isMarker("LOCKED") && isMarker("k") && isMarker("1763841600123"));
    QVERIFY(!isMarker("12.50") && !isMarker("[]"));
    QVERIFY(hasLockName({ 0, "syncLock" }) && !hasLockName({ 0, "block:7" }));
}

void ProgramWorkTest::aShortenedTtlIsARelease()
{
    const ProgramHold shortened = ProgramHold::of(traceOf("+k|<k|?k"), key());
    QVERIFY(shortened.isRelease(0) && shortened.ttl() == 60s);
    QVERIFY(ProgramHold::of(traceOf("+k|<k|-k"), key()).isRelease(1));
}

void ProgramWorkTest::aSetOfSeveralKeysMayAcquire()
{
    const ProgramStep step = ProgramStepReader({ "MSETEX" }).read(1, "MSETEX 2 a NX b 1 NX EX 60"_ba.split(' '));
    QVERIFY(step.isConditional);
    QVERIFY(step.keys == ProgramKeys({ { 0, "a" }, { 0, "b" } }));
    QVERIFY(!ProgramStepReader({ "MSETEX" }).read(1, "MSETEX 1 a NX EX 60"_ba.split(' ')).isConditional);
}

void ProgramWorkTest::aCutHoldNamesItsCause()
{
    const auto causeOf = [](const char* events, std::optional<int> exitCode, const char* lastReply = ":1\r\n") {
        ProgramTrace trace = traceOf(events);
        trace.exitCode = exitCode;
        trace.steps.last().commands.back()->reply = lastReply;
        return shortenedHoldText(trace, key(), true, 256, ProgramSecrets(ProgramConfig()));
    };
    QVERIFY(causeOf("+k", 139).contains(u"crashed with exit code 139"));
    QVERIFY(causeOf("+k|?m", 1, "-ERR syntax error\r\n").contains(u"GET m → ERR syntax error"));
    QVERIFY(causeOf("+k|?m", 0, "-OOM command not allowed\r\n").contains(u"256 MiB"));

    QVERIFY(causeOf("+k", 0).isEmpty() && causeOf("+k", std::nullopt).isEmpty());
    QVERIFY(causeOf("+k|-k", 1).isEmpty() && causeOf("+m|+k|-m", 1).isEmpty());
}

void ProgramWorkTest::aPassSaysWhatItCovers()
{
    ProgramReport report { .locks = { { .key = "export" } } };
    const auto add = [&report](const char* lock, const char* name, CheckResult result) {
        report.checks.append({ name, {}, result, {}, {}, {}, false, 0, lock });
    };
    add("export", "ttl", CheckResult::Passed);
    add("cache", "exclusion", CheckResult::NotTested);
    QCOMPARE(programHeadline(report), u"The checks found no mistake in export.");

    add("export", "late_release", CheckResult::NotTested);
    report.untestedGroups = { "order:*" };
    QCOMPARE(programHeadline(report), u"No check failed for export. Not tested: late_release, order:*.");
    QCOMPARE(report.result(), CheckResult::Passed);

    report.locks.append({ .key = "import" });
    QVERIFY(programHeadline(report).contains(u"export, import. Not tested: late_release (export),"));

    add("import", "ttl", CheckResult::Remark);
    report.checks.last().finding = u"The lock has no TTL"_s;
    QVERIFY(programHeadline(report).contains(u"import. Remark on import: The lock has no TTL. Not tested:"));

    report.locks.first().waiterDuration = std::chrono::seconds(60);
    QVERIFY(!programHeadline(report).contains(u"still waiting"));
    QCOMPARE(programFactLines(report).filter(u"still waiting for export"_s).size(), 1);
}

void ProgramWorkTest::theReportLeadsToTheNextRun()
{
    const ProgramConfig config { .command = { u"./job"_s } };
    const ProgramTrace holder = traceOf("starting|+k|got the lock|[INFO/MainProcess] mailed 7|-k|done");
    ProgramReport report;
    addHolderLines(report, holderLinesOf(holder, holder, key(), {}), ProgramSecrets(config));
    adviseWork(report, config);
    const QString text = programDetailLines(report).join(u'\n');
    QVERIFY2(text.endsWith(u"stress --work mailed --program -- ./job"), qPrintable(text));
    QVERIFY(text.contains(u"] mailed 7") && report.holderLines.size() == 1);
    QCOMPARE(workPatternOf(u"2031/04/06 14:05:00 正在处理订单7"_s), u"正在处理订单");

    ProgramReport service;
    addHolderLines(service, { u"200 POST /bookings/7"_s, u"seat locked"_s }, ProgramSecrets(config));
    QCOMPARE(service.holderLines.value(0).text, u"seat locked");

    ProgramTrace worker = traceOf("+k|-k|@jobs");
    QVERIFY(isIdleWorker(worker));
    adviseTrigger(report, config, worker);
    QVERIFY(programDetailLines(report).constLast().contains(u"--trigger"));

    worker.exitCode = 0;
    report = {};
    adviseTrigger(report, config, worker);
    QCOMPARE(report.advice, ProgramAdvice::None);
}

void ProgramWorkTest::aVainAttemptIsShownWithItsReply()
{
    ProgramTrace trace = traceOf("-k|?a|?b|?c|?d|?e|?f");
    trace.steps.first().before = {};
    trace.steps.first().commands.back()->reply = ":0\r\n";
    QVERIFY(missingLockText(trace).contains(u"never acquires k") && !missingLockText(trace).contains(u"REDIS_URL"));
    QCOMPARE(lastCommandTexts(trace, ProgramSecrets(ProgramConfig())).constFirst(), u"EVAL \"script\" 1 k <value> → 0");
}

void ProgramWorkTest::linesAreCleanedAndLimited()
{
    ProgramLineReader reader;
    const QByteArray colored = "\033[1;32m已扣款\033[0m\r\nlast";
    QVERIFY(reader.read(colored.left(8), {}).isEmpty());
    QCOMPARE(reader.read(colored.mid(8), {}).constFirst().text, u"已扣款");
    QCOMPARE(reader.finish().constFirst().text, u"last");

    QVERIFY(reader.read(QByteArray(100'000, 'x'), {}).isEmpty());
    QCOMPARE(reader.finish().constFirst().text.size(), 32 * 1024);
}

void ProgramWorkTest::theSecretsOfATriggerAreMasked()
{
    for (const char* trigger : { "curl -H 'Authorization: Bearer hunter2'", "curl -H \"X-Api-Key: hunter2\"",
             "curl -su shop:hunter2", "curl 'localhost/?token=hunter2&a=1'", "curl -d '{\"password\":\"hunter2\"}'",
             "curl -b 'id=hunter2; a=b'", "curl http://shop:hunter2@localhost", "redis-cli -a hunter2",
             "DB_PASS=hunter2 ./send", "./send --secret 'hunter2'" }) {
        const ProgramConfig config { .trigger = QString::fromLatin1(trigger) + u" /orders"_s };
        const QString line = programCommandLine(config);
        QVERIFY2(!line.contains(u"hunter2") && line.contains(u"/orders"), qPrintable(line));
        QVERIFY2(ProgramSecrets(config).shown(u"bad login hunter2"_s) == u"bad login ***", trigger);
    }

    const ProgramConfig sequence { .trigger = u"TOKEN=hunter2; ./send"_s };
    QCOMPARE(ProgramSecrets(sequence).masked(sequence.trigger), u"TOKEN=***; ./send");

    const ProgramConfig plain { .trigger = u"redis-cli -u {url} GET a; curl -H \"Authorization: Bearer $JWT\""_s };
    QCOMPARE(ProgramSecrets(plain).masked(plain.trigger), plain.trigger);
}

QTEST_GUILESS_MAIN(ProgramWorkTest)
#include "tst_programwork.moc"
