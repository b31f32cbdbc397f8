// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"
#include "support/timetoken.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr const char* evidenceToken = "5f0c2a9e7b1d4c3aa6e8d0b2f4a61c37";

QByteArrayList keysListedIn(const CliResult& result)
{
    QByteArrayList keys;
    const QJsonArray locks = result.json().value(u"locks").toArray();
    for (const QJsonValue& lock : locks)
        keys += lock[u"key"].toString().toUtf8();
    std::sort(keys.begin(), keys.end());
    return keys;
}

} // namespace

/// What the CLI finds out about a lock without a trace.
class CliEvidenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_alerts = std::make_unique<AlertFixture>(cliPath()); }
    void cleanup() { m_alerts.reset(); }
    void pollingRaisesAnAlert();
    void forcedHoldsAreNotLearned();
    void theAgeSurvivesARestartOfTheRecorder();
    void aHugeTtlIsNoRenewal();
    void aTimeInTheTokenIsItsAge();
    void jobsAreNamedWithoutTheirArguments();
    void aDigestLeadsToItsLock();
    void theLocksOfOneProcessAreFound();

private:
    QByteArray ask(const QList<QByteArray>& command) { return m_alerts->cli().ask(command); }
    CliResult run(const QByteArrayList& arguments)
    {
        QStringList words;
        for (const QByteArray& argument : arguments)
            words += QString::fromUtf8(argument);
        return m_alerts->cli().run(words);
    }
    QByteArrayList listed(const QByteArray& filter)
    {
        return keysListedIn(run({ "list", "--json", "--filter", filter }));
    }
    /// The saved hold times.
    QByteArray learned() const
    {
        const QFileInfoList files
            = QDir(m_alerts->recordingsFolder()).entryInfoList({ QStringLiteral("*.holds.json") });
        QFile file(files.value(0).filePath());
        return !files.isEmpty() && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::unique_ptr<AlertFixture> m_alerts;
};

void CliEvidenceTest::pollingRaisesAnAlert()
{
    for (const char* key : { "lock:session", "lock:backup" })
        ask({ "SET", key, evidenceToken, "EX", "3000" });
    QTimer waiter;
    connect(&waiter, &QTimer::timeout, this, [this] { ask({ "SET", "lock:session", "waiter", "NX", "EX", "3000" }); });
    waiter.start(50ms);
    m_alerts->writeRules("[rule polled]\nfor = 0\n");
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("polled"), QStringList { QStringLiteral("lock:session") }, 60'000);
}

void CliEvidenceTest::forcedHoldsAreNotLearned()
{
    for (const char* key : { "lock:forced:1", "lock:forced:2", "lock:finished:1" })
        ask({ "SET", key, timeToken(20s) });
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30'000);
    for (const char* key : { "lock:forced:1", "lock:forced:2" })
        QCOMPARE(
            run({ "force-release", key, "--any-token", "--yes", "--reason", "x", "--watch-after", "0ms" }).status, 0);
    ask({ "DEL", "lock:finished:1" });
    QTRY_VERIFY_WITH_TIMEOUT(learned().contains("lock:finished"), 30'000);
    QVERIFY2(!learned().contains("lock:forced"), learned().constData());
}

void CliEvidenceTest::theAgeSurvivesARestartOfTheRecorder()
{
    m_alerts->writeRules("[rule seen]\nfilter = lock:* held>2s\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30'000);
    for (const char* key : { "lock:same", "lock:again" })
        ask({ "SET", key, evidenceToken, "EX", "3000" });
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("seen").size(), 2, 30'000);
    m_alerts->stopRecorder();
    // Neither the alerts' memory nor the idle time knows the age now.
    const QDir folder(m_alerts->recordingsFolder());
    for (const QString& name : folder.entryList({ QStringLiteral("*.json") }))
        QVERIFY(QFile::remove(folder.filePath(name)));
    ask({ "GET", "lock:same" });
    ask({ "SET", "lock:again", evidenceToken, "EX", "3000" });
    const qint64 restartedMs = QDateTime::currentMSecsSinceEpoch();
    m_alerts->startRecorder();
    const auto acquiredMs = [this](const char* key) {
        const QJsonObject now = run({ "list", "--json", "--at", "now", "--filter", key }).json();
        const QJsonValue lock = now.value(u"locks").toArray().at(0);
        const auto timeOf = [&lock](const char16_t* field) {
            return QDateTime::fromString(lock[QStringView(field)].toString(), Qt::ISODateWithMs).toMSecsSinceEpoch();
        };
        return lock.isObject() ? timeOf(u"first_seen") : 0;
    };
    QTRY_VERIFY_WITH_TIMEOUT(acquiredMs("lock:again") >= restartedMs, 30'000);
    QTRY_VERIFY_WITH_TIMEOUT(acquiredMs("lock:same") > 0 && acquiredMs("lock:same") < restartedMs - 1500, 30'000);
    QVERIFY(acquiredMs("lock:again") >= restartedMs);
}

void CliEvidenceTest::aHugeTtlIsNoRenewal()
{
    ask({ "SET", "lock:report", evidenceToken, "EX", "19999999845" });
    ask({ "HSET", "orders", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    ask({ "EXPIRE", "orders", "31536000000" });
    const QJsonArray locks = run({ "list", "--json", "--duration", "3s" }).json().value(u"locks").toArray();
    QCOMPARE(locks.size(), 2);
    for (const QJsonValue& lock : locks)
        QCOMPARE(lock[u"renewals"].toInt(-1), 0);
}

void CliEvidenceTest::aTimeInTheTokenIsItsAge()
{
    const QByteArray time = QDateTime::currentDateTimeUtc().addSecs(-2400).toString(Qt::ISODateWithMs).toLatin1();
    ask({ "SET", "lock:a", time + "::0694af1c-3f9e-4f9f-9544-a373b47b98a1" });
    ask({ "SET", "lock:b", time });
    ask({ "SET", "lock:c", "web-1:4711|" + time });
    ask({ "SET", "lock:local", time.chopped(1) });
    QCOMPARE(listed("held>15m"), (QByteArrayList { "lock:a", "lock:b", "lock:c" }));
    for (const char* key : { "lock:a", "lock:b" })
        QCOMPARE(run({ "show", key, "--json" }).json().value(u"owner").toObject().keys(),
            QStringList { QStringLiteral("created_at") });
    QCOMPARE(run({ "show", "lock:c", "--json" }).json().value(u"owner")[u"host"].toString(), u"web-1");
    QVERIFY(run({ "show", "lock:local", "--json" }).json().value(u"owner").toObject().isEmpty());
}

void CliEvidenceTest::jobsAreNamedWithoutTheirArguments()
{
    const QByteArray job = "5d1c9a07be34f2680ac7e913";
    const QByteArray eight = "uniquejobs:" + QByteArray(32, '8');
    const QByteArray nine = "uniquejobs:" + QByteArray(32, '9');
    ask({ "HSET", eight + ":LOCKED", job, "1766110321.5" });
    ask({ "SET", eight + ":INFO", R"({"worker":"InvoiceJob","lock_args":["secret)" + QByteArray(3000, 'x') + "\"]}" });
    ask({ "HSET", nine + ":LOCKED", job, R"({"lock_args":[{"worker":"secret"}],"worker":"MailJob"})" });
    ask({ "SET", "bull:mail:7:lock", "0694af1c-3f9e-4f9f-9544-a373b47b98a1:3", "EX", "300" });
    ask({ "HSET", "bull:mail:7", "data", R"({"to":"secret"})", "name", "welcome" });
    for (const auto& [key, name] :
        { std::pair(QByteArray(eight + ":LOCKED"), "InvoiceJob"), std::pair(QByteArray(nine + ":LOCKED"), "MailJob"),
            std::pair(QByteArray("bull:mail:7:lock"), "welcome") }) {
        const CliResult shown = run({ "show", key, "--json" });
        QCOMPARE(shown.json().value(u"owner")[u"job_name"].toString(), QLatin1StringView(name));
        QVERIFY(!shown.out.contains("secret"));
        QCOMPARE(listed(name), QByteArrayList { key });
        QVERIFY(run({ "list" }).out.contains(name));
    }
    const CliResult all = run({ "list", "--json" });
    QVERIFY(all.out.contains("InvoiceJob") && !all.out.contains("secret"));
}

void CliEvidenceTest::aDigestLeadsToItsLock()
{
    const QByteArray job = "5d1c9a07be34f2680ac7e913";
    const QByteArray eight = "uniquejobs:" + QByteArray(32, '8');
    const QByteArray nine = "app:uniquejobs:" + QByteArray(32, '9') + ":RUN";
    ask({ "SET", eight, job });
    for (const QByteArray& digest : { eight, nine }) {
        ask({ "HSET", digest + ":LOCKED", job, "1766110321.5" });
        QCOMPARE(run({ "show", digest, "--json" }).json().value(u"key").toString().toUtf8(), digest + ":LOCKED");
        QCOMPARE(
            run({ "force-release", digest, "--any-token", "--yes", "--reason", "x", "--watch-after", "0ms" }).status,
            0);
        QCOMPARE(ask({ "EXISTS", digest, digest + ":LOCKED" }), "0");
    }
}

void CliEvidenceTest::theLocksOfOneProcessAreFound()
{
    const QByteArray client = "8743c9c0-0795-4907-87fd-6c719a6b4586";
    ask({ "SET", "lock:py:1", timeToken(1s) });
    ask({ "SET", "lock:py:2", timeToken(9s) });
    ask({ "SET", "lock:py:other", timeToken(1s).replace("900202fc", "911102fc") });
    ask({ "SET", "lock:pid:1", "web-1:4711:main" });
    ask({ "SET", "lock:pid:2", "web-1:4711:pool" });
    ask({ "SET", "lock:pid:other", "web-1:47110:main" });
    ask({ "HSET", "java:1", client + ":1", "1" });
    ask({ "HSET", "java:2", client + ":2", "1" });
    QCOMPARE(listed("holder==process/900202fc00000001"), (QByteArrayList { "lock:py:1", "lock:py:2" }));
    QCOMPARE(listed("holder==process/web-1:4711"), (QByteArrayList { "lock:pid:1", "lock:pid:2" }));
    QCOMPARE(listed("holder==process/" + client), (QByteArrayList { "java:1", "java:2" }));
}

QTEST_GUILESS_MAIN(CliEvidenceTest)
#include "tst_clievidence.moc"
