// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/writtenholdsbox.h"
#include "support/repeatedholds.h"
#include "support/testseed.h"
#include "ui/operations/livereleases.h"

#include "operations/cautionbox.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/releaselist.h"
#include "redis/sandboxserver.h"

#include <QCheckBox>
#include <QTest>

namespace lockscope {

/// The dialog releases a hold that was written since its preview only after a further confirmation.
class WrittenHoldsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void laterHoldSurvivesAtEveryPosition();
    void liveHolderNeedsOneFurtherConfirmation();
    void oneConfirmationCoversTheHoldersOtherLocks();
    void batchWaitsForTheFurtherConfirmation();
    void confirmationDoesNotCoverTheNextHold();
    void aRandomHostOrClientIdCanRepeat();
    void aLostGuardNeedsAConfirmation();
    void endedHoldShowsNoEqualTokens();

private:
    /// Opens the dialog for the first holder of `key`, and accepts its cautions.
    [[nodiscard]] static bool open(const LiveReleases& releases, const LockRecord& lock);
    [[nodiscard]] static LockRecord read(const LiveReleases& releases, const QByteArray& key);

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<BlockingClient> m_client;
};

void WrittenHoldsTest::init()
{
    m_server = std::move(*SandboxServer::start());
    m_client = std::make_unique<BlockingClient>(m_server->socketPath());
}

LockRecord WrittenHoldsTest::read(const LiveReleases& releases, const QByteArray& key)
{
    return recordOf(await(releases.deployment->inspect({ key })).value_or(LockInspection()));
}

bool WrittenHoldsTest::open(const LiveReleases& releases, const LockRecord& lock)
{
    if (!releases.open({ lock }))
        return false;
    for (const auto boxes = releases.dialog().findChildren<CautionBox*>(); CautionBox * box : boxes)
        box->findChild<QCheckBox*>()->setChecked(true);
    return true;
}

void WrittenHoldsTest::laterHoldSurvivesAtEveryPosition()
{
    QRandomGenerator random(testSeed());
    TcpProxy proxy(m_server->socketPath());
    const LiveReleases releases(proxy.spec(), Environment::Unspecified, false); // a watch's reads are no positions

    std::vector<RepeatingWorker> workers(repeatingWorkers.begin(), repeatingWorkers.end());
    for (int position = 0, run = 0; !workers.empty(); ++run) {
        const auto worker = workers.begin() + random.bounded(int(workers.size()));
        const QByteArray key = "job:" + QByteArray::number(run) + ":lock";
        worker->begin(*m_client, key);
        const LockRecord lock = read(releases, key);

        const HandoverAtPosition handover(proxy, *m_client, *worker, key, worker->previewRead, position);
        QVERIFY(open(releases, lock));
        releases.confirm();
        const ReleaseReview& review = releases.review();
        QVERIFY(waitWithoutSleeping(
            [&review] { return review.finished() || (review.allLooked() && !review.unconfirmedWrites().isEmpty()); }));

        const QString context
            = QStringLiteral("%1 at %2: %3")
                  .arg(QString::fromLatin1(worker->name), QString::number(position), visibleText(releases.dialog()));
        QVERIFY2(worker->holds(*m_client, key) == handover.hasHappened(), qPrintable(context));
        if (handover.hasHappened())
            ++position;
        else
            workers.erase(worker);
    }
}

void WrittenHoldsTest::liveHolderNeedsOneFurtherConfirmation()
{
    const LiveReleases releases(m_server->spec());
    m_client->run({ "SET", "lock:a", "web-1:4711", "EX", "600" });
    QVERIFY(open(releases, read(releases, "lock:a")) && releases.canRelease());

    QTimer watchdog;
    connect(&watchdog, &QTimer::timeout, this, [this] { m_client->run({ "EXPIRE", "lock:a", "900" }); });
    watchdog.start(5);
    auto* box = releases.dialog().findChild<WrittenHoldsBox*>();
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(*box).contains(u"also covers later writes"), releasePatience);
    keepPicture(releases.dialog(), QStringLiteral("release-written-hold"));
    QVERIFY(visibleText(releases.dialog()).contains(u"may have been renewed or acquired again"));
    QVERIFY(!releases.canRelease() && !visibleText(releases.dialog()).contains(u"New token"));

    box->findChild<QCheckBox*>()->setChecked(true);
    releases.confirm();
    QVERIFY(releases.waitForResults());
    QCOMPARE(m_client->run({ "EXISTS", "lock:a" }).number, 0);
}

void WrittenHoldsTest::oneConfirmationCoversTheHoldersOtherLocks()
{
    const LiveReleases releases(m_server->spec());
    QList<LockRecord> locks;
    for (const QByteArray& key : QByteArrayList { "lock:a", "lock:b", "lock:c" }) {
        m_client->run({ "SET", key, key == "lock:c" ? "web-2:4712" : "web-1:4711", "EX", "600" });
        locks += read(releases, key);
    }
    QVERIFY(releases.open(locks));

    // The renewal shows that the holder is alive, which unchecks its locks.
    m_client->run({ "EXPIRE", "lock:a", "900" });
    QTRY_VERIFY_WITH_TIMEOUT(releases.review().at(0).excluded, releasePatience);
    ReleaseListModel& list = releases.dialog().findChild<ReleaseList*>()->locks();
    QVERIFY(list.setData(list.indexOfLock(0).parent(), Qt::Checked, Qt::CheckStateRole));
    const ReleaseReview& review = releases.review();
    QCOMPARE(review.at(0).guards.value("web-1:4711").onWrite, HoldGuard::OnWrite::Accept);
    QCOMPARE(review.at(1).guards.value("web-1:4711").onWrite, HoldGuard::OnWrite::Accept);
    QCOMPARE(review.at(2).guards.value("web-2:4712").onWrite, HoldGuard::OnWrite::Ask);

    m_client->run({ "EXPIRE", "lock:b", "900" });
    releases.confirm();
    QVERIFY(releases.waitForResults());
    QCOMPARE(m_client->run({ "DBSIZE" }).number, 0);
}

void WrittenHoldsTest::batchWaitsForTheFurtherConfirmation()
{
    const LiveReleases releases(m_server->spec(), Environment::Unspecified, false);
    QList<LockRecord> locks;
    for (const QByteArray& key : QByteArrayList { "lock:a", "lock:b", "lock:c" }) {
        m_client->run({ "SET", key, "web-1:4711" });
        locks += read(releases, key);
    }
    QVERIFY(releases.open(locks) && releases.canRelease());

    // Only the read after the confirmation finds this write.
    m_client->run({ "SET", "lock:a", "web-1:4711" });
    releases.confirm();
    auto* box = releases.dialog().findChild<WrittenHoldsBox*>();
    QTRY_VERIFY_WITH_TIMEOUT(box->isVisible() || releases.review().finished(), releasePatience);
    keepPicture(releases.dialog(), QStringLiteral("release-written-batch"));
    QCOMPARE(m_client->run({ "DBSIZE" }).number, 3);
    QVERIFY(!releases.canRelease());

    box->findChild<QCheckBox*>()->setChecked(true);
    releases.confirm();
    QVERIFY(releases.waitForResults());
    QCOMPARE(m_client->run({ "DBSIZE" }).number, 0);
}

void WrittenHoldsTest::confirmationDoesNotCoverTheNextHold()
{
    const LiveReleases releases(m_server->spec());
    const QByteArrayList acquisition { "SET", "lock:a", "k3Jd9XbQ7mZp2LwR8sTf5VnA" };
    m_client->run(acquisition);
    QVERIFY(open(releases, read(releases, "lock:a")));

    m_client->run(acquisition);
    auto* box = releases.dialog().findChild<WrittenHoldsBox*>();
    QTRY_VERIFY_WITH_TIMEOUT(box->isVisible(), releasePatience);
    auto* agreement = box->findChild<QCheckBox*>();
    for (const bool isChecked : { true, false, true }) {
        agreement->setChecked(isChecked);
        QVERIFY(box->isVisible() && agreement->isChecked() == isChecked);
        QCOMPARE(releases.canRelease(), isChecked);
    }

    m_client->run(acquisition);
    releases.confirm();
    QTRY_VERIFY_WITH_TIMEOUT(!agreement->isChecked(), releasePatience);
    QVERIFY(!releases.canRelease() && visibleText(*box).contains(u"also covers later writes"));
    QCOMPARE(m_client->run({ "EXISTS", "lock:a" }).number, 1);
}

void WrittenHoldsTest::aRandomHostOrClientIdCanRepeat()
{
    const LiveReleases releases(m_server->spec());
    for (const char* token :
        { "7b1f0c52-3e9a-4d68-a1c4-52e07d9b3f16:57", "i-0a1b2c3d4e5f67890:4711", "k3Jd9XbQ7mZp2LwR8sTf5VnA" }) {
        m_client->run({ "SET", "lock:a", token, "EX", "600" });
        QVERIFY(open(releases, read(releases, "lock:a")) && releases.canRelease());

        m_client->run({ "SET", "lock:a", token, "EX", "600" });
        QTRY_COMPARE_WITH_TIMEOUT(releases.review().unconfirmedWrites().size(), 1, releasePatience);
    }
}

void WrittenHoldsTest::aLostGuardNeedsAConfirmation()
{
    const LiveReleases releases(m_server->spec());
    m_client->run({ "SET", "lock:a", "web-1:4711", "EX", "600" });
    QVERIFY(open(releases, read(releases, "lock:a")) && releases.canRelease());

    const QByteArrayList clients = m_client->run({ "CLIENT", "LIST" }).text.split('\n');
    for (const QByteArray& client : clients) {
        if (client.contains(" name=lockscope-guard "))
            m_client->run({ "CLIENT", "KILL", "ID", client.first(client.indexOf(' ')).sliced(qstrlen("id=")) });
    }
    QTRY_VERIFY_WITH_TIMEOUT(visibleText(releases.dialog()).contains(u"can no longer watch"), releasePatience);
    const auto* warning = releases.dialog().findChild<WrittenHoldsBox*>()->findChild<QLabel*>();
    QTRY_VERIFY_WITH_TIMEOUT(warning->height() >= warning->heightForWidth(warning->width()), releasePatience);
    keepPicture(releases.dialog(), QStringLiteral("release-lost-guard"));
    QVERIFY(!releases.canRelease());
}

void WrittenHoldsTest::endedHoldShowsNoEqualTokens()
{
    const LiveReleases releases(m_server->spec());
    m_client->run({ "SET", "lock:a", "web-1:4711" });
    QVERIFY(open(releases, read(releases, "lock:a")));

    m_client->run({ "DEL", "lock:a" });
    QTRY_COMPARE_WITH_TIMEOUT(releases.review().at(0).look, ReleaseCandidate::Look::Gone, releasePatience);
    m_client->run({ "SET", "lock:a", "web-1:4711" });
    QTRY_COMPARE_WITH_TIMEOUT(releases.review().at(0).look, ReleaseCandidate::Look::HolderChanged, releasePatience);

    const QString text = visibleText(releases.dialog());
    QVERIFY2(text.contains(u"has ended") && !text.contains(u"New token"), qPrintable(text));
    QVERIFY(!releases.canRelease() && releases.dialog().findChild<WrittenHoldsBox*>()->isHidden());
}

} // namespace lockscope

QTEST_MAIN(lockscope::WrittenHoldsTest)
#include "tst_writtenholds.moc"
