// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasedialog.h"

#include "base/text/bytetext.h"
#include "common/widgets/messagestrip.h"
#include "operations/durationedit.h"
#include "operations/forcereleasecontroller.h"
#include "operations/releaselist.h"
#include "operations/reportbuttons.h"
#include "operations/typedconfirmation.h"
#include "support/fakedeployment.h"
#include "support/savetrials.h"
#include "support/testsupport.h"
#include "ui/releasefixture.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QTemporaryDir>

namespace lockscope {

using namespace std::chrono_literals;

/// The strengths of an act, its confirmation and what is shown around it, through the real dialog.
class ReleaseActsTest final : public ReleaseFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }
    void productionWantsPartOfTheKey();
    void productionThatIsNotArmedDoesNotOpen();
    void whatIsNotPermittedIsGreyAndNamed();
    void theLeaseIsShortened();
    void aNewTtlIsNotDescribedAsARelease();
    void takenOverAndHandedBack();
    void aTakenLockCanBeHandedBackLater();
    void theConnectionOfTheEvidenceIsClosed();
    void anotherConnectionIsNotClosedInstead();
    void locksOfTheSameNameAreToldApart();
    void rowsAreLeftOut();
    void stoppedBetweenTwo();
    void staleLooksAreRenewedFirst();
    void anAdoptedHolderStaysChosen();
    void aDifferenceStopsTheAct();
    void theNextHolderIsShownAndReported();
    void onePermitOfSeveral();
    void aLongKeyLeavesTheDialogUsable();
};

void ReleaseActsTest::productionWantsPartOfTheKey()
{
    FakeDeployment::Options options;
    options.locks = 0;
    options.environment = Environment::Production;
    FakeDeployment fake(options);
    fake.start();
    fake.put("lock:a", "token-a", 60s);
    const auto armed = fake.arm({ QStringLiteral("incident"), 60s });
    m_session.setDeployment(&fake);
    m_session.setStatus(fake.status());
    QCOMPARE(m_controller->refusal(), QString());
    m_controller->open({ *fake.lock("lock:a") });
    m_dialog = m_controller->dialog();
    QTRY_VERIFY(m_dialog->review().allLooked());
    QVERIFY(m_dialog->windowTitle().contains(QStringLiteral("PRODUCTION")));
    giveReason();
    QPushButton* release = button(QStringLiteral("Force-release"));
    QVERIFY(!release->isEnabled());
    QVERIFY(visibleText().contains(QStringLiteral("Type this part of the key: lock:a")));
    auto* typed = m_dialog->findChild<TypedConfirmation*>();
    const QString end = QStringLiteral("lock:a");
    QVERIFY(typed->minimumWidth() > typed->fontMetrics().horizontalAdvance(end));
    QGuiApplication::clipboard()->setText(end);
    typed->setFocus();
    QTest::keySequence(typed, QKeySequence::Paste);
    QTest::mouseClick(typed, Qt::MiddleButton);
    QCOMPARE(typed->text(), QString());
    QTest::keyClicks(typed, end.toUpper());
    QVERIFY(release->isEnabled());
    QTest::keyClick(typed, Qt::Key_Return);
    QVERIFY(fake.forceReleases().isEmpty());
    QTest::mouseClick(release, Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(fake.forceReleases().size(), 1);
    m_session.setDeployment(nullptr);
}

void ReleaseActsTest::productionThatIsNotArmedDoesNotOpen()
{
    FakeDeployment::Options options;
    options.locks = 0;
    options.environment = Environment::Production;
    FakeDeployment fake(options);
    fake.start();
    fake.put("lock:a", "token-a", 60s);
    m_session.setDeployment(&fake);
    m_session.setStatus(fake.status());
    QVERIFY(m_controller->refusal().contains(QStringLiteral("Enable writes")));
    m_controller->open({ *fake.lock("lock:a") });
    QVERIFY(!m_controller->dialog());
    m_session.setDeployment(nullptr);
}

void ReleaseActsTest::whatIsNotPermittedIsGreyAndNamed()
{
    m_fake->setImpact([](ReleaseImpact& impact) {
        impact.missingRights[LockAct::Release] = { QStringLiteral("+publish") };
        impact.missingRights[LockAct::Shorten] = { QStringLiteral("+pexpire") };
    });
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QVERIFY(visibleText().contains(QStringLiteral("lacks the required access rights: +publish")));
    const auto* model = qobject_cast<QStandardItemModel*>(acts()->model());
    QVERIFY(!model->item(int(LockAct::Shorten))->isEnabled());
    QVERIFY(acts()->itemText(int(LockAct::Shorten)).contains(QStringLiteral("+pexpire")));
    QVERIFY(!model->item(int(LockAct::AddTtl))->isEnabled()); // it has one
    QVERIFY(!model->item(int(LockAct::KillConnection))->isEnabled()); // nobody knows whose
    QVERIFY(model->item(int(LockAct::TakeOver))->isEnabled());
}

void ReleaseActsTest::theLeaseIsShortened()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::Shorten);
    m_dialog->findChild<DurationEdit*>()->setDuration(5s);
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Shorten the TTL")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    const ForceReleaseTarget& target = m_fake->forceReleases().first().targets.first();
    QCOMPARE(target.act, LockAct::Shorten);
    QCOMPARE(target.ttlMs, 5000);
    QCOMPARE(target.expectedToken, QByteArray("token-a"));
    QVERIFY2(visibleText().contains(QStringLiteral("was shortened")), qPrintable(visibleText()));
    QVERIFY(m_fake->follows().isEmpty()); // nobody was released
}

void ReleaseActsTest::aNewTtlIsNotDescribedAsARelease()
{
    m_fake->put("lock:endless", "token-c", Milliseconds(-1));
    openFor({ "lock:endless" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::AddTtl);
    QCOMPARE(m_dialog->review().act().act, LockAct::AddTtl);
    QCOMPARE(m_dialog->windowTitle(), QStringLiteral("Add the missing TTL"));
    QTRY_VERIFY2(visibleText().contains(u"keeps the lock until the new TTL elapses"), qPrintable(visibleText()));
    QVERIFY2(!visibleText().contains(u"release", Qt::CaseInsensitive), qPrintable(visibleText()));
}

void ReleaseActsTest::takenOverAndHandedBack()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::TakeOver);
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Take over temporarily")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->lock("lock:a")->token, QByteArray("lockscope-operator"));
    QVERIFY(visibleText().contains(QStringLiteral("You hold the lock")));
    QTest::mouseClick(button(QStringLiteral("Hand back")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->lock("lock:a")->token, QByteArray("token-a"));
    QCOMPARE(m_fake->forceReleases().last().targets.first().act, LockAct::HandBack);
    QVERIFY(m_fake->forceReleases().last().targets.first().ttlMs > 0);
    QTRY_VERIFY(!button(QStringLiteral("Hand back")));
}

void ReleaseActsTest::aTakenLockCanBeHandedBackLater()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    const auto* before = qobject_cast<QStandardItemModel*>(acts()->model());
    QVERIFY(!before->item(int(LockAct::HandBack))->isEnabled());
    choose(LockAct::TakeOver);
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Take over temporarily")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    m_dialog->reject();
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::HandBack);
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Hand back")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->lock("lock:a")->token, QByteArray("token-a"));
}

void ReleaseActsTest::theConnectionOfTheEvidenceIsClosed()
{
    m_fake->setImpact([](ReleaseImpact& impact) {
        ClientSeen client;
        client.id = 77;
        client.address = "10.0.0.7:4711";
        client.name = "worker-7";
        client.why = QStringLiteral("its name contains the host");
        impact.evidence = { HolderEvidence::Verdict::Connected, 42, { client } };
    });
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::KillConnection);
    QVERIFY(visibleText().contains(QStringLiteral("is probably still connected")));
    QVERIFY(visibleText().contains(QStringLiteral("continue as the holder")));
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Close the holder's connection")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    const ForceReleaseTarget& target = m_fake->forceReleases().first().targets.first();
    QCOMPARE(target.clientId, 77);
    QCOMPARE(target.clientAddress, QByteArray("10.0.0.7:4711"));
    QVERIFY(m_fake->lock("lock:a"));
}

/// The earlier read also saw a longer TTL. Otherwise, the next read would show a renewal.
static void makeReadStale(ReleaseImpact& impact)
{
    impact.seen.at -= 3s;
    if (impact.seen.ttlMs >= 0)
        impact.seen.ttlMs += 3000;
}

void ReleaseActsTest::anotherConnectionIsNotClosedInstead()
{
    qint64 asked = 0;
    QList<qint64> ids { 77, 78, 79 };
    m_fake->setImpact([&](ReleaseImpact& impact) {
        makeReadStale(impact); // each time it has to be looked at once more
        ++asked;
        for (const qint64 id : std::as_const(ids)) {
            ClientSeen client;
            client.id = id;
            client.address = "10.0.0.7:" + QByteArray::number(id);
            client.idleSeconds = asked;
            impact.evidence.clients.append(client);
        }
        impact.evidence.verdict = HolderEvidence::Verdict::Connected;
    });
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::KillConnection);
    QComboBox* clients = nullptr;
    for (QComboBox* box : m_dialog->findChildren<QComboBox*>()) {
        if (box->accessibleName() == QStringLiteral("Connection"))
            clients = box;
    }
    QVERIFY(clients);
    clients->setCurrentIndex(1);
    giveReason();
    QPushButton* close = button(QStringLiteral("Close the holder's connection"));
    ids = { 77, 79 };
    QTest::mouseClick(close, Qt::LeftButton);
    QTRY_VERIFY(visibleText().contains(QStringLiteral("Select the connection")));
    QVERIFY(m_fake->forceReleases().isEmpty());
    QCOMPARE(clients->currentIndex(), -1);
    QVERIFY(!close->isEnabled());
    clients->setCurrentIndex(1);
    ids = { 79, 77 };
    QTest::mouseClick(close, Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(clients->currentIndex(), 0);
    QCOMPARE(m_fake->forceReleases().first().targets.first().clientId, 79);
}

void ReleaseActsTest::locksOfTheSameNameAreToldApart()
{
    WatchStatus status = m_fake->status();
    status.databases = { 0, 3 };
    m_session.setStatus(status);
    LockRecord other = *m_fake->lock("lock:a");
    other.database = 3;
    m_controller->open({ *m_fake->lock("lock:a"), other });
    m_dialog = m_controller->dialog();
    QTRY_VERIFY(m_dialog->review().allLooked());
    auto* list = m_dialog->findChild<ReleaseList*>();
    QVERIFY(!list->isColumnHidden(1));
    QVERIFY(visibleText().contains(QStringLiteral("Database\n")));
    QCOMPARE(list->locks().indexOfLock(0, ReleaseListModel::Database).data().toString(), QStringLiteral("0"));
    QCOMPARE(list->locks().indexOfLock(1, ReleaseListModel::Database).data().toString(), QStringLiteral("3"));
    QString commands;
    for (const QPlainTextEdit* edit : m_dialog->findChildren<QPlainTextEdit*>()) {
        if (edit->accessibleName() == QStringLiteral("Exact command"))
            commands = edit->toPlainText();
    }
    QCOMPARE(commands.count(QStringLiteral("redis-cli ")), 2);
    QCOMPARE(commands.count(QStringLiteral(" -n 3 EVAL ")), 1);
}

void ReleaseActsTest::rowsAreLeftOut()
{
    openFor({ "lock:a", "lock:b" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    auto* list = m_dialog->findChild<ReleaseList*>();
    list->locks().setData(list->locks().indexOfLock(0), Qt::Unchecked, Qt::CheckStateRole);
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().size(), 1);
    QCOMPARE(m_fake->forceReleases().first().targets.first().key, QByteArray("lock:b"));
    QVERIFY(m_fake->lock("lock:a"));
    QCOMPARE(list->locks().indexOfLock(0, ReleaseListModel::State).data().toString(), QStringLiteral("skipped"));
}

void ReleaseActsTest::stoppedBetweenTwo()
{
    openFor({ "lock:a", "lock:b" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    for (QDoubleSpinBox* box : m_dialog->findChildren<QDoubleSpinBox*>()) {
        if (box->accessibleName() == QStringLiteral("Rate limit in locks per second"))
            box->setValue(0.1);
    }
    confirm();
    QTRY_VERIFY(!m_fake->lock("lock:a"));
    QVERIFY(!m_dialog->review().finished());
    QTest::mouseClick(button(QStringLiteral("Stop")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(m_fake->lock("lock:b"));
    QCOMPARE(m_dialog->review().at(1).result->outcome, ReleaseOutcome::NotSent);
    QVERIFY(visibleText().contains(QStringLiteral("1 not sent")));
}

void ReleaseActsTest::staleLooksAreRenewedFirst()
{
    m_fake->setImpact(makeReadStale);
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    const int looks = m_fake->inspections();
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(m_fake->inspections() > looks);
    QVERIFY(!m_fake->lock("lock:a"));
}

void ReleaseActsTest::anAdoptedHolderStaysChosen()
{
    m_fake->setImpact(makeReadStale);
    m_fake->changeSilently("lock:a", "token-of-another");
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    QTest::mouseClick(button(QStringLiteral("Select the new holder")), Qt::LeftButton);
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().first().targets.first().expectedToken, QByteArray("token-of-another"));
}

void ReleaseActsTest::aDifferenceStopsTheAct()
{
    m_fake->setImpact(makeReadStale);
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    m_fake->changeSilently("lock:a", "token-of-another");
    confirm();
    QTRY_COMPARE(m_dialog->review().at(0).look, ReleaseCandidate::Look::HolderChanged);
    QVERIFY(m_fake->forceReleases().isEmpty());
    bool told = false;
    for (const MessageStrip* strip : m_dialog->findChildren<MessageStrip*>())
        told = told || strip->text().contains(QStringLiteral("Nothing was sent."));
    QVERIFY(told);
}

void ReleaseActsTest::theNextHolderIsShownAndReported()
{
    NextHolder next;
    next.kind = NextHolder::Kind::Other;
    next.key = "lock:a";
    next.token = "the-next-one";
    next.afterMs = 41;
    m_fake->setNextHolders({ next });
    openFor({ "lock:a" });
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QTRY_VERIFY2(
        visibleText().contains(QStringLiteral("acquired by the-next-one after 41 ms")), qPrintable(visibleText()));
    QCOMPARE(m_fake->follows().size(), 1);
    QCOMPARE(m_fake->follows().first().locks.first().released, QByteArray("token-a"));
    QTest::mouseClick(button(QStringLiteral("Copy report")), Qt::LeftButton);
    const QString report = QGuiApplication::clipboard()->text();
    QVERIFY(report.contains(QStringLiteral("lock:a")) && report.contains(QStringLiteral("incident 42")));
    QVERIFY(report.contains(tokenFingerprint("the-next-one")) && !report.contains(QStringLiteral("the-next-one")));
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("report.json"));
    VERIFY_RESULT(m_dialog->findChild<ReportButtons*>()->saveTo(file));
    QVERIFY(QFileInfo(file).size() > 0);
    QVERIFY(!m_dialog->findChild<ReportButtons*>()->saveTo(QStringLiteral("/dev/null/report.csv")));
    VERIFY_SAVES_SAFELY(QStringLiteral("report.json"), "before",
        [this](const QString& path) { return m_dialog->findChild<ReportButtons*>()->saveTo(path); });
}

void ReleaseActsTest::onePermitOfSeveral()
{
    m_fake->setImpact([](ReleaseImpact& impact) {
        impact.seen.holders = { { "token-a" }, { "token-x" } };
        impact.seen.mode = LockMode::Semaphore;
    });
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    auto* holders = m_dialog->findChild<QListWidget*>();
    QCOMPARE(holders->count(), 2);
    holders->item(0)->setCheckState(Qt::Unchecked);
    holders->item(1)->setCheckState(Qt::Checked);
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().first().targets.size(), 1);
    QCOMPARE(m_fake->forceReleases().first().targets.first().expectedToken, QByteArray("token-x"));
}

void ReleaseActsTest::aLongKeyLeavesTheDialogUsable()
{
    const QByteArray key(2048, 'k');
    m_fake->put(key, "t", 60s);
    openFor({ key });
    QTRY_VERIFY(m_dialog->review().allLooked());
    QVERIFY(m_dialog->width() <= 900 && m_dialog->height() <= 900);
    QVERIFY(m_dialog->rect().contains(button(QStringLiteral("Force-release"))->geometry()));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ReleaseActsTest)
#include "tst_releaseacts.moc"
