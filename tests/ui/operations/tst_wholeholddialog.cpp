// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"
#include "common/keyfacts.h"
#include "operations/cautionbox.h"
#include "operations/holderpicker.h"
#include "operations/inspect/inspectionrecord.h"
#include "support/groupfixture.h"
#include "ui/operations/livereleases.h"

#include <QCheckBox>
#include <QDateTime>
#include <QListWidget>
#include <QTest>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The force-release dialog acts only on the hash field or the set member that the user confirmed.
class WholeHoldDialogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_live.reset(); }
    void theServerComparesTheOwner();
    void aNewOwnerMustBeSelected();
    void aMarkedMemberMustBeChecked();
    void anUnmarkedListNeedsTypingAndItsPreviewedContent();
    void membersOfDifferentAgesGetNoCommonVerdict();
    void onlyTheCardOnTheScreenHasMembers();

private:
    [[nodiscard]] bool open(const QByteArray& key) const
    {
        const Result<LockInspection> seen = await(m_live->deployment->inspect({ key }));
        return seen && m_live->open({ recordOf(*seen) });
    }
    void acquire(int owner) { m_server->run(0, { "HSET", "locks", "order:17", processToken("web-1:7", owner) }); }

    std::unique_ptr<GroupFixture> m_server;
    std::unique_ptr<LiveReleases> m_live;
};

void WholeHoldDialogTest::init()
{
    m_server = std::make_unique<GroupFixture>(1);
    m_live = std::make_unique<LiveReleases>(m_server->server(0).spec());
}

void WholeHoldDialogTest::theServerComparesTheOwner()
{
    acquire(1);
    QVERIFY(open("locks"));
    const ForceReleaseRequest confirmed { m_live->review().targets(), u"stuck"_s };
    acquire(2);

    const Result<QList<ForceReleaseResult>> results = await(m_live->deployment->forceRelease(confirmed));
    QVERIFY(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::HolderChanged);
    QCOMPARE(m_server->run(0, { "HLEN", "locks" }).number, 1);
    QCOMPARE(m_live->audited().constFirst().oldValueState, OldValueState::None);
}

void WholeHoldDialogTest::aNewOwnerMustBeSelected()
{
    acquire(1);
    QVERIFY(open("locks") && m_live->canRelease());
    acquire(2);
    QTRY_VERIFY_WITH_TIMEOUT(!m_live->canRelease(), releasePatience);
    keepPicture(m_live->dialog(), u"new-owner"_s);

    buttonIn(m_live->dialog(), u"Select the new holder"_s)->click();
    m_live->reason()->setText(u"stuck as well"_s);
    QTRY_VERIFY_WITH_TIMEOUT(m_live->canRelease(), releasePatience);
    m_live->confirm();
    QVERIFY(m_live->waitForResults());
    QCOMPARE(m_server->run(0, { "HLEN", "locks" }).number, 0);
}

void WholeHoldDialogTest::aMarkedMemberMustBeChecked()
{
    m_server->run(0, { "ZADD", "tenant:7", "1", "msg_a", "2.5", "msg_b", "3", "msg_c" });
    QVERIFY(m_live->deployment->markKey(0, "tenant:7", KeyMark::Lock));
    QVERIFY(open("tenant:7"));
    QVERIFY(!m_live->canRelease());
    keepPicture(m_live->dialog(), u"marked-set"_s);

    m_live->dialog().findChild<HolderPicker*>()->findChild<QListWidget*>()->item(1)->setCheckState(Qt::Checked);
    QTRY_VERIFY_WITH_TIMEOUT(m_live->canRelease(), releasePatience);
    m_live->confirm();
    QVERIFY(m_live->waitForResults());
    QCOMPARE(m_server->run(0, { "ZCARD", "tenant:7" }).number, 2);
    QCOMPARE(m_live->review().results().constFirst().token, "msg_b");

    QVERIFY(await(m_live->deployment->restore({ m_live->review().results().constFirst().auditId, {} })));
    QCOMPARE(m_server->run(0, { "ZCOUNT", "tenant:7", "2.5", "2.5" }).number, 1);

    QVERIFY(m_live->deployment->markKey(0, "tenant:7", std::nullopt));
    QVERIFY(open("tenant:7"));
    QCOMPARE(m_live->review().forecast(0).outcome, ReleaseOutcome::Refused);
    QVERIFY(m_live->review().at(0).found.holders.empty());
}

void WholeHoldDialogTest::anUnmarkedListNeedsTypingAndItsPreviewedContent()
{
    m_server->run(0, { "RPUSH", "slots", "a", "b" });
    QVERIFY(open("slots"));
    const auto selectFirst = [this] {
        m_live->dialog().findChild<HolderPicker*>()->findChild<QListWidget*>()->item(0)->setCheckState(Qt::Checked);
        for (QCheckBox* box : m_live->dialog().findChildren<QCheckBox*>()) {
            if (box->isVisible() && !box->isChecked() && qobject_cast<CautionBox*>(box->parentWidget()))
                box->click();
        }
    };
    selectFirst();
    QVERIFY(!m_live->review().lacksYes() && !m_live->canRelease());

    // The server compares the content even if no read has noticed the change.
    const ForceReleaseRequest confirmed { m_live->review().targets(), u"stuck"_s };
    m_server->run(0, { "LSET", "slots", "1", "c" });
    const Result<QList<ForceReleaseResult>> results = await(m_live->deployment->forceRelease(confirmed));
    QVERIFY(results);
    QCOMPARE(results->first().outcome, ReleaseOutcome::HolderChanged);

    QTRY_COMPARE_WITH_TIMEOUT(m_live->review().forecast(0).outcome, ReleaseOutcome::HolderChanged, releasePatience);
    buttonIn(m_live->dialog(), u"Show the new members"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(showsAllReads(m_live->dialog()), releasePatience);
    m_live->reason()->setText(u"stuck"_s);
    selectFirst();
    m_live->confirm(u"slots"_s);
    QVERIFY(m_live->waitForResults());
    QCOMPARE(m_server->run(0, { "LLEN", "slots" }).number, 1);
}

void WholeHoldDialogTest::membersOfDifferentAgesGetNoCommonVerdict()
{
    const auto verdictInADay = [this] {
        const Result<LockInspection> seen = await(m_live->deployment->inspect({ "slots" }));
        LockRecord lock = recordOf(seen.value_or(LockInspection()));
        lock.verifiedAt += std::chrono::hours(24);
        return assess(lock).problem;
    };
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    QVERIFY(m_live->deployment->markKey(0, "slots", KeyMark::Lock));
    m_server->run(0, { "ZADD", "slots", QByteArray::number(now - 1530), "a", QByteArray::number(now - 1520), "b" });
    QVERIFY(verdictInADay() == ProblemKind::Abandoned);
    m_server->run(0, { "ZADD", "slots", QByteArray::number(now), "c" });
    QVERIFY(!verdictInADay());
}

void WholeHoldDialogTest::onlyTheCardOnTheScreenHasMembers()
{
    m_server->run(0, { "RPUSH", "slots", "job-a", "job-b" });
    KeyFacts facts(m_live->session.trace(), m_live->window);
    facts.follow(FactSubject { 0, "slots", {}, true });
    const auto hasMembers = [&facts](Disclosure disclosure) {
        const QList<CardEvidence> lines = facts.supplied(disclosure).evidence;
        return std::ranges::any_of(lines, [](const CardEvidence& line) { return line.text.contains(u"job-b"); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasMembers(Disclosure::Tokens), releasePatience);
    QVERIFY(!hasMembers(Disclosure::Fingerprints) && !hasMembers(Disclosure::Nothing));
}

QTEST_MAIN(WholeHoldDialogTest)
#include "tst_wholeholddialog.moc"
