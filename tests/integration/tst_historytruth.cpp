// SPDX-License-Identifier: GPL-3.0-or-later

// Real redis-py workers log their own holds while `lockscope-cli record` runs. The invariant: `history` reports every
// true hold correctly, or admits that it does not know.
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/tcpproxy.h"
#include "support/testprograms.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonDocument>

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int historyPatience = 60000;
/// How late a stalled recorder may date what it sees.
constexpr qint64 lateMs = 3000;
/// How late a stalled worker may date its acquisition.
constexpr qint64 earlyMs = 500;

struct LoggedHold {
    QString key;
    QString fingerprint; ///< empty: the holder is unknown
    QString ended;
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    bool isUncertain = false;
};

struct HistoryScore {
    int right = 0; ///< holds with the right ending
    int named = 0; ///< holds with the right holder
    int handedOver = 0; ///< of the right ones
    QStringList misreported; ///< with a wrong ending that is stated as certain
    QStringList unreported; ///< absent, outside any gap
};

qint64 loggedMs(const QJsonValue& time)
{
    return time.isString() ? QDateTime::fromString(time.toString(), Qt::ISODateWithMs).toMSecsSinceEpoch()
                           : qint64(time.toDouble());
}

LoggedHold loggedHoldOf(const QJsonObject& line, const char* fingerprintField)
{
    const auto field = [&line](const char* name) { return line.value(QLatin1StringView(name)); };
    return { field("key").toString(), field(fingerprintField).toString(), field("ended").toString(),
        loggedMs(field("from")), loggedMs(field("until")), field("uncertain").toBool() };
}

/// `handed_over` is a release that the next holder followed too quickly for the key to be seen free.
bool isSameEnding(const QString& truth, const QString& reported)
{
    if (truth == QLatin1StringView("lost"))
        return reported == truth || reported == QLatin1StringView("evicted");
    return reported == truth
        || (truth == QLatin1StringView("released") && reported == QLatin1StringView("handed_over"));
}

/// Compares the workers' holds with the lines of `history --json`.
class HistoryReferee {
public:
    HistoryReferee(const QList<QJsonObject>& history, QList<qint64> faultTimes, bool countsAreExact)
        : m_faultTimes(std::move(faultTimes))
        , m_countsAreExact(countsAreExact)
    {
        for (const QJsonObject& line : history) {
            if (line.contains(QLatin1StringView("ended")))
                m_rows += loggedHoldOf(line, "token_fingerprint");
            if (const QJsonObject gap = line.value(QLatin1StringView("gap")).toObject(); !gap.isEmpty())
                m_gaps.append({ loggedMs(gap.value(QLatin1StringView("since"))),
                    loggedMs(gap.value(QLatin1StringView("until"))) });
        }
    }
    [[nodiscard]] HistoryScore score(QList<LoggedHold> truth)
    {
        HistoryScore score;
        const QList<LoggedHold> allRows = m_rows;
        // A hold that was missed in a gap must not take the row of a later one.
        std::stable_partition(truth.begin(), truth.end(), [this](const LoggedHold& hold) { return !isInGap(hold); });
        for (const LoggedHold& hold : std::as_const(truth)) {
            const std::optional<LoggedHold> row = takeRow(hold);
            const bool isRight = row && isSameEnding(hold.ended, row->ended);
            score.right += isRight ? 1 : 0;
            score.named += row && !row->fingerprint.isEmpty() ? 1 : 0;
            score.handedOver += isRight && row->ended == QLatin1StringView("handed_over") ? 1 : 0;
            const QString name = QStringLiteral("%1 #%2 %3").arg(hold.key, hold.fingerprint, hold.ended);
            const auto isNear = [&hold](const LoggedHold& other) {
                return other.key == hold.key && other.fingerprint.isEmpty()
                    && std::abs(other.fromMs - hold.fromMs) < lateMs;
            };
            if (row && !isRight && !row->isUncertain && knowsItsEnding(hold))
                score.misreported += QStringLiteral("%1 is reported as %2 for #%3, %4 ms later")
                                         .arg(name, row->ended, row->fingerprint)
                                         .arg(row->untilMs - hold.untilMs);
            if (!row && !isInGap(hold) && (m_countsAreExact || std::none_of(allRows.begin(), allRows.end(), isNear)))
                score.unreported += name;
        }
        return score;
    }

private:
    /// The row that names this holder, or else the first one with an unknown holder that fits.
    std::optional<LoggedHold> takeRow(const LoggedHold& hold)
    {
        auto found = std::find_if(m_rows.begin(), m_rows.end(),
            [&hold](const LoggedHold& row) { return row.key == hold.key && row.fingerprint == hold.fingerprint; });
        if (found == m_rows.end()) {
            const auto fits = [&hold](const LoggedHold& row) {
                return row.key == hold.key && row.fingerprint.isEmpty() && row.untilMs >= hold.fromMs - earlyMs
                    && row.fromMs <= hold.untilMs + lateMs;
            };
            // Several rows can fit in time, and only their endings distinguish them.
            found = std::find_if(m_rows.begin(), m_rows.end(),
                [&](const LoggedHold& row) { return fits(row) && isSameEnding(hold.ended, row.ended); });
            if (found == m_rows.end())
                found = std::find_if(m_rows.begin(), m_rows.end(), fits);
        }
        return found == m_rows.end() ? std::nullopt : std::optional(m_rows.takeAt(found - m_rows.begin()));
    }
    [[nodiscard]] bool isInGap(const LoggedHold& hold) const
    {
        return std::any_of(m_gaps.begin(), m_gaps.end(), [&hold](const std::pair<qint64, qint64>& gap) {
            return gap.first <= hold.untilMs + lateMs / 3 && (gap.second == 0 || gap.second >= hold.fromMs);
        });
    }
    /// A worker cannot tell whether an abandoned lock was lost before it expired, or why a release failed.
    [[nodiscard]] bool knowsItsEnding(const LoggedHold& hold) const
    {
        const auto isDuring = [&hold](qint64 ms) { return ms >= hold.fromMs - lateMs && ms <= hold.untilMs; };
        return hold.ended != QLatin1StringView("unknown")
            && (hold.ended != QLatin1StringView("expired")
                || std::none_of(m_faultTimes.begin(), m_faultTimes.end(), isDuring));
    }

    QList<qint64> m_faultTimes;
    bool m_countsAreExact; // of holds with an unknown holder
    QList<LoggedHold> m_rows;
    QList<std::pair<qint64, qint64>> m_gaps;
};

} // namespace

class HistoryTruthTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data();
    void init();
    void cleanup();
    void onLoopbackNearlyAllEndingsAreRight();
    void throughFaultsNothingIsMisreported();

private:
    void start(const QString& uri);
    void useServer(int index);
    void runHolds(int count);
    void awaitRecorded(const QByteArray& key, int server);
    void evictWithWorkersRunning();
    [[nodiscard]] QList<QJsonObject> history(const QByteArray& key = {});
    [[nodiscard]] QString endingOf(const QByteArray& key);
    [[nodiscard]] HistoryScore finish(int server);
    void verifyInvariant(const HistoryScore& score);

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<GroupFixture> m_servers;
    std::unique_ptr<QProcess> m_recorder;
    std::unique_ptr<QProcess> m_workers;
    QByteArray m_log;
    bool m_hasNotifications = false;
    QList<qint64> m_faultTimes;
};

void HistoryTruthTest::initTestCase_data()
{
    QTest::addColumn<bool>("notifications");
    QTest::newRow("default settings") << false;
    QTest::newRow("notifications") << true;
}

void HistoryTruthTest::init()
{
    if (QProcess::execute(testPython(), { QStringLiteral("-c"), QStringLiteral("import redis") }) != 0)
        QSKIP("the package python3-redis is not installed");
    QFETCH_GLOBAL(bool, notifications);
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = QStringList { QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") };
    if (!notifications)
        options.notifyFlags.clear();
    m_servers = std::make_unique<GroupFixture>(2, options);
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_log.clear();
    m_hasNotifications = notifications;
    m_faultTimes.clear();
}

void HistoryTruthTest::cleanup()
{
    for (QProcess* process : { m_workers.get(), m_recorder.get() }) {
        if (process) {
            process->kill();
            process->waitForFinished();
        }
    }
    m_workers.reset();
    m_recorder.reset();
}

/// The workers connect through a symbolic link.
void HistoryTruthTest::useServer(int index)
{
    const QString link = m_cli->path(QStringLiteral("master.sock"));
    QFile::remove(link);
    QVERIFY(QFile::link(m_servers->server(index).socketPath(), link));
}

QList<QJsonObject> HistoryTruthTest::history(const QByteArray& key)
{
    QStringList arguments { QStringLiteral("history"), QStringLiteral("--json"), QStringLiteral("--in"),
        m_cli->path(QStringLiteral("a.lockrec")) };
    if (!key.isEmpty())
        arguments += QString::fromLatin1(key);
    const std::unique_ptr<QProcess> process = m_cli->start(arguments);
    // The proxy needs the event loop meanwhile.
    (void)QTest::qWaitFor([&process] { return process->state() == QProcess::NotRunning; }, historyPatience);
    return CliResult { 0, process->readAllStandardOutput(), {} }.lines();
}

QString HistoryTruthTest::endingOf(const QByteArray& key)
{
    const QList<QJsonObject> lines = history(key);
    return lines.isEmpty() ? QString() : lines.last().value(QLatin1StringView("ended")).toString();
}

/// Takes a lock, and waits until it is in the recording, as everything before it then is.
void HistoryTruthTest::awaitRecorded(const QByteArray& key, int server)
{
    BlockingClient(m_servers->server(server).socketPath())
        .run({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    QTRY_COMPARE_WITH_TIMEOUT(endingOf(key), QStringLiteral("still_held"), historyPatience);
}

void HistoryTruthTest::start(const QString& uri)
{
    useServer(0);
    m_recorder = m_cli->start({ QStringLiteral("record"), QStringLiteral("--uri"), uri, QStringLiteral("--out"),
        m_cli->path(QStringLiteral("a.lockrec")) });
    awaitRecorded("lock:first", 0);
    awaitRecorded("lock:second", 0);
    m_workers = std::make_unique<QProcess>();
    m_workers->start(testPython(),
        { sourceDir("/tests/integration/loggingworkers.py"), m_cli->path(QStringLiteral("master.sock")),
            QString::number(testSeed()) });
}

void HistoryTruthTest::runHolds(int count)
{
    const qsizetype wanted = (m_log += m_workers->readAllStandardOutput()).count('\n') + count;
    QVERIFY(QTest::qWaitFor(
        [&] { return (m_log += m_workers->readAllStandardOutput()).count('\n') >= wanted; }, historyPatience));
}

HistoryScore HistoryTruthTest::finish(int server)
{
    m_workers->closeWriteChannel();
    BlockingClient client(m_servers->server(server).socketPath());
    const auto isOver = [&] {
        return m_workers->state() == QProcess::NotRunning && client.run({ "KEYS", "lock:stock:*" }).items.isEmpty();
    };
    (void)QTest::qWaitFor(isOver, historyPatience);
    awaitRecorded("lock:last", server);
    awaitRecorded("lock:very-last", server);
    QList<LoggedHold> truth;
    const QList<QJsonObject> lines = CliResult { 0, m_log += m_workers->readAllStandardOutput(), {} }.lines();
    for (const QJsonObject& line : lines)
        truth += loggedHoldOf(line, "fingerprint");
    std::sort(truth.begin(), truth.end(), [](const LoggedHold& a, const LoggedHold& b) { return a.fromMs < b.fromMs; });
    const HistoryScore score = HistoryReferee(history(), m_faultTimes, m_hasNotifications).score(truth);
    qInfo("%d holds: %d with the right ending (%d of them handed_over), %d with their holder", int(truth.size()),
        score.right, score.handedOver, score.named);
    return score;
}

void HistoryTruthTest::verifyInvariant(const HistoryScore& score)
{
    qInfo("%d holds are absent outside admitted uncertainty", int(score.unreported.size()));
    QVERIFY2(score.misreported.isEmpty(), qPrintable(score.misreported.join(u'\n')));
    // Client tracking merges simultaneous changes to a key, which can hide a hold without a trace.
    const qsizetype tolerated = m_hasNotifications ? 0 : m_log.count('\n') / 100;
    QVERIFY2(score.unreported.size() <= tolerated, qPrintable(score.unreported.join(u'\n')));
}

void HistoryTruthTest::onLoopbackNearlyAllEndingsAreRight()
{
    start(QStringLiteral("redis://127.0.0.1:%1").arg(m_servers->server(0).port()));
    runHolds(300);
    const HistoryScore score = finish(0);
    verifyInvariant(score);
    QVERIFY(score.right * 100 >= m_log.count('\n') * 98);
}

void HistoryTruthTest::evictWithWorkersRunning()
{
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->run(0, { "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    m_servers->run(0, { "CONFIG", "SET", "maxmemory", "1" });
    m_servers->run(0, { "PING" });
    m_servers->run(0, { "CONFIG", "SET", "maxmemory", "0" });
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
}

void HistoryTruthTest::throughFaultsNothingIsMisreported()
{
    TcpProxy link(m_servers->server(0).socketPath());
    start(QStringLiteral("redis://") + link.spec().endpoint().text());
    link.setDelay(20ms);
    runHolds(60);
    link.setDelay(0ms);
    evictWithWorkersRunning();
    runHolds(30);

    awaitRecorded("lock:before-restart", 0);
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->server(0).kill();
    VERIFY_RESULT(m_servers->server(0).restart());
    QTRY_COMPARE_WITH_TIMEOUT(endingOf("lock:before-restart"), QStringLiteral("lost"), historyPatience);

    awaitRecorded("lock:replicated", 0);
    m_servers->run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(m_servers->server(0).port()) });
    QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "EXISTS", "lock:replicated" }).number, 1, historyPatience);
    runHolds(30);
    m_servers->run(1, { "REPLICAOF", "NO", "ONE" });
    awaitRecorded("lock:not-replicated", 0);
    runHolds(100); // more than a second, in which the recorder samples the replication offset
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->server(0).kill();
    useServer(1);
    link.setServer(m_servers->server(1).socketPath());
    QTRY_COMPARE_WITH_TIMEOUT(endingOf("lock:not-replicated"), QStringLiteral("lost"), historyPatience);
    runHolds(30);

    verifyInvariant(finish(1));
    QCOMPARE(endingOf("lock:replicated"), QStringLiteral("still_held"));
}

QTEST_GUILESS_MAIN(HistoryTruthTest)
#include "tst_historytruth.moc"
