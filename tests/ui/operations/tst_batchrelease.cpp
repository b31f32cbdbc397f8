// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "common/sessiontrace.h"
#include "common/style/theme.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/releaselist.h"
#include "redis/sandboxserver.h"
#include "support/clusterfixture.h"
#include "ui/operations/livereleases.h"

#include <QDoubleSpinBox>
#include <QProgressBar>
#include <QToolButton>

namespace lockscope {

using namespace Qt::StringLiterals;

/// The release dialog for one lock and for many, against real servers.
class BatchReleaseTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void onlyStoppedHoldersStartChecked();
    void withoutStoppedHoldersOnlyRisksStartUnchecked();
    void theCountIsDrawnOnceItIsNeeded();
    void aConnectedNameStartsUnchecked();
    void holdersAndAgesAreThoseOfTheList();
    void anEndedHoldHasNoAge();
    void theCountIsTyped_data();
    void theCountIsTyped();
    void handoversAreSkippedAndCounted();
    void theDialogFollowsAHandoverInTheList();
    void stopLeavesTheRestAlone();
    void aUsersLimitCapsEachAction();
    void aClusterLosesAMasterHalfway();
    void theDialogIsShortAndWarnsByState_data();
    void theDialogIsShortAndWarnsByState();
    void productionAsksForPartOfTheKey();
    void keyParts_data();
    void keyParts();

private:
    void connectAs(Environment environment);
    [[nodiscard]] LockRecord read(const QByteArray& key) const;
    LockRecord take(const QByteArray& key, const QByteArray& token);
    QList<LockRecord> takeMany(int count, const QByteArray& process = "render-3:4121");
    /// Four locks of unknown holders, two of a live process, two of a connected one, a leader and a possible lock.
    QList<LockRecord> takeBystanders();
    /// Locks of a named client that has disconnected, as the watch knows them. Empty if it does not notice in time.
    QList<LockRecord> leaveBehind(int count);
    [[nodiscard]] qint64 keysLeft() const { return m_client->run({ "DBSIZE" }).number; }
    void keepPictures(const QString& name) const;

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<BlockingClient> m_client;
    std::unique_ptr<LiveReleases> m_live;
    int m_taken = 0;
};

void BatchReleaseTest::init()
{
    m_server = std::move(*SandboxServer::start());
    m_client = std::make_unique<BlockingClient>(m_server->socketPath());
    connectAs(Environment::Unspecified);
}

void BatchReleaseTest::cleanup() { m_live.reset(); }

void BatchReleaseTest::connectAs(Environment environment)
{
    m_live = std::make_unique<LiveReleases>(m_server->spec(), environment);
}

LockRecord BatchReleaseTest::read(const QByteArray& key) const
{
    return recordOf(await(m_live->deployment->inspect({ key })).value_or(LockInspection()));
}

LockRecord BatchReleaseTest::take(const QByteArray& key, const QByteArray& token)
{
    m_client->run({ "SET", key, token, "EX", "3500" });
    return read(key);
}

QList<LockRecord> BatchReleaseTest::takeMany(int count, const QByteArray& process)
{
    QList<LockRecord> locks;
    for (int i = 0; i < count; ++i, ++m_taken)
        locks += take("lock:render:" + QByteArray::number(m_taken), processToken(process, m_taken));
    return locks;
}

QList<LockRecord> BatchReleaseTest::leaveBehind(int count)
{
    auto holder = std::make_unique<BlockingClient>(m_server->socketPath());
    holder->run({ "CLIENT", "SETNAME", "render-3:4121" });
    QList<LockRecord> locks = takeMany(count);
    for (const HolderLink link : { HolderLink::Connected, HolderLink::Gone }) {
        for (LockRecord& lock : locks) {
            const auto hasLink = [&] {
                QTest::qWait(20); // each read lists the clients
                lock = assessedRecordOf(await(m_live->deployment->assess({ lock.key })).value_or(ReleaseImpact()));
                return lock.extras->doubts && lock.extras->doubts->link == link;
            };
            if (!QTest::qWaitFor(hasLink, releasePatience))
                return {};
        }
        holder.reset();
    }
    return locks;
}

void BatchReleaseTest::keepPictures(const QString& name) const
{
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QCoreApplication::processEvents();
        keepPicture(m_live->dialog(), name + u'-' + themeModeName(mode));
    }
}

QList<LockRecord> BatchReleaseTest::takeBystanders()
{
    QList<LockRecord> locks = takeMany(3, "quiet-1:7");
    locks += take("lock:anonymous", "7f9c2ba4e88f827d616045507605853e");
    locks += takeMany(2, "renewing-1:8");
    m_client->run({ "EXPIRE", locks.constLast().key, "7200" });
    locks += takeMany(2, "connected-1:9");
    m_client->run({ "CLIENT", "SETNAME", "connected-1:9" });
    locks += take("rq:scheduler-lock:default", "4242");
    locks += take("session:81", "9b74c9897bac770ffc029102a200c5de");
    return locks;
}

void BatchReleaseTest::onlyStoppedHoldersStartChecked()
{
    QList<LockRecord> locks = leaveBehind(12);
    QCOMPARE(locks.size(), 12);
    locks += takeBystanders();

    QVERIFY(m_live->open(locks));
    QCOMPARE(
        m_live->dialog().findChild<QLabel*>(u"holderSummary"_s)->text().remove(u"(s)"_s), u"Checked: 12 of 22 locks"_s);
    for (qsizetype i = 0; i < locks.size(); ++i)
        QCOMPARE(m_live->review().at(i).excluded, i >= 12);
    for (const HolderGroup& row : m_live->review().holders().groups()) {
        QVERIFY(!row.evidence.isEmpty());
        for (const qsizetype lock : row.locks)
            QCOMPARE(m_live->review().holderStateAt(lock), row.state);
    }
    QCOMPARE(m_live->review().holders().groups().constFirst().state, Liveness::Gone);
    QCOMPARE(m_live->review().holderStateAt(12), Liveness::Unknown);
    QCOMPARE(m_live->review().holderStateAt(16), Liveness::Alive); // its process has renewed the other lock
    keepPictures(u"batch-holders"_s);

    // One click checks all locks of a holder, and the count has to be typed again.
    m_live->code()->setText(u"12"_s);
    QVERIFY(m_live->canRelease());
    ReleaseListModel& list = m_live->dialog().findChild<ReleaseList*>()->locks();
    QVERIFY(list.setData(list.indexOfLock(16).parent(), Qt::Checked, Qt::CheckStateRole));
    QVERIFY(!m_live->canRelease());
    QVERIFY(visibleText(m_live->dialog()).contains(u"have live holders"));
    m_live->confirm(u"14"_s);
    QVERIFY(m_live->waitForResults());
    QCOMPARE(keysLeft(), 8);
    QCOMPARE(m_client->run({ "EXISTS", locks.at(12).key, locks.at(18).key, locks.at(21).key }).number, 3);
}

void BatchReleaseTest::withoutStoppedHoldersOnlyRisksStartUnchecked()
{
    const QList<LockRecord> locks = takeBystanders();
    QCOMPARE(roleOf(locks.at(8)).role, LockRole::Leader);
    QVERIFY(verdictOf(locks.at(9)) != Verdict::Lock);

    QVERIFY(m_live->open(locks));
    for (qsizetype i = 0; i < locks.size(); ++i)
        QCOMPARE(m_live->review().at(i).excluded, i >= 4);
    QVERIFY(visibleText(m_live->dialog()).contains(u"unknown state may still be running"));
}

void BatchReleaseTest::theCountIsDrawnOnceItIsNeeded()
{
    m_client->run({ "CLIENT", "SETNAME", "mail-2" });
    QVERIFY(m_live->open(takeMany(12, "mail-2:77")));
    QVERIFY(visibleText(m_live->dialog()).contains(u"Check the locks to force-release"));
    QVERIFY(!m_live->code()->isVisible());

    ReleaseListModel& list = m_live->dialog().findChild<ReleaseList*>()->locks();
    QVERIFY(list.setData(list.indexOfLock(0).parent(), Qt::Checked, Qt::CheckStateRole));
    const QLineEdit* code = m_live->code();
    const auto isDrawn = [code] {
        return code->isVisible() && code->height() >= code->minimumSizeHint().height()
            && QRegion(code->rect()).subtracted(code->visibleRegion()).isEmpty();
    };
    QTRY_VERIFY_WITH_TIMEOUT(isDrawn(), releasePatience);
    keepPictures(u"batch-late-count"_s);

    const auto* missing = m_live->dialog().findChild<QLabel*>(u"missingEntry"_s);
    QCOMPARE(missing->text(), u"Type the count."_s);
    m_live->reason()->clear();
    QCOMPARE(missing->text(), u"Type a reason."_s);
    m_live->reason()->setText(u"crashed"_s);
    m_live->code()->setText(u"12"_s);
    QVERIFY(missing->text().isEmpty() && m_live->canRelease());
}

void BatchReleaseTest::aConnectedNameStartsUnchecked()
{
    m_client->run({ "CLIENT", "SETNAME", "mail-2" });
    // Few locks are all read in full, and of many only one for each process.
    for (const int count : { 2, 12 }) {
        QVERIFY(m_live->open(takeMany(count, "mail-2:77") + takeMany(count, "mail-21:78")));
        for (int i = 0; i < 2 * count; ++i)
            QCOMPARE(m_live->review().at(i).excluded, i < count);
        // The connection may belong to another process of that name.
        QCOMPARE(m_live->review().holderStateAt(0), Liveness::Unknown);
        QVERIFY(visibleText(m_live->dialog()).contains(u"release only the locks whose holders have stopped"));
    }
    keepPictures(u"batch-connected"_s);
}

void BatchReleaseTest::holdersAndAgesAreThoseOfTheList()
{
    QList<LockRecord> locks = takeMany(2) << take("lock:traced", "7f9c2ba4e88f827d616045507605853e");
    locks.last().extras.set(&LockExtras::owner, u"billing (10.0.0.5:4000)"_s);
    QVERIFY(m_live->open(locks));
    const ReleaseListModel& list = m_live->dialog().findChild<ReleaseList*>()->locks();
    for (int i = 0; i < locks.size(); ++i) {
        const QString name = list.indexOfLock(i).parent().data().toString();
        QVERIFY2(name.startsWith(locks.at(i).extras->owner + u" ("), qPrintable(name));
    }

    // The list learns more about a hold after its selection.
    LockRecord selected = locks.constFirst();
    selected.id = { 0, 1 };
    const auto listed = std::make_shared<LockRecord>(selected);
    m_live->session.trace().setLockFinder([listed](LockId) { return listed.get(); });
    QVERIFY(m_live->open({ selected }));
    listed->acquiredAt = steadyNow() - std::chrono::minutes(9);
    HoldEvidence traced;
    traced.holders.emplace_back().client.name = "renderer";
    listed->extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(traced));
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(m_live->dialog()).contains(u"renderer"), releasePatience);
    QVERIFY(m_live->dialog().findChild<QLabel*>(u"heldFor"_s)->text().startsWith(u"9 m"));
}

void BatchReleaseTest::anEndedHoldHasNoAge()
{
    const QList<LockRecord> locks = takeMany(1);
    m_client->run({ "SET", locks.constFirst().key, "the-next-holder" });
    QVERIFY(m_live->open(locks));
    QVERIFY(visibleText(m_live->dialog()).contains(u"has changed"));
    QVERIFY(!visibleText(m_live->dialog()).contains(u"Held for"));
}

void BatchReleaseTest::theCountIsTyped_data()
{
    QTest::addColumn<bool>("isProduction");
    QTest::addColumn<int>("count");
    QTest::addColumn<bool>("needsCount");
    QTest::newRow("ten") << false << 10 << false;
    QTest::newRow("eleven") << false << 11 << true;
    QTest::newRow("two in production") << true << 2 << true;
}

void BatchReleaseTest::theCountIsTyped()
{
    QFETCH(bool, isProduction);
    QFETCH(int, count);
    QFETCH(bool, needsCount);
    connectAs(isProduction ? Environment::Production : Environment::Unspecified);
    QVERIFY(m_live->open(takeMany(count)));
    QCOMPARE(m_live->code()->isVisible(), needsCount);
    QCOMPARE(m_live->canRelease(), !needsCount);
    keepPictures(u"batch-%1"_s.arg(count));
    if (needsCount) {
        QTRY_VERIFY(m_live->reason()->hasFocus());
        QTest::keyClick(m_live->reason(), Qt::Key_Tab);
        QVERIFY(m_live->code()->hasFocus());
        for (const int wrong : { count - 1, count + 1 }) {
            m_live->confirm(QString::number(wrong));
            QVERIFY(!m_live->canRelease());
        }
        m_live->code()->setText(QString::number(count));
    }

    QTest::keyClick(m_live->reason(), Qt::Key_Return);
    QVERIFY(m_live->canRelease()); // Enter has started nothing
    m_live->confirm(m_live->code()->text());
    QVERIFY(m_live->waitForResults());
    QCOMPARE(keysLeft(), 0);
}

void BatchReleaseTest::handoversAreSkippedAndCounted()
{
    const QList<LockRecord> locks = takeMany(230);
    m_client->run({ "SET", locks.at(3).key, "before-the-dialog" });
    QVERIFY(m_live->open(locks));
    QVERIFY(visibleText(m_live->dialog()).contains(u"new holder"));
    m_live->code()->setText(u"229"_s);
    m_client->run({ "SET", locks.at(229).key, "after-the-count" });
    m_live->confirm(u"229"_s);
    QVERIFY(m_live->waitForResults());
    keepPictures(u"batch-result"_s);

    QVERIFY2(visibleText(m_live->dialog()).contains(u"228 released, 2 holder changed"),
        qPrintable(visibleText(m_live->dialog())));
    QCOMPARE(keysLeft(), 2);
    const QList<AuditEntry> entries = m_live->audited();
    QCOMPARE(std::ranges::count(entries, u"released"_s, &AuditEntry::outcome), 228);
    QVERIFY(entries.constFirst().batch != 0);
    QCOMPARE(std::ranges::count(entries, entries.constFirst().batch, &AuditEntry::batch), entries.size());
    QVERIFY(AuditLog(m_live->auditFile()).verify());
}

void BatchReleaseTest::theDialogFollowsAHandoverInTheList()
{
    // The reads in turn would not reach the last of so many locks in time.
    const auto listed = std::make_shared<QList<LockRecord>>(takeMany(700));
    for (qsizetype i = 0; i < listed->size(); ++i)
        (*listed)[i].id = { quint32(i), 1 };
    m_live->session.trace().setLockFinder([listed](LockId id) { return &listed->at(id.slot); });
    QVERIFY(m_live->open(*listed));
    QVERIFY(!visibleText(m_live->dialog()).contains(u"new holder"));

    listed->last().token = take(listed->constLast().key, "the-next-holder").token;
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(m_live->dialog()).contains(u"new holder"), releasePatience);
    QVERIFY(visibleText(m_live->dialog()).contains(u"Type the count: 699"));
}

void BatchReleaseTest::stopLeavesTheRestAlone()
{
    QVERIFY(m_live->open(takeMany(230)));
    m_live->confirm(u"230"_s);
    QVERIFY(m_live->dialog().findChild<QProgressBar*>()->isVisible());
    buttonIn(m_live->dialog(), u"Stop"_s)->click();
    QVERIFY(m_live->waitForResults());
    QVERIFY(visibleText(m_live->dialog()).contains(u"100 released, 130 not sent"));
    QCOMPARE(keysLeft(), 130);
}

void BatchReleaseTest::aUsersLimitCapsEachAction()
{
    QVERIFY(QDir().mkpath(QFileInfo(SafetySettings::standardFile()).path()));
    QFile settings(SafetySettings::standardFile());
    QVERIFY(settings.open(QIODevice::WriteOnly) && settings.write("[safety]\nmaximum-locks-per-act=10\n") > 0);
    settings.close();
    QVERIFY(m_live->open(takeMany(13)));
    m_live->confirm();
    QVERIFY(m_live->waitForResults());
    QCOMPARE(keysLeft(), 3);
}

void BatchReleaseTest::aClusterLosesAMasterHalfway()
{
    constexpr int count = 240;
    constexpr int victim = 1;
    constexpr int successor = victim + 3;
    ClusterFixture cluster(3, true);
    QVERIFY(cluster.waitUntilOk());
    GroupFixture& servers = cluster.servers();
    m_live = std::make_unique<LiveReleases>(cluster.spec());
    QList<LockRecord> locks;
    for (int i = 0; i < count; ++i) {
        const QByteArray key = cluster.keyOn(i % 3, "lock:render:" + QByteArray::number(i) + ':');
        cluster.set(i % 3, key, processToken("render-3:4121", i), "3600000");
        locks += read(key);
    }
    const auto keysOn = [&servers](int node) { return servers.run(node, { "DBSIZE" }).number; };
    QTRY_COMPARE_WITH_TIMEOUT(keysOn(successor), count / 3, releasePatience);

    // The master stops writing, receives some more releases, and dies without a reply.
    QVERIFY(m_live->open(locks));
    m_live->dialog().findChild<QDoubleSpinBox*>(u"rateLimit"_s)->setValue(60);
    m_live->confirm(QString::number(count));
    QVERIFY(QTest::qWaitFor([&] { return keysOn(victim) <= count / 6; }, releasePatience));
    servers.run(victim, { "CLIENT", "PAUSE", "600000", "WRITE" });
    const auto isBlocked = [&] {
        return !servers.run(victim, { "INFO", "clients" }).text.contains("\nblocked_clients:0");
    };
    QVERIFY(QTest::qWaitFor([&] { return isBlocked() && keysOn(successor) == keysOn(victim); }, releasePatience));
    servers.server(victim).kill();
    servers.run(successor, { "CLUSTER", "FAILOVER", "TAKEOVER" });
    QVERIFY(m_live->waitForResults());

    QHash<ReleaseOutcome, int> outcomes;
    const QList<AuditEntry> entries = m_live->audited();
    for (int i = 0; i < count; ++i) {
        const ForceReleaseResult& result = *m_live->review().at(i).result;
        const QList<BlockingClient::Answer> found
            = servers.run(i % 3 == victim ? successor : i % 3, { "KEYS", locks.at(i).key }).items;
        // A release with an unknown outcome never ran here, so its lock is gone only if it was sent again.
        QCOMPARE(found.isEmpty(), result.outcome == ReleaseOutcome::Released);
        QVERIFY(std::ranges::count(entries, locks.at(i).key, &AuditEntry::key) <= 1);
        ++outcomes[result.outcome];
    }
    QVERIFY(outcomes.value(ReleaseOutcome::Released) >= count / 3);
    QVERIFY(outcomes.value(ReleaseOutcome::OutcomeUnknown) > 0);
    QCOMPARE(std::ranges::count(entries, u"outcome_unknown"_s, &AuditEntry::outcome),
        outcomes.value(ReleaseOutcome::OutcomeUnknown));
    QVERIFY(visibleText(m_live->dialog())
                .contains(u"%1 outcome unknown"_s.arg(outcomes.value(ReleaseOutcome::OutcomeUnknown))));
    m_live.reset();
}

void BatchReleaseTest::theDialogIsShortAndWarnsByState_data()
{
    QTest::addColumn<QString>("state");
    QTest::addColumn<QString>("warning");
    QTest::newRow("dead") << u"dead"_s << u"The holder appears to have stopped."_s;
    QTest::newRow("unknown") << u"unknown"_s << u"The holder may still be running."_s;
    QTest::newRow("live") << u"live"_s << u"The holder is alive"_s;
}

void BatchReleaseTest::theDialogIsShortAndWarnsByState()
{
    QFETCH(QString, state);
    QFETCH(QString, warning);
    const LockRecord lock = (state == u"dead" ? leaveBehind(1) : takeMany(1)).value(0);
    if (state == u"live")
        m_client->run({ "EXPIRE", lock.key, "3590" });
    QVERIFY(m_live->open({ lock }));
    keepPictures(u"one-"_s + state);

    const QStringList words = m_live->words();
    QVERIFY2(words.size() <= 50, qPrintable(words.join(u' ')));
    QVERIFY2(words.join(u' ').contains(warning), qPrintable(words.join(u' ')));
    QVERIFY(words.contains(QString::fromLatin1(lock.token)));
    m_live->dialog().findChild<QToolButton*>(u"moreOptions"_s)->click();
    QVERIFY(visibleText(m_live->dialog()).contains(u"Fencing"));
}

void BatchReleaseTest::productionAsksForPartOfTheKey()
{
    connectAs(Environment::Production);
    QVERIFY(m_live->open({ take("arq:in-progress:5b1d0c7e9a3f4e21b8d6c4a2f0e19d37", "1") }));
    keepPictures(u"one-production"_s);
    QVERIFY2(m_live->words().size() <= 90, qPrintable(m_live->words().join(u' ')));
    m_live->confirm(tokenFingerprint("1").right(4));
    QVERIFY(!m_live->canRelease());
    m_live->confirm(u"f0e19d37"_s);
    QVERIFY(m_live->waitForResults());
    QCOMPARE(keysLeft(), 0);
}

void BatchReleaseTest::keyParts_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QString>("part");
    QTest::newRow("short ID") << "lock:orders:42"_ba << u"orders:42"_s;
    QTest::newRow("ID inside") << "lock:{order:88121}:mutex"_ba << u"88121"_s;
    QTest::newRow("common suffix") << "nightly-report:lock"_ba << u"report"_s;
    QTest::newRow("one letter") << "a"_ba << u"a"_s;
    QTest::newRow("binary") << "\xff\x01job\xfe"_ba << u"job"_s;
    QTest::newRow("no ASCII") << u"锁"_s.toUtf8() << tokenFingerprint(u"锁"_s.toUtf8()).right(4);
}

void BatchReleaseTest::keyParts()
{
    QFETCH(QByteArray, key);
    QTEST(distinctiveKeyPart(key), "part");
}

} // namespace lockscope

QTEST_MAIN(lockscope::BatchReleaseTest)
#include "tst_batchrelease.moc"
