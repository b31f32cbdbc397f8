// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/lockrelease.h"

#include "support/fakedeployment.h"
#include "support/testsupport.h"

#include <QElapsedTimer>
#include <QSignalSpy>
#include <QThread>

namespace lockscope {

using namespace std::chrono_literals;

/// One act from the first look to the next holder, without a window.
class LockReleaseTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void whatIsWatchedFollowsTheWorld();
    void aNewHolderIsReadAnew();
    void whatChangedSinceTheYesIsNotSent();
    void aRoutineReadDoesNotConfirmAConnection();
    void stoppedBeforeItIsSent();
    void otherHoldersAreNoNextHolders();
    void anUnknownOutcomeIsLookedAtAgain();
    void whatWasNotDoneCanBeTriedAgain();
    void whatIsKnownStaysWhenTheRestFails();
    void itGoesOnWhenNobodyLooks();
    void handingBackEndsBeforeItIsOver();
    void eachOfManyIsLookedAtAgain();
    void aBatchReportsUnchangedLocksSeldom();

private:
    [[nodiscard]] std::unique_ptr<LockRelease> begin(bool isWatched = true);
    static constexpr const char* why = "worker is dead";

    std::unique_ptr<FakeDeployment> m_fake;
};

void LockReleaseTest::init()
{
    FakeDeployment::Options options;
    options.locks = 0;
    m_fake = std::make_unique<FakeDeployment>(options);
    m_fake->start();
    m_fake->put("lock:a", "token-a", 60s);
}

std::unique_ptr<LockRelease> LockReleaseTest::begin(bool isWatched)
{
    auto release = std::make_unique<LockRelease>(
        *m_fake, ReleaseReview({ *m_fake->lock("lock:a") }), LockRelease::Options { isWatched });
    release->lookAtAll();
    [&release] { QTRY_VERIFY(release->review().allLooked()); }();
    return release;
}

void LockReleaseTest::whatIsWatchedFollowsTheWorld()
{
    const auto release = begin();
    QCOMPARE(release->review().at(0).look, ReleaseCandidate::Look::Same);
    m_fake->changeSilently("lock:a", "another");
    QTRY_COMPARE(release->review().at(0).look, ReleaseCandidate::Look::HolderChanged);
    QCOMPARE(release->review().targetCount(), 0);
    m_fake->remove("lock:a");
    QTRY_COMPARE(release->review().at(0).look, ReleaseCandidate::Look::Gone);
    m_fake->setInspectError(makeError(ErrorKind::ConnectionLost));
    QTRY_COMPARE(release->review().at(0).look, ReleaseCandidate::Look::Failed);
}

void LockReleaseTest::aNewHolderIsReadAnew()
{
    m_fake->changeSilently("lock:a", "another");
    const auto release = begin();
    m_fake->setImpact([](ReleaseImpact& impact) { impact.evidence.connections = 7; });
    release->adopt(0);
    QTRY_VERIFY(release->review().allLooked());
    const ReleaseCandidate& candidate = release->review().at(0);
    QCOMPARE(candidate.seen.token, QByteArray("another"));
    QCOMPARE(candidate.look, ReleaseCandidate::Look::Same);
    QCOMPARE(candidate.impact->evidence.connections, 7);
}

void LockReleaseTest::whatChangedSinceTheYesIsNotSent()
{
    m_fake->setImpact([](ReleaseImpact& impact) { impact.seen.at -= 3s; });
    const auto release = begin();
    m_fake->changeSilently("lock:a", "another");
    release->confirm({ QString::fromLatin1(why) });
    QTRY_VERIFY(release->differs());
    QCOMPARE(release->step(), LockRelease::Step::Deciding);
    QVERIFY(m_fake->forceReleases().isEmpty());
}

void LockReleaseTest::aRoutineReadDoesNotConfirmAConnection()
{
    ClientSeen client;
    client.id = 77;
    client.address = "10.0.0.7:77";
    m_fake->setImpact([client](ReleaseImpact& impact) {
        impact.evidence.verdict = HolderEvidence::Verdict::Connected;
        impact.evidence.clients = { client };
    });
    const auto release = begin(false);
    release->decide([&client](ReleaseReview& review) { review.setAct({ LockAct::KillConnection, 0, client }); });

    m_fake->holdAnswers();
    release->lookAt(0);
    m_fake->setImpact({}); // the connection closes
    release->confirm({ QString::fromLatin1(why) });
    QCOMPARE(release->step(), LockRelease::Step::Checking);
    m_fake->answerHeld();

    QTRY_VERIFY(release->step() != LockRelease::Step::Checking);
    QVERIFY(release->differs());
    QVERIFY(m_fake->forceReleases().isEmpty());
}

void LockReleaseTest::stoppedBeforeItIsSent()
{
    m_fake->setImpact([](ReleaseImpact& impact) { impact.seen.at -= 3s; });
    const auto release = begin();
    m_fake->holdAnswers();
    release->confirm({ QString::fromLatin1(why) });
    QCOMPARE(release->step(), LockRelease::Step::Checking);
    release->stop();
    m_fake->answerHeld();
    QTRY_VERIFY(release->review().allLooked());
    QCOMPARE(release->step(), LockRelease::Step::Deciding);
    QVERIFY(m_fake->forceReleases().isEmpty());
}

void LockReleaseTest::otherHoldersAreNoNextHolders()
{
    m_fake->setImpact([](ReleaseImpact& impact) { impact.seen.holders = { { "token-a" }, { "token-x" } }; });
    const auto release = begin(false);
    release->confirm({ QString::fromLatin1(why) });
    QTRY_COMPARE(m_fake->follows().size(), 1);
    QCOMPARE(m_fake->follows().first().locks.first().released, QByteArray("token-a"));
    QCOMPARE(m_fake->follows().first().locks.first().others, QList<QByteArray> { "token-x" });
}

void LockReleaseTest::anUnknownOutcomeIsLookedAtAgain()
{
    ForceReleaseResult lost;
    lost.outcome = ReleaseOutcome::OutcomeUnknown;
    lost.error = makeError(ErrorKind::OutcomeUnknown);
    m_fake->setReleaseResult("lock:a", lost);
    const auto release = begin();
    m_fake->setInspectError(makeError(ErrorKind::ConnectionLost));
    release->confirm({ QString::fromLatin1(why) });
    QTRY_COMPARE(release->step(), LockRelease::Step::Done);
    QVERIFY(!release->review().at(0).result->afterwards);
    m_fake->setInspectError(std::nullopt);
    QTRY_VERIFY(release->review().at(0).result->afterwards);
    QCOMPARE(release->review().at(0).result->afterwards->token, QByteArray("token-a"));
    QCOMPARE(m_fake->forceReleases().size(), 1);
}

void LockReleaseTest::whatWasNotDoneCanBeTriedAgain()
{
    const auto release = begin();
    QVERIFY(!release->mayTryAgain());
    m_fake->setForceReleaseError(makeError(ErrorKind::Timeout));
    release->confirm({ QString::fromLatin1(why) });
    QTRY_COMPARE(release->step(), LockRelease::Step::Done);
    QVERIFY(release->mayTryAgain());
    m_fake->changeSilently("lock:a", "another");
    release->tryAgain();
    QCOMPARE(release->step(), LockRelease::Step::Deciding);
    QVERIFY(!release->review().allLooked());
    QTRY_VERIFY(release->review().allLooked());
    QVERIFY(!release->review().finished());
    QCOMPARE(release->review().at(0).look, ReleaseCandidate::Look::HolderChanged);
    QCOMPARE(release->review().targetCount(), 0);
}

void LockReleaseTest::itGoesOnWhenNobodyLooks()
{
    const auto release = begin();
    QSignalSpy acted(release.get(), &LockRelease::acted);
    QSignalSpy over(release.get(), &LockRelease::over);
    m_fake->holdAnswers();
    release->confirm({ QString::fromLatin1(why) });
    release->leave();
    QCOMPARE(over.size(), 0);
    m_fake->answerHeld();
    QTRY_COMPARE(acted.size(), 1);
    m_fake->answerHeld();
    QTRY_COMPARE(over.size(), 1);
    QVERIFY(!m_fake->lock("lock:a"));
}

void LockReleaseTest::whatIsKnownStaysWhenTheRestFails()
{
    m_fake->put("lock:b", "token-b", 60s);
    ForceReleaseResult lost;
    lost.outcome = ReleaseOutcome::OutcomeUnknown;
    lost.error = makeError(ErrorKind::OutcomeUnknown);
    m_fake->setReleaseResult("lock:a", lost);
    LockRelease release(*m_fake, ReleaseReview({ *m_fake->lock("lock:a"), *m_fake->lock("lock:b") }), {});
    release.lookAtAll();
    QTRY_VERIFY(release.review().allLooked());
    connect(&release, &LockRelease::changed, this, [&] {
        if (release.sentCount() == 1)
            m_fake->setForceReleaseError(makeError(ErrorKind::Connect));
    });
    release.confirm({ QString::fromLatin1(why), {}, 10 });
    QTRY_COMPARE(release.step(), LockRelease::Step::Done);
    QCOMPARE(release.review().at(0).result->outcome, ReleaseOutcome::OutcomeUnknown);
    QCOMPARE(release.review().at(1).result->outcome, ReleaseOutcome::Refused);
    QVERIFY(!release.failure());
}

void LockReleaseTest::handingBackEndsBeforeItIsOver()
{
    const auto release = begin();
    QSignalSpy acted(release.get(), &LockRelease::acted);
    QSignalSpy over(release.get(), &LockRelease::over);
    release->decide([](ReleaseReview& review) { review.setAct({ LockAct::TakeOver, 1000, {} }); });
    release->confirm({ QString::fromLatin1(why) });
    QTRY_COMPARE(acted.size(), 1);
    m_fake->holdAnswers();
    release->handBack();
    release->leave();
    QCOMPARE(over.size(), 0);
    m_fake->answerHeld();
    QTRY_COMPARE(over.size(), 1);
    QCOMPARE(acted.size(), 2);
}

void LockReleaseTest::eachOfManyIsLookedAtAgain()
{
    constexpr int many = 21; // more than two turns reach
    QList<LockRecord> locks;
    for (int i = 0; i < many; ++i) {
        const QByteArray key = "lock:" + QByteArray::number(i);
        m_fake->put(key, "t", 60s);
        locks.append(*m_fake->lock(key));
    }
    LockRelease release(*m_fake, ReleaseReview(locks, many), { true });
    release.lookAtAll();
    QTRY_VERIFY(release.review().allLooked());
    m_fake->changeSilently(locks.last().key, "another");
    QTRY_COMPARE_WITH_TIMEOUT(release.review().at(many - 1).look, ReleaseCandidate::Look::HolderChanged, 10000);
}

void LockReleaseTest::aBatchReportsUnchangedLocksSeldom()
{
    QList<LockRecord> locks;
    for (int i = 0; i < 20; ++i) {
        const QByteArray key = "lock:" + QByteArray::number(i);
        m_fake->put(key, "t", 1h);
        locks.append(*m_fake->lock(key));
    }
    LockRelease release(*m_fake, ReleaseReview(locks, locks.size()), { .isWatched = true, .isBulk = true });
    const ReleaseCandidate& last = release.review().at(locks.size() - 1);

    // A listener this slow gets the longest rest, five seconds.
    int reports = 0;
    auto reportedLook = ReleaseCandidate::Look::Pending;
    QElapsedTimer sinceAllRead;
    connect(&release, &LockRelease::changed, this, [&] {
        QThread::msleep(40);
        reportedLook = last.look;
        if (sinceAllRead.isValid())
            ++reports;
        else if (release.review().allLooked())
            sinceAllRead.start();
    });
    release.lookAtAll();
    QTRY_VERIFY(sinceAllRead.isValid());

    const SteadyTime firstRead = last.found.at;
    QTRY_VERIFY(last.found.at > firstRead);
    QVERIFY2(reports <= sinceAllRead.elapsed() / 5000, qPrintable(QString::number(reports)));

    m_fake->changeSilently(last.seen.key, "another");
    QTRY_COMPARE(reportedLook, ReleaseCandidate::Look::HolderChanged);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockReleaseTest)
#include "tst_lockrelease.moc"
