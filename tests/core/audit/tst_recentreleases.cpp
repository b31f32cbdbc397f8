// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/recentreleases.h"

#include "audit/auditappender.h"
#include "audit/auditlog.h"
#include "support/testsupport.h"

#include <QTemporaryDir>

using namespace lockscope;

class RecentReleasesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void finishedReleasesAreNotReadAgain();
    void aRunningReleaseGetsItsOutcome();
    void aReleaseIsTakenOnce();
    void oldReleasesAreForgotten();
    void aReplacedLogIsReadFromItsStart();

private:
    [[nodiscard]] QString file() const { return m_folder->filePath(QStringLiteral("audit.sqlite")); }
    QList<qint64> begin(const QByteArrayList& keys);
    void finish(const QList<qint64>& ids, const QByteArray& result = "released");
    /// Returns the number of entries that were read, or -1 if the log was replaced.
    qsizetype update(qint64 laterMs = 0);
    std::optional<AuditEntry> take(const QByteArray& key)
    {
        return m_releases.take(key, [](const AuditEntry&) { return true; });
    }

    std::optional<QTemporaryDir> m_folder;
    RecentReleases m_releases;
};

void RecentReleasesTest::init()
{
    m_folder.emplace();
    m_releases = {};
}

QList<qint64> RecentReleasesTest::begin(const QByteArrayList& keys)
{
    QList<AuditIntent> intents;
    for (const QByteArray& key : keys) {
        AuditIntent& intent = intents.emplace_back();
        intent.action = auditaction::forceRelease;
        intent.key = key;
    }
    return AuditAppender(file()).appendIntents(intents).value_or(QList<qint64>());
}

void RecentReleasesTest::finish(const QList<qint64>& ids, const QByteArray& result)
{
    QList<AuditOutcome> outcomes;
    for (const qint64 id : ids) {
        AuditOutcome& outcome = outcomes.emplace_back();
        outcome.intentId = id;
        outcome.outcome = result;
    }
    QVERIFY(AuditAppender(file()).appendOutcomes(outcomes));
}

qsizetype RecentReleasesTest::update(qint64 laterMs)
{
    const AuditQuery query = m_releases.beginUpdate(QDateTime::currentMSecsSinceEpoch() + laterMs);
    const QList<AuditEntry> entries = AuditLog(file()).entries(query).value_or(QList<AuditEntry>());
    return m_releases.finishUpdate(entries) ? entries.size() : -1;
}

void RecentReleasesTest::finishedReleasesAreNotReadAgain()
{
    finish(begin({ "a", "b", "c", "d" }));
    QCOMPARE(update(), 4);

    // The last known entry shows that the log is the same.
    finish(begin({ "e" }));
    QCOMPARE(update(), 2);
    for (const char* key : { "a", "b", "c", "d", "e" })
        QVERIFY(take(key));
    QVERIFY(m_releases.isEmpty());
}

void RecentReleasesTest::aRunningReleaseGetsItsOutcome()
{
    const QList<qint64> running = begin({ "a" });
    finish(begin({ "b" }));
    update();

    finish(running, "refused");
    update();
    QCOMPARE(take("a").value_or(AuditEntry()).outcome, u"refused");
    QVERIFY(!take("a"));
}

void RecentReleasesTest::aReleaseIsTakenOnce()
{
    const QList<qint64> running = begin({ "a" });
    update();
    QVERIFY(!m_releases.take("a", [](const AuditEntry&) { return false; }));
    QVERIFY(take("a"));

    finish(running);
    QCOMPARE(update(), 1);
    QVERIFY(!take("a"));
}

void RecentReleasesTest::oldReleasesAreForgotten()
{
    finish(begin({ "a" }));
    begin({ "never finished" });
    QCOMPARE(update(), 2);

    QCOMPARE(update(2 * RecentReleases::keptMs), 0);
    QVERIFY(m_releases.isEmpty());
}

void RecentReleasesTest::aReplacedLogIsReadFromItsStart()
{
    finish(begin({ "a", "b", "c" }));
    update();

    m_folder.emplace();
    finish(begin({ "d" }));
    QCOMPARE(update(), -1);
    QCOMPARE(update(), 1);
    QVERIFY(take("d"));
    QVERIFY(m_releases.isEmpty());
}

QTEST_GUILESS_MAIN(RecentReleasesTest)
#include "tst_recentreleases.moc"
