// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/jobs/jobstore.h"
#include "redis/link/connection.h"
#include "redis/serverfacts.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/commandcalls.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using JobCommands = QList<QByteArrayList>;

namespace {

QByteArray epochMsAgo(qint64 seconds)
{
    return QByteArray::number(QDateTime::currentMSecsSinceEpoch() - seconds * 1000);
}
QByteArray epochSecondsAgo(qint64 seconds) { return QByteArray::number(QDateTime::currentSecsSinceEpoch() - seconds); }

/// `REASON KEY` for each lead, in the order of the keys.
QStringList leadWords(const CliResult& diagnosis)
{
    QStringList leads;
    for (const QJsonArray groups = diagnosis.json().value(u"groups").toArray(); const QJsonValue& group : groups) {
        if (group[u"result"].toString() == u"unverified")
            leads += group[u"reason"].toString() + u' ' + group[u"keys"][0].toString();
    }
    leads.sort();
    return leads;
}

/// The message of the blind spot about job queues, or an empty string.
QString queueSpot(const CliResult& diagnosis, bool couldChangeAnswer)
{
    for (const QJsonArray spots = diagnosis.json().value(u"blind_spots").toArray(); const QJsonValue& spot : spots) {
        const QString message = spot[u"message"].toString();
        if (message.contains(u"job queue") && spot[u"could_change_answer"].toBool() == couldChangeAnswer)
            return message;
    }
    return {};
}

/// The keys that arq leaves for a job that was started ten minutes ago.
JobCommands arqJob(const QByteArray& id, const QByteArray& record)
{
    return { { "SET", "arq:in-progress:" + id, "1", "EX", "13800" }, { "SET", "arq:job:" + id, record, "EX", "80000" },
        { "SET", "arq:retry:" + id, "1", "EX", "87800" }, { "ZADD", "arq:queue", epochMsAgo(600), id } };
}

/// RQ writes microseconds.
QByteArray rqTimeAgo(int seconds)
{
    return QDateTime::currentDateTimeUtc().addSecs(-seconds).toString(Qt::ISODate).toLatin1().replace("Z", ".123456Z");
}

QByteArray pickledArqJob()
{
    return QByteArray::fromHex("80047d94288c0174944e8c0166948c0e") + "import_catalog" + QByteArray::fromHex("948c0161");
}

} // namespace

/// A diagnosis reads what job libraries record, and an action treats one lock as one lock.
class JobRecordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init()
    {
        leave({ { "ACL", "SETUSER", "default", "+@all", "allkeys" }, { "FLUSHALL" }, { "CONFIG", "RESETSTAT" } });
    }
    void stalledJobsOutlastTheirLocks();
    void healthyQueuesGiveNoLead();
    void aLockIsFoundByItsJobsName_data();
    void aLockIsFoundByItsJobsName();
    void aListReadsNoJobRecord();
    void theReadsAreCapped();
    void aStallIsFoundInABusyBullQueue_data();
    void aStallIsFoundInABusyBullQueue();
    void aBullQueueWithoutWorkersIsFound();
    void anRqJobIsJudgedByItsLastTry();
    void aJobWithManyFieldsIsRead();
    void everyQueueIsRead();
    void aNamedQueueIsReadFirst();
    void anUnreadableQueueIsABlindSpot();
    void payloadsAreNotDownloaded();
    void largeReturnValuesEndTheReading();
    void anEventIsReadOnceAndRemembered();
    void onlyTheNamedPartOfAMultiLockIsReleased();
    void copiesInAClusterAreOneLock();
    void anArqJobIsComparedOnlyWithItsKind();

private:
    enum class Until : quint8 { AllQueuesRead, FirstRoundRead };

    void leave(const JobCommands& commands)
    {
        for (const QByteArrayList& command : commands)
            m_cli->ask(command);
    }
    CliResult run(const QByteArray& line) { return m_cli->run(QString::fromUtf8(line).split(u' ')); }
    CliResult diagnose(const QByteArray& more, Until until = Until::AllQueuesRead);
    int calls(const QByteArray& command) { return commandCallsIn(m_cli->ask({ "INFO", "commandstats" }), command); }
    void leaveStalledJobs();
    void leaveBusyBullQueue(const QByteArray& queue, int jobs, bool hasEvents, bool keepsJobs, bool hasStall);
    void leaveLongQueues(int count);
    qint64 bytesSent() { return infoNumber(m_cli->ask({ "INFO", "stats" }), "total_net_output_bytes"); }

    std::unique_ptr<CliFixture> m_cli;
};

/// Presses Enter once the records are read. Unlike a signal, Enter lets the diagnosis read its facts and exit normally.
CliResult JobRecordsTest::diagnose(const QByteArray& more, Until until)
{
    const QString report = m_cli->path(QStringLiteral("report"));
    const QStringList redirected { QStringLiteral("-c"), QStringLiteral(R"(exec "$@" > "$0")"), report, cliPath() };
    const QStringList arguments
        = QString::fromUtf8(QByteArray("diagnose --no-trace --duration 2m " + more)).split(u' ');
    PseudoTerminal terminal(120, 40);
    const auto process
        = terminal.start(QStringLiteral("/bin/sh"), redirected + arguments, m_cli->progressEnvironment());

    const bool isRead = terminal.waitFor(
        until == Until::AllQueuesRead ? "watching unread_job_queues=0" : "watching unread_job_queues=");
    if (!isRead)
        QTest::qFail(terminal.output().right(500).constData(), __FILE__, __LINE__);

    terminal.type("\n");
    CliResult result = CliFixture::finish(*process);
    result.out = fileContents(report);
    return result;
}

void JobRecordsTest::leaveStalledJobs()
{
    leave({ { "SET", "bull:audit:id", "1" }, { "ZADD", "bull:audit:failed", epochMsAgo(60), "1" },
        { "HSET", "bull:audit:1", "name", "weekly-scan", "stalledCounter", "2", "data", "hunter2" },
        { "SET", "shop:mail:stalled-check", epochMsAgo(0), "EX", "30" },
        { "ZADD", "shop:mail:completed", epochMsAgo(60), "7" }, { "HSET", "shop:mail:7", "name", "send", "stc", "1" },
        { "SET", "bull:video:id", "3" }, { "LPUSH", "bull:video:active", "3" },
        { "HSET", "bull:video:3", "name", "encode", "processedOn", epochMsAgo(90) },
        { "ZADD", "rq:wip:default", epochSecondsAgo(30), "a1:e1" },
        { "HSET", "rq:job:a1", "description", "shop.export('hunter2')" },
        { "ZADD", "rq:failed:default", epochSecondsAgo(-86'400), "a0" },
        { "HSET", "rq:job:a0", "ended_at", "", "last_heartbeat", rqTimeAgo(100) },
        { "ZADD", "asynq:{low}:lease", epochSecondsAgo(30), "t1" },
        { "HSET", "asynq:{low}:t:t1", "msg", "\x0a\x05purge\x12\x07hunter2", "state", "active", "unique_key",
            "asynq:{low}:unique:purge:d41d8cd9" },
        { "ZADD", "asynq:{mail}:retry", epochSecondsAgo(-30), "t2" },
        { "HSET", "asynq:{mail}:t:t2", "msg", "\012\004send:\031asynq: task lease expired", "state", "retry" },
        { "SET", "asynq:{default}:unique:remind:c6d19f0d", "deleted-task", "EX", "86400" },
        { "SET", "arq:queue:health-check", "Dec-30 00:21:46 j_complete=0 j_ongoing=0 queued=1", "EX", "3500" } });
    leave(arqJob("1b6c", pickledArqJob()));
}

void JobRecordsTest::stalledJobsOutlastTheirLocks()
{
    leaveStalledJobs();
    const QStringList expected = QStringLiteral("arq:in-progress:1b6c asynq:{default}:unique:remind:c6d19f0d "
                                                "asynq:{low}:unique:purge:d41d8cd9 bull:audit:1:lock "
                                                "bull:video:3:lock rq:job:a0 shop:mail:7:lock")
                                     .split(u' ');
    QCOMPARE(leadWords(diagnose("--json")).join(u' '), u"job_record " + expected.join(u" job_record "));
    const QByteArray text = diagnose("--verbose").out;
    for (const char* word : { "weekly-scan", "lockDuration", "purge", "import_catalog" })
        QVERIFY2(text.contains(word), word);
    QVERIFY2(!text.contains("hunter2"), text.constData());
    QVERIFY(leadWords(diagnose("--json shop.export")).contains(u"job_record rq:job:a1"));
    QCOMPARE(leadWords(diagnose("--json weeklyScan")).count(u"job_record bull:audit:1:lock"), 1);
}

void JobRecordsTest::healthyQueuesGiveNoLead()
{
    leave(
        { { "SET", "bull:audit:id", "3" }, { "ZADD", "bull:audit:failed", epochMsAgo(60), "1", epochMsAgo(9000), "2" },
            { "HSET", "bull:audit:1", "name", "scan", "stacktrace", "7" }, { "HSET", "bull:audit:2", "stc", "2" },
            { "LPUSH", "bull:audit:active", "3" }, { "HSET", "bull:audit:3", "processedOn", epochMsAgo(3) },
            { "SET", "bull:audit:3:lock", "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:1", "EX", "30" },
            { "SET", "stat:stalled-check", "1" }, { "SET", "stat:failed", "12" },
            { "ZADD", "rq:wip:default", epochSecondsAgo(-60), "a1:e1", "+inf", "a2:e2" },
            { "ZADD", "rq:failed:default", epochSecondsAgo(-86'400), "a0" },
            { "HSET", "rq:job:a0", "ended_at", rqTimeAgo(90), "last_heartbeat", rqTimeAgo(100) },
            { "ZADD", "asynq:{low}:lease", epochSecondsAgo(-30), "t1" },
            { "SET", "asynq:{low}:unique:remind:c6d19f0d", "t1", "EX", "86400" },
            { "HSET", "asynq:{low}:t:t1", "state", "active" } });
    const CliResult diagnosis = diagnose("--json");
    QCOMPARE(diagnosis.json().value(u"lock_count").toInt(), 2);
    QCOMPARE(leadWords(diagnosis), QStringList());
    QVERIFY(calls("zrange") > 0);
}

void JobRecordsTest::aLockIsFoundByItsJobsName_data()
{
    QTest::addColumn<QByteArray>("record");
    QTest::newRow("pickle") << pickledArqJob();
    QTest::newRow("MessagePack") << QByteArray(QByteArray::fromHex("85a174c0a166ae") + "import_catalog\xa1\x61");
    QTest::newRow("JSON") << QByteArray(R"({"t": null, "f": "import_catalog", "a": [12]})");
}

void JobRecordsTest::aLockIsFoundByItsJobsName()
{
    QFETCH(QByteArray, record);
    leave(arqJob("539f", record));
    leave({ { "SET", "arq:queue:health-check", "Dec-30 00:21:46 j_complete=0 j_ongoing=1 queued=1", "EX", "3500" } });
    const CliResult diagnosis = diagnose("--json import-catalog");
    const QJsonValue group = diagnosis.json().value(u"groups")[0];
    QVERIFY2(group[u"related"].toBool(), diagnosis.out.constData());
    QCOMPARE(leadWords(diagnosis), QStringList { QStringLiteral("open_hold arq:in-progress:539f") });
    QVERIFY(std::abs(group[u"oldest_hold_ms"].toInteger() - 600'000) < 60'000);
}

void JobRecordsTest::aListReadsNoJobRecord()
{
    leaveStalledJobs();
    const auto reads = [this] { return calls("zrange") + calls("lrange") + calls("hscan") + calls("getrange"); };
    QCOMPARE(run("list").status, 0);
    const int withQueues = reads();
    // The same keys under names that no reader knows.
    for (const char* key :
        { "rq:wip:default", "rq:failed:default", "asynq:{low}:lease", "asynq:{mail}:retry", "bull:audit:id" })
        m_cli->ask({ "RENAME", key, QByteArray("x") + key });
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    QCOMPARE(run("list").status, 0);
    QCOMPARE(reads(), withQueues);
}

/// Queues of Bull that take about 200 commands each.
void JobRecordsTest::leaveLongQueues(int count)
{
    const QByteArray script = "for q = 1, ARGV[2] do local p = 'bull:q' .. q .. ':' redis.call('SET', p .. 'id', 200) "
                              "for j = 1, 100 do redis.call('ZADD', p .. 'failed', ARGV[1], j) "
                              "redis.call('ZADD', p .. 'completed', ARGV[1], 100 + j) end end";
    m_cli->ask({ "EVAL", script, "0", epochMsAgo(1), QByteArray::number(count) });
}

void JobRecordsTest::theReadsAreCapped()
{
    leaveLongQueues(100);
    const CliResult diagnosis = diagnose("--json", Until::FirstRoundRead);
    QCOMPARE(diagnosis.status, 0);
    // Without the jobs' hashes, only the reader of the queues sends this command.
    QVERIFY(calls("hscan") > 0);
    QVERIFY2(calls("hscan") < 100 * 200 / 2, QByteArray::number(calls("hscan")).constData());
    QVERIFY2(queueSpot(diagnosis, true).contains(u"bull:q"), diagnosis.out.constData());
    QVERIFY(!diagnosis.json().value(u"complete").toBool());
}

/// The first job ran a minute ago, and all others have ended since.
void JobRecordsTest::leaveBusyBullQueue(
    const QByteArray& queue, int jobs, bool hasEvents, bool keepsJobs, bool hasStall)
{
    const auto flag = [](bool isSet) { return QByteArray(isSet ? "1" : "0"); };
    m_cli->ask({ "EVAL", R"(
        local q, at = ARGV[1], tonumber(ARGV[2])
        local function log(...)
            at = at + 1
            if ARGV[4] == '1' then redis.call('XADD', q .. 'events', string.format('%d-0', at), 'event', ...) end
        end
        redis.call('SET', q .. 'id', ARGV[3])
        for id = 1, ARGV[3] do
            local name, stalls = id == 1 and 'send-invoice' or 'other', id == 1 and ARGV[6] or '0'
            log('added', 'jobId', id, 'name', name)
            log('active', 'jobId', id, 'prev', 'waiting')
            if stalls == '1' then log('stalled', 'jobId', id) end
            log('completed', 'jobId', id, 'returnvalue', 'stalled', 'prev', 'active')
            if ARGV[5] == '1' then
                redis.call('HSET', q .. id, 'name', name, 'stalledCounter', stalls)
                redis.call('ZADD', q .. 'completed', string.format('%d', at), id)
            end
        end)",
        "0", queue, epochMsAgo(60), QByteArray::number(jobs), flag(hasEvents), flag(keepsJobs), flag(hasStall) });
}

void JobRecordsTest::aStallIsFoundInABusyBullQueue_data()
{
    QTest::addColumn<int>("jobs");
    QTest::addColumn<bool>("hasEvents");
    QTest::addColumn<bool>("keepsJobs");
    QTest::addColumn<bool>("mayReadEvents");
    QTest::newRow("BullMQ") << 300 << true << true << true;
    QTest::newRow("removeOnComplete") << 1000 << true << false << true;
    QTest::newRow("without XREVRANGE") << 50 << true << true << false;
    QTest::newRow("Bull") << 50 << false << true << true;
}

void JobRecordsTest::aStallIsFoundInABusyBullQueue()
{
    QFETCH(int, jobs);
    QFETCH(bool, hasEvents);
    QFETCH(bool, keepsJobs);
    QFETCH(bool, mayReadEvents);
    leaveBusyBullQueue("bull:mail:", jobs, hasEvents, keepsJobs, true);
    leaveBusyBullQueue("bull:healthy:", jobs, hasEvents, keepsJobs, false);
    if (!mayReadEvents)
        m_cli->ask({ "ACL", "SETUSER", "default", "-xrevrange" });

    const CliResult diagnosis = diagnose("--json");
    QCOMPARE(leadWords(diagnosis), QStringList { QStringLiteral("job_record bull:mail:1:lock") });
    QVERIFY(diagnose("--verbose").out.contains("send-invoice"));
    QCOMPARE(queueSpot(diagnosis, true), QString());
    QCOMPARE(queueSpot(diagnosis, false).isEmpty(), mayReadEvents);
}

void JobRecordsTest::aBullQueueWithoutWorkersIsFound()
{
    // The second prefix belongs to an application that only uses some of the same names.
    for (const QByteArray& queue : QByteArrayList { "shop:mail:", "order:7:" }) {
        leave({ { "HSET", queue + "meta", "opts.maxLenEvents", "10000" }, { "LPUSH", queue + "active", "3" },
            { "XADD", queue + "events", "*", "event", "active", "jobId", "3" },
            { "HSET", queue + "3", "name", "send", "processedOn", epochMsAgo(90) } });
    }
    leave({ { "SET", "shop:mail:id", "3" } });
    QCOMPARE(leadWords(diagnose("--json")), QStringList { QStringLiteral("job_record shop:mail:3:lock") });
}

void JobRecordsTest::anRqJobIsJudgedByItsLastTry()
{
    const auto failed = [this](const QByteArray& prefix, const QByteArray& id, int endedAgo, const char* status) {
        leave({ { "SADD", prefix + ":queues", prefix + ":queue:default" },
            { "ZADD", prefix + ":failed:default", epochSecondsAgo(endedAgo - 86'400), id },
            { "HSET", prefix + ":job:" + id, "status", status, "started_at", rqTimeAgo(180), "ended_at",
                rqTimeAgo(endedAgo), "last_heartbeat", rqTimeAgo(120) } });
    };
    failed("rq", "killed", 190, "failed");
    failed("{shop}:jobs", "killed", 190, "failed");
    failed("healthy", "stopped", 190, "stopped");
    for (const char* prefix : { "rq", "healthy" }) {
        for (int i = 0; i < 20; ++i)
            failed(prefix, "raised" + QByteArray::number(i), 100, "failed");
    }
    leave({ { "SADD", "resque:queues", "default" } });

    const CliResult diagnosis = diagnose("--json");
    QCOMPARE(leadWords(diagnosis).join(u' '), u"job_record rq:job:killed job_record {shop}:jobs:job:killed");
    QCOMPARE(queueSpot(diagnosis, true) + queueSpot(diagnosis, false), QString());
}

void JobRecordsTest::aJobWithManyFieldsIsRead()
{
    for (const QByteArray& queue : QByteArrayList { "bull:audit:", "bull:healthy:" }) {
        leave({ { "SET", queue + "id", "1" }, { "ZADD", queue + "failed", epochMsAgo(60), "1" },
            { "EVAL", "for i = 1, 50000 do redis.call('HSET', KEYS[1], 'f' .. i, 1) end", "1", queue + "1" } });
    }
    leave({ { "HSET", "bull:audit:1", "name", "scan", "stc", "2" } });
    QCOMPARE(leadWords(diagnose("--json")), QStringList { QStringLiteral("job_record bull:audit:1:lock") });

    m_cli->ask({ "ACL", "SETUSER", "default", "-hmget" });
    QVERIFY(queueSpot(diagnose("--json", Until::FirstRoundRead), true).contains(u"bull:audit"));
}

void JobRecordsTest::everyQueueIsRead()
{
    for (int i = 0; i < 59; ++i)
        leave({ { "SET", "bull:tenant" + QByteArray::number(i) + ":id", "1" } });
    leaveBusyBullQueue("bull:webhooks:", 1, false, true, true);
    const CliResult diagnosis = diagnose("--json");
    QCOMPARE(leadWords(diagnosis), QStringList { QStringLiteral("job_record bull:webhooks:1:lock") });
    QCOMPARE(queueSpot(diagnosis, true), QString());
}

void JobRecordsTest::aNamedQueueIsReadFirst()
{
    leaveLongQueues(100);
    leaveBusyBullQueue("bull:webhooks:", 1, false, true, true);
    const CliResult diagnosis = diagnose("--json --name webhooks", Until::FirstRoundRead);
    QCOMPARE(leadWords(diagnosis), QStringList { QStringLiteral("job_record bull:webhooks:1:lock") });
    QVERIFY(!queueSpot(diagnosis, true).isEmpty());
}

void JobRecordsTest::anUnreadableQueueIsABlindSpot()
{
    leaveBusyBullQueue("bull:audit:", 1, false, true, false);
    leaveBusyBullQueue("bull:mail:", 1, false, true, true);
    m_cli->ask({ "ACL", "SETUSER", "default", "resetkeys", "~bull:mail:*", "~bull:audit:id" });
    const CliResult diagnosis = diagnose("--json", Until::FirstRoundRead);
    QCOMPARE(leadWords(diagnosis), QStringList { QStringLiteral("job_record bull:mail:1:lock") });
    QVERIFY2(queueSpot(diagnosis, true).endsWith(u"bull:audit"), diagnosis.out.constData());
}

void JobRecordsTest::payloadsAreNotDownloaded()
{
    const QByteArray payload(3000, 'x');
    constexpr int archivedTasks = 50;
    leave({ { "ZADD", "asynq:{low}:lease", epochSecondsAgo(30), "t1" }, { "HSET", "asynq:{low}:t:t1", "msg", payload },
        { "ZADD", "asynq:{low}:archived", epochSecondsAgo(7200), "t2" } });
    for (int i = 0; i < archivedTasks; ++i) {
        const QByteArray id = QByteArray::number(i);
        leave({ { "ZADD", "asynq:{mail}:archived", epochSecondsAgo(30), id },
            { "HSET", "asynq:{mail}:t:" + id, "msg", payload } });
    }

    const qint64 before = bytesSent();
    const CliResult diagnosis = diagnose("--json");
    QVERIFY(bytesSent() - before < archivedTasks * payload.size());
    QCOMPARE(calls("hscan") + calls("hmget") + calls("hget"), 1); // for `unique_key`
    QCOMPARE(leadWords(diagnosis).join(u' '), u"job_record asynq:{low}:t:t1");
    QCOMPARE(queueSpot(diagnosis, false), u"1 job queue was read only in part: asynq:{mail}");
}

void JobRecordsTest::largeReturnValuesEndTheReading()
{
    leave({ { "SET", "bull:pdf:id", "300" },
        { "EVAL",
            "for i = 1, 300 do redis.call('XADD', KEYS[1], '*', 'event', 'completed', 'jobId', i, 'returnvalue', "
            "string.rep('x', 100000)) end",
            "1", "bull:pdf:events" } });
    const qint64 before = bytesSent();
    const CliResult diagnosis = diagnose("--json");
    QVERIFY(bytesSent() - before < 4'000'000);
    QCOMPARE(leadWords(diagnosis), QStringList());
    QVERIFY2(queueSpot(diagnosis, false).endsWith(u"bull:pdf"), diagnosis.out.constData());
}

void JobRecordsTest::anEventIsReadOnceAndRemembered()
{
    leaveBusyBullQueue("bull:mail:", 500, true, false, true);
    Connection connection(m_cli->server().spec(), std::make_shared<CommandGate>(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());

    QueueRecords records;
    QList<qint64> bytes;
    for (int reading = 1; reading <= 2; ++reading) {
        readRepeatedly(
            connection,
            [&records, previous = records](
                JobReads& reads) { records = bullJobStore().readQueue(reads, "bull:mail:", previous); },
            [&bytes](const JobReads& reads) { bytes += reads.bytes(); });
        QTRY_COMPARE(bytes.size(), reading);
        QCOMPARE(records.stalled.size(), 1);
        QCOMPARE(records.stalled.constFirst().name, u"send-invoice");
    }
    QVERIFY(bytes.at(1) < bytes.at(0) / 100);
}

void JobRecordsTest::onlyTheNamedPartOfAMultiLockIsReleased()
{
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    const auto hold = [this](const QByteArray& key, const QByteArray& holder, const char* ttlMs) {
        leave({ { "HSET", key, holder, "1" }, { "PEXPIRE", key, ttlMs } });
    };
    const auto leftAfter = [&](const char* ttlMs, const QByteArray& option) {
        hold("account:17", thread, ttlMs);
        hold("account:42", thread, ttlMs);
        hold("account:1", thread + '2', ttlMs);
        hold("account:2", thread, "90000");
        run("force-release account:17 --any-token --yes --reason dead --watch-after 0" + option);
        QByteArrayList keys = m_cli->ask({ "KEYS", "*" }).split(' ');
        std::ranges::sort(keys);
        return keys.join(' ');
    };
    QCOMPARE(leftAfter("600000", {}), "account:1 account:2 account:42");
    QCOMPARE(leftAfter("600000", " --only-named"), "account:1 account:2 account:42");
    QCOMPARE(leftAfter("30000", {}), "account:1 account:2 account:42");
}

void JobRecordsTest::copiesInAClusterAreOneLock()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray uri = " --uri redis-cluster://" + cluster.nameOf(0).toUtf8();
    const QByteArrayList copies { "rueidislock:0:run", "rueidislock:1:run", "rueidislock:2:run" };
    for (const char* selection : { "rueidislock:1:run", "--match rueidislock:*" }) {
        for (const QByteArray& key : copies)
            cluster.set(cluster.ownerOf(key), key, QByteArray(24, '\x81'));
        QCOMPARE(run("list --json" + uri).json().value(u"locks").toArray().size(), 1);
        const CliResult released = run(
            QByteArray("force-release --any-token --yes --reason dead --watch-after 0 --json ") + selection + uri);
        QVERIFY2(released.status == 0, QByteArray(released.out + released.err).constData());
        for (const QJsonArray all = released.json().value(u"results").toArray(); const QJsonValue& result : all)
            QVERIFY2(result[u"left"].toArray().isEmpty(), released.out.constData());
        for (const QByteArray& key : copies)
            QCOMPARE(cluster.servers().run(cluster.ownerOf(key), { "TYPE", key }).text, "none");
    }
}

void JobRecordsTest::anArqJobIsComparedOnlyWithItsKind()
{
    for (const bool isAlike : { true, false }) {
        leave({ { "FLUSHALL" } });
        leave(arqJob("539f", pickledArqJob()));
        const QByteArray lock = "arq:in-progress:539f";
        leave({ { "RESTORE", lock, "13800000", m_cli->ask({ "DUMP", lock }), "REPLACE", "IDLETIME", "600" },
            { "SET", "arq:job:77aa", isAlike ? pickledArqJob() : QByteArray(R"({"f": "send_receipt"})") },
            { "ZADD", "arq:queue", epochMsAgo(0), "77aa" } });
        m_cli->setEnvironment(QStringLiteral("XDG_DATA_HOME"), m_cli->path(QString::number(int(isAlike))));
        // The rule needs 15 s of silence, and its warning ends the diagnosis.
        const QString duration = isAlike ? QStringLiteral("45s") : QStringLiteral("19s");
        const auto process = m_cli->start(QString(u"diagnose --no-trace --json --duration " + duration).split(u' '));
        // Short jobs follow each other until the diagnosis ends.
        for (int job = 100; !process->waitForFinished(250) && job < 400; ++job) {
            leave({ { "DEL", "arq:in-progress:" + QByteArray::number(job - 1) },
                { "SET", "arq:in-progress:" + QByteArray::number(job), "1", "EX", "14400" } });
        }
        const CliResult result = CliFixture::finish(*process);
        QVERIFY2(result.out.contains("longer_than_peers") == isAlike, result.out.constData());
    }
}

QTEST_GUILESS_MAIN(JobRecordsTest)
#include "tst_jobrecords.moc"
