// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "base/text/cellwidth.h"
#include "memory/recordingplace.h"
#include "redis/link/monitorstream.h"
#include "redis/serverprobe.h"
#include "support/buildpaths.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/tracefixture.h"
#include "support/writtenrecording.h"
#include "watch/holds/holdhistory.h"

#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* answeredToken = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";

CliResult answerOf(CliFixture& cli, const QString& line) { return cli.run(line.split(u' ')); }

/// Without a TTL.
void holdForTwoHours(CliFixture& cli, const QByteArray& key)
{
    cli.ask({ "SET", key, answeredToken });
    cli.ask({ "RESTORE", key, "0", cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "7230" });
}

/// Both streams of the command; empty if it did not end.
QString answerOnTerminal(CliFixture& cli, const QString& line, int columns = 80)
{
    cli.setEnvironment(u"TERM"_s, u"dumb"_s);
    PseudoTerminal terminal(columns, 50);
    const auto process = terminal.start(cliPath(), line.split(u' '), cli.environment());
    const auto hasEnded = [&] { return terminal.waitFor("") && process->state() == QProcess::NotRunning; };
    return QTest::qWaitFor(hasEnded, 60'000) && terminal.waitFor("\n")
        ? QString::fromUtf8(terminal.output()).remove(u'\r')
        : QString();
}

/// Six-digit codes under ten names that also have a word for a lock, and one ordinary lock.
QByteArrayList plantSecrets(CliFixture& cli)
{
    QByteArrayList codes;
    for (const char* key : { "lock:otp:bob", "sms:lock:15550100", "lock:password:2", "lock:pin:7", "mutex:totp:ann",
             "lock:verify:code:9", "login:code:lock:3", "lock:2fa:eve", "captcha:lock:5", "lock:passcode:4" }) {
        codes += QByteArray::number(593'017 + 7919 * codes.size());
        cli.ask({ "SET", key, codes.last(), "EX", "600" });
        cli.ask({ "RESTORE", key, "600000", cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "900" });
    }
    holdForTwoHours(cli, "lock:otp:sender");
    return codes;
}

/// The names of the files in the fixture's folder that have the value's fingerprint, as text or as bytes.
QStringList filesWithFingerprint(const CliFixture& cli, const QByteArray& value)
{
    const QByteArray digits = tokenFingerprint(value).toLatin1();
    const QByteArray bytes = QByteArray::fromHex(digits);
    const QByteArray reversed(std::string(bytes.rbegin(), bytes.rend()).data(), bytes.size());

    QStringList names;
    for (QDirIterator files(cli.path({}), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QByteArray contents = fileContents(files.next());
        if (contents.contains(digits) || contents.contains(bytes) || contents.contains(reversed))
            names += files.fileName();
    }
    return names;
}

} // namespace

/// The answers of different commands agree, keep their doubts, and fit the terminal.
class CliAnswersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyTheErrorsOfOtherClientsAreCounted();
    void noViewErasesAVerdict();
    void aLongLeaseIsSuspectedInEveryView();
    void earlierEvidenceLetsNoFilterRelease();
    void aBlockingKeyIsALockInEveryView();
    void showAndListGiveOneKindOfAge();
    void anotherDiagnosisProvesNoAge();
    void theLongestHoldOfAGroupKeepsItsDoubt();
    void aWatchProvesNoEarlierAge();
    void jsonAndTextProveTheSameAges();
    void historyPrintsBriefHoldsInMilliseconds();
    void historyCountsTheFirstPermitsAsAcquired();
    void aScanKeepsTheAgeOfAPossibleLock();
    void aScanStoresNothingAboutAPin();
    void aLeadKeepsTheDoubtOfItsAge();
    void aStoredDeadlineIsATime();
    void historyAdmitsAnUnreadableAuditLog();
    void everyReportFitsTheTerminal();
    void thePreviewOfSeveralLocksIsATable();
    void thePreviewTableKeepsAnEarlierAge();
    void thePreviewTableMarksEarlierEvidence();
    void furtherStepsComeWithoutTheLog();
    void oneHoldHasOneAge();
    void aMinimumBelowOneSecondIsNoAge();
    void theStepNamesEveryWaiterOfADeadProcess();
    void aNewTtlIsNoRelease();
    void aUsageErrorBreaksNoWord();
    void noExportHasTheFingerprintOfASecret();
    void aHoldersNameKeepsItsFingerprintInTheAuditLog();
};

void CliAnswersTest::onlyTheErrorsOfOtherClientsAreCounted()
{
    CliFixture cli(cliPath());
    cli.ask({ "ACL", "SETUSER", "default", "-get", "-monitor" });
    Connection connection(cli.server().spec(), std::make_shared<CommandGate>());
    connection.open();
    QTRY_VERIFY_WITH_TIMEOUT(connection.isReady(), 30'000);

    for (qint64 round = 1; round <= 3; ++round) {
        for (const QByteArrayList& failing : { QByteArrayList { "GET", "k" }, QByteArrayList { "SCAN", "x" } }) {
            cli.ask(failing);
            connection.send(Command(failing), [](const Result<ReplyView>&) {});
        }

        MonitorStream monitor(cli.server().spec(), Milliseconds(30'000), [](QByteArrayView) {});
        QSignalSpy refusal(&monitor, &MonitorStream::refused);
        monitor.open();
        QVERIFY(refusal.wait(30'000));

        const auto counts = std::make_shared<QMap<QByteArray, qint64>>();
        probeServer(connection,
            [counts](const Result<ServerFacts>& facts) { *counts = facts.value_or(ServerFacts()).errorReplies; });
        QTRY_VERIFY_WITH_TIMEOUT(!counts->isEmpty(), 30'000);
        QCOMPARE(counts->value("NOPERM"), round);
        QCOMPARE(counts->value("ERR"), round);
    }
}

void CliAnswersTest::noViewErasesAVerdict()
{
    const QStringList views { u"show lock:a"_s, u"force-release lock:a --any-token --dry-run"_s, u"list --stuck"_s,
        u"diagnose --no-trace --duration 1s"_s };

    // Each view comes first once, and directly follows each other view.
    for (const QByteArrayView order : { "01320", "12031", "23102", "30213" }) {
        CliFixture cli(cliPath());
        holdForTwoHours(cli, "lock:a");
        for (const char view : order) {
            const QByteArray text = answerOf(cli, views.at(view - '0')).out;
            QVERIFY2(text.toLower().contains("abandoned") && text.contains("2 h"),
                QByteArray(order.toByteArray() + '\n' + text).constData());
        }

        cli.ask({ "SET", "lock:a", "0f4b2d1e9a7b4c38b1d6e4f2a9c07799" });
        QVERIFY(answerOf(cli, u"show lock:a --json"_s).json().value(u"problem").isNull());
    }
}

void CliAnswersTest::aLongLeaseIsSuspectedInEveryView()
{
    for (const bool isUsual : { false, true }) {
        CliFixture cli(cliPath());
        cli.ask({ "SET", "lock:job:1", answeredToken });
        cli.ask(
            { "RESTORE", "lock:job:1", "3600000", cli.ask({ "DUMP", "lock:job:1" }), "REPLACE", "IDLETIME", "7230" });
        if (isUsual) {
            const QString file = QFileInfo(holdsFileOf({ cli.server().spec() })).fileName();
            const QString folder = cli.path(u"data/lockscope/recordings/"_s);
            HoldHistory history;
            for (int i = 0; i < 30; ++i)
                history.note("lock:job:2", std::chrono::hours(3));
            QVERIFY(QDir().mkpath(folder) && writeFile(folder + file, history.toJson()));
        }

        for (const QString& line : { u"show lock:job:1"_s, u"force-release lock:job:1 --any-token --dry-run"_s }) {
            const QByteArray text = answerOf(cli, line).out;
            QVERIFY2(text.contains("lock:job:1") && text.contains("Possibly stuck") != isUsual, text.constData());
        }
        QCOMPARE(answerOf(cli, u"list --stuck"_s).out.contains("lock:job:1"), !isUsual);
    }
}

void CliAnswersTest::earlierEvidenceLetsNoFilterRelease()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    QVERIFY(answerOf(cli, u"show lock:a"_s).out.contains("Abandoned"));

    // Nothing tells this new hold from the old one.
    cli.ask({ "DEL", "lock:a" });
    cli.ask({ "SET", "lock:a", answeredToken });
    const QByteArray text = answerOf(cli, u"show lock:a"_s).out;
    QVERIFY2(text.contains("Abandoned") && text.contains("by earlier evidence"), text.constData());
    QVERIFY2(!text.contains("lockscope-cli force-release"), text.constData());

    for (const QString& filter : { u"held>1h"_s, u"!held<1h"_s }) {
        const CliResult result = answerOf(cli, u"force-release --yes --reason old --filter "_s + filter);
        QVERIFY2(result.status <= 1, result.err.constData());
        QCOMPARE(cli.ask({ "EXISTS", "lock:a" }), "1");
    }
}

void CliAnswersTest::aBlockingKeyIsALockInEveryView()
{
    TraceFixture fixture(cliPath());
    CliFixture& cli = fixture.cli;
    fixture.client.run({ "MSET", "app:lock:worker", "i:0;", "app:lock:other", "i:0;" });
    TracedApplication first(fixture.server->port());
    TracedApplication second(fixture.server->port());
    const auto diagnosis = cli.start(u"diagnose app:lock:worker --yes --force --duration 50s"_s.split(u' '));
    const CliResult report = finishWhile(*diagnosis, [&] {
        first.run({ "GET", "app:lock:worker" });
        second.run({ "GET", "app:lock:worker" });
    });
    QVERIFY2(report.out.contains("force-release app:lock:worker"), report.out.constData());

    for (const QString& line : { u"list --stuck"_s, u"show app:lock:worker"_s }) {
        const QByteArray text = answerOf(cli, line).out.toLower();
        QVERIFY2(
            text.contains("blocking") && !text.contains("not held") && !text.contains("lock:other"), text.constData());
    }
    QVERIFY(answerOf(cli, u"force-release app:lock:worker --any-token --dry-run"_s).out.contains("Blocking"));

    for (const QString& selection : { u"--filter stuck:"_s, u"--match app:*"_s }) {
        QVERIFY(answerOf(cli, u"force-release --yes --reason old "_s + selection).status <= 1);
        QCOMPARE(fixture.client.run({ "EXISTS", "app:lock:worker" }).number, 1);
    }
    fixture.client.run({ "SET", "app:lock:worker", "b:0;" });
    QVERIFY(!answerOf(cli, u"list"_s).out.contains("app:lock:worker"));
}

void CliAnswersTest::showAndListGiveOneKindOfAge()
{
    for (const bool isProven : { true, false }) {
        for (const QString& line : { u"show lock:a"_s, u"list"_s }) {
            CliFixture cli(cliPath());
            cli.ask({ "SET", "lock:a", answeredToken });
            cli.ask({ "RESTORE", "lock:a", "600000", cli.ask({ "DUMP", "lock:a" }), "REPLACE", "IDLETIME", "20" });
            if (!isProven)
                cli.ask({ "ACL", "SETUSER", "default", "-info" });

            const QByteArray text = answerOf(cli, line).out;
            QVERIFY2(text.contains(isProven ? "≥ " : line == u"list" ? "idle " : "last used "), text.constData());
            QVERIFY2(!text.contains("~ "), text.constData());
        }
    }
}

void CliAnswersTest::anotherDiagnosisProvesNoAge()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    cli.ask({ "SCRIPT", "LOAD", "return 1" });

    // Whether a script puts the idle time in doubt depends on the server's version.
    const QString line = u"diagnose --no-trace --duration 1s"_s;
    const bool isProven = answerOf(cli, line).out.contains("Held for  ≥");
    for (int run = 0; run < 2; ++run) {
        const QByteArray text = answerOf(cli, line).out;
        QVERIFY2(text.contains("Abandoned") && text.contains("2 h"), text.constData());
        QVERIFY2(isProven || !text.contains("Held for  ≥"), text.constData());
    }
}

void CliAnswersTest::theLongestHoldOfAGroupKeepsItsDoubt()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    cli.ask({ "ACL", "SETUSER", "default", "-info" });

    for (int run = 0; run < 2; ++run) {
        const QByteArray text = answerOf(cli, u"diagnose --no-trace --duration 1s"_s).out;
        const QByteArray table = text.mid(text.indexOf("LONGEST"));
        QVERIFY2(table.startsWith("LONGEST") && table.contains("2 h") && !table.contains("≥"), text.constData());
    }
}

void CliAnswersTest::aWatchProvesNoEarlierAge()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    cli.ask({ "ACL", "SETUSER", "default", "-info" });
    QVERIFY(answerOf(cli, u"diagnose --no-trace --duration 1s"_s).out.contains("Abandoned"));

    const QString file = cli.path(u"locks.json"_s);
    QCOMPARE(answerOf(cli, u"watch --duration 2s --snapshot-at-end "_s + file).status, 0);
    const QJsonValue lock = QJsonDocument::fromJson(fileContents(file))[u"locks"][0];
    QCOMPARE(lock[u"key"].toString(), u"lock:a");
    const bool hasEarlierAge = lock[u"held_ms"].toInteger() > 7'200'000;
    QVERIFY2(!hasEarlierAge || !lock[u"held_proven"].toBool(true), fileContents(file).constData());
}

void CliAnswersTest::jsonAndTextProveTheSameAges()
{
    // Without INFO, Lockscope cannot check whether the server overstates idle times.
    for (const bool isProven : { true, false }) {
        const auto firstAnswerOf = [isProven](const QString& line) {
            CliFixture cli(cliPath());
            holdForTwoHours(cli, "lock:a");
            cli.ask({ "ACL", "SETUSER", "default", isProven ? "+info" : "-info" });
            return answerOf(cli, line);
        };

        QCOMPARE(firstAnswerOf(u"show lock:a"_s).out.contains("≥ 2 h"), isProven);
        QCOMPARE(firstAnswerOf(u"list --json"_s).json().value(u"locks")[0][u"held_proven"], QJsonValue(isProven));
        QCOMPARE(firstAnswerOf(u"show lock:a --json"_s).json().value(u"held_proven"), QJsonValue(isProven));
    }

    // After another client's read, only memory has the age, and the same token may have been written again.
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    answerOf(cli, u"show lock:a"_s);
    cli.ask({ "GET", "lock:a" });

    const QJsonObject remembered = answerOf(cli, u"show lock:a --json"_s).json();
    QVERIFY(remembered[u"held_ms"].toInteger() > 7'200'000);
    QCOMPARE(remembered[u"held_proven"], QJsonValue(false));
}

void CliAnswersTest::historyPrintsBriefHoldsInMilliseconds()
{
    CliFixture cli(cliPath());
    const QStringList history { u"history"_s, u"--in"_s,
        sourceDir("/tests/core/recording/samples/release-0.8.0/server.lockrec") };

    const QByteArray holds = cli.run(history).out;
    QVERIFY2(holds.contains(" 5 ms ") && holds.contains(" 21 ms ") && holds.contains(" 2.6 s "), holds.constData());

    const QByteArray totals = cli.run(history + QStringList { u"--stats"_s }).out;
    QVERIFY2(totals.contains(" 347 ms ") && totals.contains(" 321 ms "), totals.constData());

    // This hold began before the recording.
    const QString later = sourceDir("/tests/core/recording/samples/release-0.9.0/server.lockrec");
    const QByteArray found = cli.run({ u"history"_s, u"--in"_s, later }).out;
    QVERIFY2(found.contains("≥ 106 ms "), found.constData());
}

void CliAnswersTest::historyCountsTheFirstPermitsAsAcquired()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.lockrec"_s);
    {
        WrittenRecording recording(file, QDateTime::currentMSecsSinceEpoch() - 60'000);
        recording.holdPermits("semaphore:export", 3, 200);
        recording.hold("lock:a", 200);
    }
    CliFixture cli(cliPath());
    const QStringList stats { u"history"_s, u"--stats"_s, u"--in"_s, file };

    const CliResult permits = cli.run(stats + QStringList { u"semaphore:export"_s });
    QVERIFY2(permits.out.simplified().contains("semaphore:export 3 600 ms 200 ms"), permits.out.constData());
    QVERIFY2(permits.err.contains("minimums"), permits.err.constData());
    QVERIFY(!cli.run(stats + QStringList { u"lock:a"_s }).err.contains("minimums"));
}

void CliAnswersTest::aScanKeepsTheAgeOfAPossibleLock()
{
    // The last read of this diagnosis comes seconds after its scan.
    const QString diagnosis = u"diagnose --no-trace --duration 4s"_s;
    for (const QString& scan : { u"list"_s, diagnosis }) {
        CliFixture cli(cliPath());
        cli.ask({ "SET", "lock:flag", "true" });
        cli.ask({ "RESTORE", "lock:flag", "0", cli.ask({ "DUMP", "lock:flag" }), "REPLACE", "IDLETIME", "7230" });
        answerOf(cli, scan);

        for (const QString& line : { diagnosis, u"show lock:flag"_s }) {
            const QByteArray text = answerOf(cli, line).out;
            QVERIFY2(text.contains("lock:flag") && text.contains("2 h"), text.constData());
        }
        cli.ask({ "SET", "lock:flag", "yes" });
        QVERIFY(!answerOf(cli, u"show lock:flag"_s).out.contains("2 h"));
    }
}

void CliAnswersTest::aScanStoresNothingAboutAPin()
{
    CliFixture cli(cliPath());
    cli.ask({ "MSET", "lock:flag", "true", "door:lock:code", "482913", "screenlock:password:bob", "hunter3X" });
    for (const char* key : { "lock:flag", "door:lock:code", "screenlock:password:bob" })
        cli.ask({ "RESTORE", key, "0", cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "7230" });
    answerOf(cli, u"list"_s);

    const QDir folder(cli.path(u"data/lockscope/recordings"_s), u"*.ages.json"_s);
    const QByteArray ages = fileContents(folder.filePath(folder.entryList().value(0)));
    QVERIFY2(ages.contains("lock:flag") && !ages.contains("door:") && !ages.contains("password"), ages.constData());
}

void CliAnswersTest::aLeadKeepsTheDoubtOfItsAge()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", answeredToken });
    cli.ask({ "RESTORE", "lock:a", "86400000", cli.ask({ "DUMP", "lock:a" }), "REPLACE", "IDLETIME", "7230" });
    cli.ask({ "ACL", "SETUSER", "default", "-info" });

    const QByteArray text = answerOf(cli, u"diagnose --no-trace --duration 1s"_s).out;
    QVERIFY2(text.contains("Unverified") && text.contains("The hold may be younger"), text.constData());
}

void CliAnswersTest::aStoredDeadlineIsATime()
{
    CliFixture cli(cliPath());
    const QDateTime deadline = QDateTime::currentDateTime().addSecs(2450);
    cli.ask({ "SET", "lock:cron", QByteArray::number(deadline.toSecsSinceEpoch()) });

    const QString time = deadline.toString(u"yyyy-MM-dd HH:mm:ss") + u", stored in the value";
    QVERIFY(answerOf(cli, u"show lock:cron"_s).out.contains(time.toUtf8()));
    QCOMPARE(answerOnTerminal(cli, u"show lock:cron"_s).count(time), 1);
}

void CliAnswersTest::historyAdmitsAnUnreadableAuditLog()
{
    CliFixture cli(cliPath());
    const QStringList history { u"history"_s, u"--incidents"_s, u"--in"_s,
        sourceDir("/tests/core/recording/samples/release-0.7.0/server.lockrec") };
    QVERIFY(!cli.run(history).err.contains("audit log"));
    QVERIFY(writeFile(cli.auditFile(), QByteArray(4096, 'x')));
    QVERIFY(cli.run(history).err.contains("the audit log cannot be read"));
}

void CliAnswersTest::everyReportFitsTheTerminal()
{
    CliFixture cli(cliPath());
    for (const char* key : { "lock:orders:1", "lock:orders:2", "lock:orders:3" })
        holdForTwoHours(cli, key);
    QCOMPARE(answerOf(cli, u"force-release lock:orders:3 --any-token --yes --reason practice"_s).status, 0);
    QVERIFY(
        QFile::copy(sourceDir("/tests/core/recording/samples/release-0.7.0/server.lockrec"), cli.path(u"a.lockrec"_s)));
    const QString history = u"history --since 2026-01-01T00:00:00Z --in "_s + cli.path(u"a.lockrec"_s);

    for (const QString& command : { u"audit"_s, history, u"help"_s, u"help stress"_s, u"families"_s, u"doctor"_s,
             u"list --stuck"_s, u"show lock:orders:1"_s, u"diagnose --no-trace --duration 1s"_s,
             u"force-release --match lock:* --dry-run"_s }) {
        const QString text = answerOnTerminal(cli, command, 72);
        QVERIFY2(text.count(u'\n') > 2, qPrintable(command + text));
        for (const QStringList lines = text.split(u'\n'); const QString& line : lines) {
            const bool isCopiedWhole = line.contains(u"lockscope-cli ") || !line.trimmed().contains(u' ');
            QVERIFY2(cellWidth(line) <= 72 || isCopiedWhole, qPrintable(line));
        }
    }
    QVERIFY(answerOnTerminal(cli, u"audit --verbose"_s).contains(u"REASON practice"));
    QVERIFY(answerOnTerminal(cli, u"audit"_s).contains(QRegularExpression(u"lock:orders:3 +released +practice\n"_s)));
    QVERIFY(answerOnTerminal(cli, history).contains(QRegularExpression(u"FROM +HELD FOR +KEY +HOLDER +ENDED\n"_s)));
    QVERIFY(answerOf(cli, history).out.contains("RENEWALS"));
    QCOMPARE(answerOf(cli, u"audit"_s).out.count('\n'), 2);
}

void CliAnswersTest::thePreviewOfSeveralLocksIsATable()
{
    CliFixture cli(cliPath());
    for (int i = 0; i < 10; ++i)
        cli.ask({ "SET", "lock:orders:" + QByteArray::number(i),
            i == 3 ? QByteArray("1") : QByteArray(answeredToken + QByteArray::number(i)), "EX", "600" });

    const QString preview = u"force-release --match lock:* --dry-run"_s;
    const QString text = answerOnTerminal(cli, preview);
    QVERIFY2(text.count(u'\n') <= 30 && text.count(u"lock:orders:") >= 10, qPrintable(text));
    QCOMPARE(text.count(u"Recommendation"), 1);
    QCOMPARE(text.count(u"Afterwards"), 1);
    QVERIFY2(text.contains(u"[4] "), qPrintable(text)); // the warning about its constant token
    QCOMPARE(answerOf(cli, preview).out.count("Afterwards"), 1);
}

void CliAnswersTest::thePreviewTableKeepsAnEarlierAge()
{
    CliFixture cli(cliPath());
    for (const char* key : { "lock:a", "lock:b" })
        holdForTwoHours(cli, key);
    QCOMPARE(answerOf(cli, u"list"_s).status, 0);
    cli.ask({ "TOUCH", "lock:a", "lock:b" });

    const QString text = answerOnTerminal(cli, u"force-release --match lock:* --dry-run"_s, 120);
    QVERIFY2(text.count(u"Abandoned") == 2 && text.count(u"~ 2 h") == 2, qPrintable(text));
}

void CliAnswersTest::thePreviewTableMarksEarlierEvidence()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    QCOMPARE(answerOf(cli, u"show lock:a"_s).status, 0);
    cli.ask({ "SET", "lock:a", answeredToken });
    holdForTwoHours(cli, "lock:b");

    const QString text = answerOnTerminal(cli, u"force-release --match lock:* --dry-run"_s, 120);
    QVERIFY2(text.count(u"] by earlier evidence") == 1, qPrintable(text));
}

void CliAnswersTest::furtherStepsComeWithoutTheLog()
{
    for (const QString& line : { u"diagnose --no-trace --duration 1s --verbose"_s, u"show lock:a --verbose"_s }) {
        CliFixture cli(cliPath());
        holdForTwoHours(cli, "lock:a");
        const QString text = answerOnTerminal(cli, line);
        QVERIFY2(text.contains(u"Next") && text.contains(u"[group") && !text.contains(u"State::"), qPrintable(text));
        QVERIFY(answerOf(cli, line).err.contains("State::"));
    }
}

void CliAnswersTest::oneHoldHasOneAge()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", "worker-7:4242" });
    cli.ask({ "RESTORE", "lock:a", "0", cli.ask({ "DUMP", "lock:a" }), "REPLACE", "IDLETIME", "7230" });

    // Before Redis 7.2, each command resets the idle time for the next one.
    for (const char* line :
        { "list", "force-release --match lock:* --dry-run", "force-release lock:a --any-token --dry-run", "show lock:a",
            "force-release --filter lock:a --dry-run", "list" }) {
        const QString text = answerOnTerminal(cli, QString::fromLatin1(line), 120);
        QVERIFY2(text.contains(u"2 h 00 m"), qPrintable(text));
    }

    // This lock is too young for a verdict, so only its age is remembered.
    cli.ask({ "RESTORE", "lock:b", "0", cli.ask({ "DUMP", "lock:a" }), "IDLETIME", "40" });
    QCOMPARE(answerOf(cli, u"list"_s).status, 0);

    cli.setEnvironment(u"TERM"_s, u"xterm"_s);
    PseudoTerminal terminal(80, 24);
    const auto board = terminal.start(cliPath(), { u"watch"_s }, cli.environment());
    static const QRegularExpression remembered(uR"((\b[45]\d| m \d\d) s\+?  lock:b)"_s);
    const auto hasBothAges
        = [&] { return terminal.waitForScreen(u"2 h 00 m"_s) && terminal.picture().text().contains(remembered); };
    QVERIFY2(QTest::qWaitFor(hasBothAges, leastPatienceMs), qPrintable(terminal.picture().text()));
}

void CliAnswersTest::aMinimumBelowOneSecondIsNoAge()
{
    for (const char* line :
        { "list", "show lock:a", "show lock:a --note", "force-release lock:a --any-token --dry-run" }) {
        // An LFU policy has no idle times, so a first read knows nothing about the age.
        CliFixture cli(cliPath());
        cli.ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-lfu" });
        cli.ask({ "SET", "lock:a", answeredToken, "EX", "600" });
        const QByteArray text = answerOf(cli, QString::fromLatin1(line)).out;
        QVERIFY2(text.contains("lock:a") && !text.contains("≥ 0."), text.constData());
    }
}

void CliAnswersTest::theStepNamesEveryWaiterOfADeadProcess()
{
    CliFixture cli(cliPath());
    const QByteArray queue = "redisson_lock_queue:{pay}";
    const QByteArray dead = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:";
    const QDateTime deadline = QDateTime::currentDateTime().addSecs(280);
    for (const QByteArray& waiter :
        QByteArrayList { dead + "71", dead + "72", "9a1c7a52-91be-4d06-8a47-c25e60b1d9f3:5" }) {
        cli.ask({ "RPUSH", queue, waiter });
        cli.ask({ "ZADD", "redisson_lock_timeout:{pay}", QByteArray::number(deadline.toMSecsSinceEpoch()), waiter });
    }
    cli.ask({ "RESTORE", queue, "0", cli.ask({ "DUMP", queue }), "REPLACE", "IDLETIME", "120" });

    const QString named
        = u"thread 71 (until %1), thread 72 (until %1)."_s.arg(deadline.toString(u"yyyy-MM-dd HH:mm:ss"));
    for (const QString& line : { u"diagnose --no-trace --duration 1s --verbose"_s, u"show pay --verbose"_s }) {
        const QString text = answerOnTerminal(cli, line).simplified();
        QVERIFY2(text.contains(named) && text.contains(u"force-release"), qPrintable(text));
    }
}

void CliAnswersTest::aNewTtlIsNoRelease()
{
    CliFixture cli(cliPath());
    holdForTwoHours(cli, "lock:a");
    const QByteArray text = answerOf(cli, u"force-release lock:a --any-token --act add-ttl --ttl 5m --dry-run"_s).out;
    QVERIFY2(text.contains("until the new TTL elapses") && !text.contains("detect the release"), text.constData());
}

void CliAnswersTest::aUsageErrorBreaksNoWord()
{
    CliFixture cli(cliPath());
    const QString text = answerOnTerminal(cli, u"list --filter a --filter b"_s, 60);
    QVERIFY2(text.contains(u"--filter"), qPrintable(text));
    for (const QStringList lines = text.split(u'\n'); const QString& line : lines)
        QVERIFY2(line.size() <= 60, qPrintable(text));
}

void CliAnswersTest::noExportHasTheFingerprintOfASecret()
{
    CliFixture cli(cliPath());
    const QByteArray code = plantSecrets(cli).constFirst();
    const auto run = [&cli](const QString& line, const QString& file = {}) {
        const CliResult result = answerOf(cli, QString(line).replace(u'@', cli.path({}) + u'/'));
        QVERIFY2(result.status == 0, qPrintable(line + QString::fromUtf8(result.err)));
        QVERIFY(file.isEmpty() || writeFile(cli.path(file), result.out));
    };

    const auto recorder = cli.startWithProgress({ u"record"_s });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    run(u"force-release lock:otp:bob --any-token --reason test --yes --report @secret.json"_s);
    run(u"restore 1 --reason test --yes --json"_s, u"restore.json"_s);
    run(u"force-release lock:otp:bob --any-token --reason test --yes --report @secret.csv"_s);
    run(u"force-release lock:otp:sender --any-token --reason test --yes --report @ordinary.json"_s);
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    recorder->terminate();
    QVERIFY(recorder->waitForFinished());

    cli.ask({ "SADD", "lock:otp:set", code });
    run(u"families --mark lock:otp:set lock"_s);
    run(u"force-release lock:otp:set --reason test --yes --expect-token "_s + QLatin1StringView(code));
    run(u"acquire otp:own --token "_s + QLatin1StringView(code));

    run(u"audit"_s, u"audit.txt"_s);
    run(u"audit --export @export.csv"_s);
    run(u"audit --export @export.json"_s);
    run(u"history --actions --json"_s, u"actions.json"_s);
    run(u"show lock:otp:bob --note"_s, u"note.md"_s);
    run(u"audit --verify"_s);

    QCOMPARE(filesWithFingerprint(cli, code), QStringList());

    const QString ordinary = filesWithFingerprint(cli, answeredToken).join(u' ');
    for (const char* name : { "export.csv", "export.json", "ordinary.json", ".actions.json" })
        QVERIFY2(ordinary.contains(QLatin1StringView(name)), qPrintable(ordinary));
}

void CliAnswersTest::aHoldersNameKeepsItsFingerprintInTheAuditLog()
{
    CliFixture cli(cliPath());
    const QByteArrayList holders { "worker-3", "web-3:4242", "9f86d081884c7d659a2f" };
    const QByteArray code = "482913";
    for (const QByteArray& token : holders + QByteArrayList { code }) {
        for (const char* action : { "--act shorten --ttl 60s", "" }) {
            cli.ask({ "SET", "lock:sms:send", token, "EX", "600" });
            const QString line = u"force-release lock:sms:send --expect-token %1 --reason test --yes %2"_s;
            const CliResult result
                = answerOf(cli, line.arg(QLatin1StringView(token), QLatin1StringView(action)).trimmed());
            QVERIFY2(result.status == 0, result.err.constData());
        }
    }

    // Each of the two entries has the fingerprints of its intent and its outcome.
    const QByteArray entries = answerOf(cli, u"audit --json"_s).out;
    for (const QByteArray& token : holders)
        QCOMPARE(entries.count(tokenFingerprint(token).toLatin1()), 4);
    QCOMPARE(entries.count(tokenFingerprint(code).toLatin1()), 0);
}

QTEST_GUILESS_MAIN(CliAnswersTest)
#include "tst_clianswers.moc"
