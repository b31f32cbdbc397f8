// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/repeatedholds.h"
#include "support/testseed.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

#include <memory>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// force-release on a terminal of 80 columns.
class AskedRelease {
public:
    AskedRelease(const CliFixture& cli, const QByteArray& options)
        : m_process(
            m_terminal.start(cliPath(), QString::fromUtf8("force-release " + options).split(u' '), cli.environment()))
    {
    }

    ~AskedRelease()
    {
        m_process->kill();
        m_process->waitForFinished();
    }
    Q_DISABLE_COPY_MOVE(AskedRelease)

    /// The output since the last answer, up to the next prompt. Empty if the command has ended instead.
    QString nextQuestion()
    {
        static const QRegularExpression prompt(uR"((Type\s[^:]*|audit log):\s*$)"_s);
        const auto isAsked = [this] { return prompt.match(unanswered()).hasMatch(); };
        const auto hasEnded = [this] { return m_process->state() == QProcess::NotRunning; };
        return waitWithoutSleeping([&] { return isAsked() || hasEnded(); }) && isAsked() ? unanswered() : QString();
    }
    void type(const QByteArray& keys)
    {
        m_answered = output().size();
        m_terminal.type(keys);
    }
    /// The exit status, or -1 if the command asks another question.
    int finish() { return nextQuestion().isEmpty() ? CliFixture::finish(*m_process).status : -1; }
    QByteArray output() { return m_terminal.waitFor({}) ? m_terminal.output() : QByteArray(); }

private:
    QString unanswered() { return QString::fromUtf8(output().sliced(m_answered)); }

    PseudoTerminal m_terminal { 80, 24 };
    std::unique_ptr<QProcess> m_process;
    qsizetype m_answered = 0;
};

/// What the last line of this text asks for.
QByteArray requiredAnswerOf(const QString& question)
{
    static const QRegularExpression wanted(uR"((?:Type (yes|\d+)(?: to confirm)?|fingerprint \S*(\w{4})):$)"_s);
    const QRegularExpressionMatch match = wanted.match(question.simplified());
    return match.hasMatch() ? match.captured(match.lastCapturedIndex()).toLatin1() : "the worker is gone"_ba;
}

} // namespace

/// force-release asks one short question, and releases nothing unless each answer is the required one.
class ReleaseQuestionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void everyOtherAnswerReleasesNothing_data();
    void everyOtherAnswerReleasesNothing();
    void aHoldThatBeginsAtTheFurtherQuestionIsAskedAbout();
    void aLongWatchedRenewalNeedsOneFurtherQuestion();
    void anAnswerThatWasTypedAheadIsDiscarded();
    void aMatchIsWatchedWithoutTracking();
    void theThirdQuestionCoversTheSelection();
    void aBatchShowsThatLocksHaveSeveralHolders();
    void warningsStandAboveOneQuestion();
    void aKeyIsAWholeCommand();
    void theLimitIsThatOfTheRealRun();
    void aPreviewHasTenLines_data();
    void aPreviewHasTenLines();
    void aLastUseIsNotShownAsAnAge();
    void aBatchIsPreviewedByHolder();
    void theResultPrecedesTheNextHolder();
    void theQuestionReturnsWithItsJob();

private:
    void holdLocks(int count, const QByteArray& token = "web-1:4711", const QByteArray& prefix = "lock:");
    /// In one transaction, so that no read sees the lock free.
    void acquireAgain(const QByteArray& key);
    int keyCount() { return m_cli->ask({ "DBSIZE" }).toInt(); }
    CliResult run(const QByteArray& line) { return m_cli->run(QString::fromUtf8(line).split(u' ')); }

    std::unique_ptr<CliFixture> m_cli;
};

void ReleaseQuestionsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_cli->setEnvironment(u"NO_COLOR"_s, u"1"_s);
}

void ReleaseQuestionsTest::holdLocks(int count, const QByteArray& token, const QByteArray& prefix)
{
    for (int i = 0; i < count; ++i)
        m_cli->ask({ "SET", prefix + QByteArray::number(i), token });
}

void ReleaseQuestionsTest::acquireAgain(const QByteArray& key)
{
    m_cli->ask({ "EVAL",
        "local t = redis.call('GET', KEYS[1]) redis.call('DEL', KEYS[1]) redis.call('SET', KEYS[1], t)", "1", key });
}

void ReleaseQuestionsTest::everyOtherAnswerReleasesNothing_data()
{
    QTest::addColumn<int>("position");
    const std::array questions { "reason", "confirmation", "further question", "repeated question", "none" };
    for (size_t i = 0; i < questions.size(); ++i)
        QTest::newRow(questions.at(i)) << int(i);
}

void ReleaseQuestionsTest::everyOtherAnswerReleasesNothing()
{
    QFETCH(const int, position);
    constexpr int questions = 4;
    QRandomGenerator random(testSeed() + quint32(position));
    QByteArrayList answers { "\n", " \n", "\x04", "\x03", "yes\x04" };
    if (position > 0)
        answers += { "no\n", "y\n", "YES\n", "yes please\n", "1\n", "wrong kind" };

    for (const QByteArray& answer : std::as_const(answers)) {
        const int locks = std::array { 1, 3, 12 }.at(random.bounded(3U));
        const QByteArray environment = random.bounded(3) == 0 ? " --environment production --arm" : "";
        m_cli->ask({ "FLUSHALL" });
        holdLocks(locks);

        AskedRelease release(
            *m_cli, (locks == 1 ? "lock:0"_ba : "--match lock:*"_ba) + " --watch-after 0" + environment);
        for (int asked = 0; asked < questions && asked <= position; ++asked) {
            const QString question = release.nextQuestion();
            QVERIFY2(!question.isEmpty(), release.output().constData());
            const QByteArray required = requiredAnswerOf(question);
            if (asked == 1 || asked == 2)
                acquireAgain("lock:" + QByteArray::number(random.bounded(locks)));

            const QByteArray wrongKind = required == "yes" ? QByteArray::number(locks) + '\n' : "yes\n"_ba;
            release.type(asked < position ? QByteArray(required + '\n') : answer == "wrong kind" ? wrongKind : answer);
        }

        const int refusal = answer == "\x03" ? 130 : 1;
        QVERIFY2(release.finish() == (position < questions ? refusal : 0), release.output().constData());
        QCOMPARE(keyCount(), position < questions ? locks : 0);
    }
}

void ReleaseQuestionsTest::aHoldThatBeginsAtTheFurtherQuestionIsAskedAbout()
{
    holdLocks(2, "web-1:4711", "lock:a:");
    holdLocks(2, "web-2:4712", "lock:b:");
    AskedRelease release(*m_cli, "--match lock:* --reason test --watch-after 0");
    QVERIFY(!release.nextQuestion().isEmpty());
    acquireAgain("lock:a:0");
    acquireAgain("lock:b:0");
    release.type("yes\n");

    const QString further = release.nextQuestion();
    QVERIFY2(further.contains(u"lock:a:0") && further.contains(u"lock:b:0"), qPrintable(further));
    QVERIFY2(!further.contains(u"Warning"), qPrintable(further));
    acquireAgain("lock:a:0");
    release.type("yes\n");

    const QString repeated = release.nextQuestion();
    QVERIFY2(repeated.contains(u"lock:a:0") && !repeated.contains(u"lock:b:0"), release.output().constData());
    QVERIFY2(repeated.simplified().contains(u"your answer also covers"), qPrintable(repeated));
    QCOMPARE(keyCount(), 4);
    acquireAgain("lock:a:1");
    release.type("yes\n");
    QCOMPARE(release.finish(), 0);
    QCOMPARE(keyCount(), 0);
}

void ReleaseQuestionsTest::aLongWatchedRenewalNeedsOneFurtherQuestion()
{
    holdLocks(1);
    AskedRelease release(*m_cli, "lock:0 --reason test --watch-after 0");
    QVERIFY(!release.nextQuestion().isEmpty());

    // The second of two reads has begun after the write.
    static const QRegularExpression reads(u"cmdstat_pttl:calls=(\\d+)"_s);
    const auto readCount = [this] {
        return reads.match(QString::fromLatin1(m_cli->ask({ "INFO", "commandstats" }))).captured(1).toInt();
    };
    acquireAgain("lock:0");
    const int before = readCount();
    QTRY_VERIFY_WITH_TIMEOUT(readCount() >= before + 2, 60'000);
    acquireAgain("lock:0");
    release.type("yes\n");

    QVERIFY2(release.nextQuestion().simplified().contains(u"your answer also covers"), release.output().constData());
    acquireAgain("lock:0");
    release.type("yes\n");
    QCOMPARE(release.finish(), 0);
}

void ReleaseQuestionsTest::anAnswerThatWasTypedAheadIsDiscarded()
{
    holdLocks(1);
    AskedRelease release(*m_cli, "lock:0 --reason test --watch-after 0");
    QVERIFY(!release.nextQuestion().isEmpty());
    acquireAgain("lock:0");
    release.type("yes\nyes\n");

    QVERIFY2(release.nextQuestion().simplified().contains(u"Continue anyway"), release.output().constData());
    release.type("no\n");
    QCOMPARE(release.finish(), 1);
    QCOMPARE(keyCount(), 1);
}

void ReleaseQuestionsTest::aMatchIsWatchedWithoutTracking()
{
    m_cli->ask({ "ACL", "SETUSER", "default", "-client|tracking" });
    m_cli->ask({ "SET", "lock:0", "web-1:4711", "EX", "600" });
    AskedRelease release(*m_cli, "--match lock:* --reason test --watch-after 0");
    QVERIFY(!release.nextQuestion().isEmpty());
    m_cli->ask({ "SET", "lock:0", "web-1:4711", "KEEPTTL" });
    release.type("yes\n");

    QVERIFY2(release.nextQuestion().simplified().contains(u"Continue anyway"), release.output().constData());
    release.type("no\n");
    QCOMPARE(release.finish(), 1);
    QCOMPARE(keyCount(), 1);
}

void ReleaseQuestionsTest::theThirdQuestionCoversTheSelection()
{
    for (const QByteArray& host : QByteArrayList { "1", "2", "3" })
        holdLocks(1, "web-" + host + ":471" + host, "lock:" + host + ':');
    AskedRelease release(*m_cli, "--match lock:* --reason test --watch-after 0");
    for (int asked = 1; asked <= 3; ++asked) {
        const QString question = release.nextQuestion().simplified();
        QVERIFY2(!question.isEmpty(), release.output().constData());
        QCOMPARE(question.contains(u"any of the selected locks"), asked == 3);
        acquireAgain("lock:" + QByteArray::number(asked) + ":0");
        release.type("yes\n");
    }
    QCOMPARE(release.finish(), 0);
    QCOMPARE(keyCount(), 0);
}

void ReleaseQuestionsTest::aBatchShowsThatLocksHaveSeveralHolders()
{
    BlockingClient client(m_cli->server().socketPath());
    for (const char* key : { "lock:doc:0", "lock:doc:1" })
        repeatingWorkers.at(4).begin(client, key);

    const QString preview = AskedRelease(*m_cli, "--match lock:* --reason test").nextQuestion().simplified();
    QVERIFY2(preview.contains(u"(one of 2 holders per lock)"), qPrintable(preview));
}

void ReleaseQuestionsTest::warningsStandAboveOneQuestion()
{
    BlockingClient client(m_cli->server().socketPath());
    const RepeatingWorker& reader = repeatingWorkers.at(4);
    for (int i = 0; i < 4; ++i)
        reader.run(client, reader.acquire, "lock:doc:" + QByteArray::number(i));
    holdLocks(4, "locked", "lock:flag:");

    AskedRelease release(*m_cli, "--match lock:* --possible --reason test --watch-after 0");
    const QString question = release.nextQuestion().simplified();
    QVERIFY2(question.count(u"cannot be undone") == 1, qPrintable(question));
    QVERIFY2(question.count(u"writes the same token") == 1, qPrintable(question));
    release.type("yes\n");
    QVERIFY2(release.finish() == 0, release.output().constData());
    QCOMPARE(m_cli->ask({ "KEYS", "lock:*" }), "");
}

void ReleaseQuestionsTest::aKeyIsAWholeCommand()
{
    holdLocks(1);
    const CliResult scripted = run("force-release lock:0 --yes");
    QVERIFY2(scripted.status == 2 && scripted.err.contains("--expect-token") && scripted.err.contains("--reason"),
        scripted.err.constData());
    QCOMPARE(AskedRelease(*m_cli, "lock:0 --yes").finish(), 2);
    QCOMPARE(run("force-release lock:0 --dry-run").status, 2);
    QCOMPARE(AskedRelease(*m_cli, "lock:0 --dry-run").finish(), 0);

    for (const bool changesHands : { true, false }) {
        AskedRelease release(*m_cli, "lock:0 --watch-after 0");
        QVERIFY2(release.nextQuestion().contains(changesHands ? u"web-1" : u"web-2"), release.output().constData());
        if (changesHands)
            holdLocks(1, "web-2:4712");
        release.type("the host is gone\n");
        QCOMPARE(requiredAnswerOf(release.nextQuestion()), "yes");
        release.type("yes\n");
        QCOMPARE(release.finish(), changesHands ? 1 : 0);
        QCOMPARE(keyCount(), changesHands ? 1 : 0);
    }
    QVERIFY(run("audit --json").out.contains("the host is gone"));
}

void ReleaseQuestionsTest::theLimitIsThatOfTheRealRun()
{
    holdLocks(11);
    const QByteArray selection = "--match lock:* --reason test --watch-after 0";
    for (const char* options : { " --yes", " --yes --dry-run" })
        QCOMPARE(AskedRelease(*m_cli, selection + options).finish(), 2);
    QCOMPARE(run("force-release --dry-run " + selection).status, 2);
    QCOMPARE(AskedRelease(*m_cli, selection + " --dry-run").finish(), 0);

    AskedRelease release(*m_cli, selection);
    QCOMPARE(requiredAnswerOf(release.nextQuestion()), "11");
    release.type("11\n");
    QCOMPARE(release.finish(), 0);
    QCOMPARE(keyCount(), 0);

    holdLocks(10);
    QCOMPARE(requiredAnswerOf(AskedRelease(*m_cli, selection).nextQuestion()), "yes");

    // A limit that the user has set applies everywhere.
    QVERIFY(QDir().mkpath(m_cli->path(u"config/lockscope"_s)));
    QFile settings(m_cli->path(u"config/lockscope/lockscope.ini"_s));
    QVERIFY(settings.open(QIODevice::WriteOnly) && settings.write("[safety]\nmaximum-locks-per-act=9\n") > 0);
    settings.close();
    for (const char* options : { "", " --dry-run" })
        QCOMPARE(AskedRelease(*m_cli, selection + options).finish(), 2);
}

void ReleaseQuestionsTest::aPreviewHasTenLines_data()
{
    QTest::addColumn<int>("index");
    for (size_t i = 0; i < repeatingWorkers.size(); ++i)
        QTest::newRow(repeatingWorkers.at(i).name) << int(i);
}

void ReleaseQuestionsTest::aPreviewHasTenLines()
{
    QFETCH(const int, index);
    BlockingClient client(m_cli->server().socketPath());
    repeatingWorkers.at(size_t(index)).begin(client, "lock:orders");
    m_cli->ask({ "SET", "readers:orders", "2" });

    const QString text = AskedRelease(*m_cli, "lock:orders --reason test").nextQuestion();
    const QString preview = text.section(QRegularExpression(u"\n(Warning|These related)"_s), 0, 0);
    QVERIFY2(preview.count(u'\n') + 1 < 10, qPrintable(text)); // the question is the tenth line
    for (const char* part : { "lock:orders", "  Holder ", "TTL", "Afterwards", "Recommendation" })
        QVERIFY2(preview.contains(QLatin1StringView(part)), qPrintable(text));
    QVERIFY2(!preview.contains(QRegularExpression(u"(Waiters|Held for) +unknown"_s)), qPrintable(text));
    QVERIFY2(text.simplified().contains(u"readers:orders = 2") && !text.contains(u"Fencing"), qPrintable(text));

    QVERIFY(AskedRelease(*m_cli, "lock:orders --reason test --verbose").nextQuestion().contains(u"Fencing"));
    QVERIFY(run("force-release lock:orders --any-token --dry-run").out.contains("Fencing"));

    // Nothing dates a lock that is in use.
    m_cli->ask({ "ACL", "SETUSER", "default", "-object" });
    holdLocks(1);
    const QString undated = AskedRelease(*m_cli, "lock:0 --reason test").nextQuestion();
    QVERIFY2(undated.contains(u"  TTL ") && !undated.contains(u"Held for"), qPrintable(undated));
}

void ReleaseQuestionsTest::aLastUseIsNotShownAsAnAge()
{
    BlockingClient client(m_cli->server().socketPath());
    repeatingWorkers.front().begin(client, "lock:0");
    // Depending on the server's version, one of these makes the idle time doubtful.
    client.run({ "EVAL", "return 1", "0" });
    client.run({ "BGSAVE" });

    const QString preview = AskedRelease(*m_cli, "lock:0 --reason test").nextQuestion();
    QVERIFY2(preview.contains(u"  TTL ") && !preview.contains(u"Held for"), qPrintable(preview));
}

void ReleaseQuestionsTest::aBatchIsPreviewedByHolder()
{
    holdLocks(300, "web-1:4711", "lock:a:");
    holdLocks(2, "web-2:4712", "lock:b:");
    AskedRelease release(*m_cli, "--match lock:* --reason test");
    const QString preview = release.nextQuestion();
    QVERIFY2(preview.contains(QRegularExpression(u"web-1.*: 300 locks"_s)), qPrintable(preview));
    QVERIFY2(preview.contains(QRegularExpression(u"web-2.*: 2 locks"_s)), qPrintable(preview));
    QVERIFY2(preview.contains(u"lock:b:1") && preview.count(u'\n') < 24, qPrintable(preview));

    release.type("302\n");
    QCOMPARE(release.finish(), 0);
    QCOMPARE(keyCount(), 0);
}

void ReleaseQuestionsTest::theResultPrecedesTheNextHolder()
{
    holdLocks(2);
    const auto process
        = m_cli->start(u"force-release lock:0 --any-token --reason test --yes --watch-after 10m"_s.split(u' '));
    QTRY_VERIFY_WITH_TIMEOUT(process->canReadLine(), 60'000);
    QVERIFY(process->readLine().startsWith("lock:0: released; to undo: "));

    holdLocks(1, "web-2:4712");
    const CliResult rest = CliFixture::finish(*process);
    QVERIFY2(rest.status == 0 && rest.out.startsWith("lock:0: The lock was acquired by web-2"), rest.out.constData());

    const CliResult json = run("force-release lock:1 --any-token --reason test --yes --json --watch-after 50ms");
    QCOMPARE(json.out.count('\n'), 1);
    QCOMPARE(json.json()[u"results"][0][u"next_holder"][u"kind"].toString(), u"nobody"_s);
}

void ReleaseQuestionsTest::theQuestionReturnsWithItsJob()
{
    holdLocks(1);
    m_cli->setEnvironment(u"HISTFILE"_s, m_cli->path(u"history"_s));
    PseudoTerminal terminal(200, 50);
    const auto shell = terminal.start(u"bash"_s, { u"--norc"_s, u"-i"_s }, m_cli->environment());
    const auto enter = [&terminal](const QByteArray& keys, const char* expected) {
        const qsizetype before = terminal.output().count(expected);
        terminal.type(keys);
        return waitWithoutSleeping([&] { return terminal.waitFor({}) && terminal.output().count(expected) > before; });
    };

    const QByteArray command = '\'' + cliPath().toUtf8() + "' force-release lock:0 --any-token --reason test\n";
    const bool isAskedAgain = enter(command, "Type yes") && enter("\x1a", "Stopped") && enter("bg\n", " &")
        && enter("sleep 1; jobs\n\n", "Running") && enter("fg\n", "Type yes");
    // The suspension has interrupted the guard, which takes a further question.
    const bool isReleased = isAskedAgain && enter("yes\n", "Continue anyway") && enter("yes\n", "lock:0: released");
    QVERIFY2(isReleased, terminal.output().constData());
    terminal.type("exit\n");
    QCOMPARE(CliFixture::finish(*shell).status, 0);
}

QTEST_GUILESS_MAIN(ReleaseQuestionsTest)
#include "tst_releasequestions.moc"
