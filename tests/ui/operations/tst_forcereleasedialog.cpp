// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasedialog.h"

#include "base/text/bytetext.h"
#include "common/style/theme.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/messagestrip.h"
#include "operations/durationedit.h"
#include "operations/forcereleasecontroller.h"
#include "operations/releaselist.h"
#include "operations/reportbuttons.h"
#include "operations/typedconfirmation.h"
#include "support/fakedeployment.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"
#include "ui/releasefixture.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QTemporaryDir>

namespace lockscope {

using namespace std::chrono_literals;

/// The dialog with its controller over a FakeDeployment.
class ForceReleaseDialogTest final : public ReleaseFixture {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void readOnlyDoesNotOpen();
    void lostConnectionDoesNotOpen();
    void waitsForTheLook();
    void reasonIsRequired();
    void enterDoesNotConfirm();
    void cancelIsTheDefault();
    void releasesTheTokenSeen();
    void changedHolderIsNotReleased();
    void changedHolderCanBeAdopted();
    void anOpenDialogFollowsTheWorld();
    void dataNeedsAYesOfItsOwn();
    void whatCannotBePutBackNeedsAYesOfItsOwn();
    void dataThatCannotBeSavedNeedsATypedConfirmation();
    void changedBetweenLookAndRelease();
    void whateverHoldsIt();
    void goneMeanwhile();
    void unreadableCanBeLookedAtAgain();
    void outcomes_data();
    void outcomes();
    void aWholeRefusalIsShown();
    void whatWasNotSentIsTriedAgain();
    void anUnknownOutcomeIsNoKnowledge();
    void sendsOnce();
    void closedDialogLosesNoResult();
    void capsTheSelection();
    void theNextBatchKeepsTheAction();
    void showsTheCommand();
    void theExplanationLeavesNoGap();
    void saysEachThingOnceAndLooksDangerous();
};

void ForceReleaseDialogTest::init() { begin(); }

void ForceReleaseDialogTest::cleanup() { end(); }

void ForceReleaseDialogTest::readOnlyDoesNotOpen()
{
    FakeDeployment::Options options;
    options.locks = 0;
    options.readOnly = true;
    FakeDeployment fake(options);
    fake.start();
    m_session.setDeployment(&fake);
    m_session.setStatus(fake.status());
    QVERIFY(m_controller->refusal().contains(QStringLiteral("read-only")));
    m_controller->open({ *m_fake->lock("lock:a") });
    QVERIFY(!m_controller->dialog());
    m_session.setDeployment(nullptr);
}

void ForceReleaseDialogTest::lostConnectionDoesNotOpen()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(button(QStringLiteral("Force-release"))->isEnabled());
    m_fake->lose(makeError(ErrorKind::ConnectionLost));
    m_session.setStatus(m_fake->status());
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QVERIFY(visibleText().contains(m_controller->refusal()));
}

void ForceReleaseDialogTest::waitsForTheLook()
{
    m_fake->holdAnswers();
    openFor({ "lock:a" });
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    m_fake->answerHeld();
    QTRY_VERIFY(button(QStringLiteral("Force-release"))->isEnabled());
}

void ForceReleaseDialogTest::reasonIsRequired()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("   "));
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    giveReason();
    QVERIFY(button(QStringLiteral("Force-release"))->isEnabled());
}

void ForceReleaseDialogTest::enterDoesNotConfirm()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    auto* reason = m_dialog->findChild<QLineEdit*>();
    reason->setFocus();
    QTRY_VERIFY(reason->hasFocus());
    QTest::keyClick(reason, Qt::Key_Return);
    QTest::keyClick(reason, Qt::Key_Enter);
    QTest::keyClick(button(QStringLiteral("Force-release")), Qt::Key_Return);
    for (QComboBox* box : m_dialog->findChildren<QComboBox*>())
        QTest::keyClick(box, Qt::Key_Return);
    QVERIFY(m_fake->forceReleases().isEmpty());
    QVERIFY(m_dialog && m_dialog->isVisible());
    QCOMPARE(reason->text(), QStringLiteral("incident 42"));
}

void ForceReleaseDialogTest::cancelIsTheDefault()
{
    openFor({ "lock:a" });
    QVERIFY(button(QStringLiteral("Cancel"))->isDefault());
    QVERIFY(!button(QStringLiteral("Force-release"))->autoDefault());
    QTest::keyClick(button(QStringLiteral("Force-release")), Qt::Key_Return);
    QVERIFY(m_fake->forceReleases().isEmpty());
}

void ForceReleaseDialogTest::releasesTheTokenSeen()
{
    openFor({ "lock:a", "lock:b" });
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().size(), 1);
    QCOMPARE(m_fake->forceReleases()[0].reason, QStringLiteral("incident 42"));
    QCOMPARE(m_fake->forceReleases()[0].targets[0].expectedToken, QByteArray("token-a"));
    QCOMPARE(m_fake->forceReleases()[0].targets[1].expectedToken, QByteArray("token-b"));
    QVERIFY(visibleText().contains(QStringLiteral("2 released")));
    QVERIFY(button(QStringLiteral("Close")));
    QVERIFY(!button(QStringLiteral("Force-release")));
}

void ForceReleaseDialogTest::changedHolderIsNotReleased()
{
    m_fake->changeSilently("lock:a", "token-of-another");
    openFor({ "lock:a", "lock:b" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    QVERIFY(visibleText().contains(QStringLiteral("is now token-of-another")));
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().first().targets.size(), 1);
    QCOMPARE(m_fake->forceReleases().first().targets[0].key, QByteArray("lock:b"));
}

void ForceReleaseDialogTest::changedHolderCanBeAdopted()
{
    m_fake->changeSilently("lock:a", "token-of-another");
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QCOMPARE(
        m_dialog->findChild<QLabel*>(QStringLiteral("releaseQuestion"))->text(), u"The holder of lock:a has changed");
    QCOMPARE(
        m_dialog->findChild<QLabel*>(QStringLiteral("releaseAdvice"))->text(), u"Select the new holder, or cancel.");
    QVERIFY2(allText(*m_dialog).count(u"changed") == 1 && !visibleText().contains(u"no longer"),
        qPrintable(allText(*m_dialog)));
    QVERIFY(visibleText().contains(u"token-of-another"));
    QVERIFY(visibleText().contains(u"Old token") && visibleText().contains(u"New token"));
    QVERIFY(!visibleText().contains(QStringLiteral("confirm again")));
    QTest::mouseClick(button(QStringLiteral("Select the new holder")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().allLooked());
    // It is a new case: what was shown and said of the one before is gone.
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QCOMPARE(m_dialog->findChild<QLineEdit*>()->text(), QString());
    QStringList shown;
    for (const BytesView* view : m_dialog->findChildren<BytesView*>())
        shown += view->toPlainText();
    QVERIFY(shown.contains(QStringLiteral("token-of-another")) && !shown.contains(QStringLiteral("token-a")));
    giveReason();
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().first().targets[0].expectedToken, QByteArray("token-of-another"));
    QVERIFY(!m_fake->forceReleases().first().targets[0].anyToken);
}

void ForceReleaseDialogTest::anOpenDialogFollowsTheWorld()
{
    openFor({ "lock:a" });
    expand();
    QTRY_VERIFY(visibleText().contains(QStringLiteral("Still held with this token")));
    giveReason();
    m_fake->changeSilently("lock:a", "token-of-another");
    QTRY_VERIFY(visibleText().contains(QStringLiteral("token-of-another")));
    QVERIFY(!visibleText().contains(QStringLiteral("Still held")));
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    m_fake->remove("lock:a");
    QTRY_VERIFY(visibleText().contains(QStringLiteral("The key no longer exists")));
}

void ForceReleaseDialogTest::dataNeedsAYesOfItsOwn()
{
    LockRecord session;
    session.key = "session:81";
    session.token = "{}";
    session.ownVerdict = Verdict::None;
    m_fake->putRecord(session);
    openFor({ "session:81" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QVERIFY(visibleText().contains(QStringLiteral("Possibly not a lock")));
    m_dialog->findChild<QWidget*>(QStringLiteral("cautionNoLock"))->findChild<QCheckBox*>()->click();
    QVERIFY(button(QStringLiteral("Force-release"))->isEnabled());
}

void ForceReleaseDialogTest::whatCannotBePutBackNeedsAYesOfItsOwn()
{
    m_fake->setImpact([](ReleaseImpact& impact) { impact.oldValue = OldValueState::TooLarge; });
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QVERIFY(visibleText().contains(QStringLiteral("too large to save")));
    m_dialog->findChild<QWidget*>(QStringLiteral("cautionNoWayBack"))->findChild<QCheckBox*>()->click();
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(m_fake->forceReleases().first().evenIfLost);
}

void ForceReleaseDialogTest::dataThatCannotBeSavedNeedsATypedConfirmation()
{
    LockRecord report;
    report.key = "report:2026";
    report.token = "{}";
    report.ownVerdict = Verdict::None;
    m_fake->putRecord(report);
    m_fake->setImpact([](ReleaseImpact& impact) { impact.oldValue = OldValueState::TooLarge; });
    openFor({ "report:2026" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    for (const char* caution : { "cautionNoLock", "cautionNoWayBack" })
        m_dialog->findChild<QWidget*>(QLatin1StringView(caution))->findChild<QCheckBox*>()->click();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());

    QTest::keyClicks(m_dialog->findChild<TypedConfirmation*>(), QStringLiteral("2026"));
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(!m_fake->forceReleases().first().targets.first().mayBeData);
}

void ForceReleaseDialogTest::changedBetweenLookAndRelease()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    m_fake->changeSilently("lock:a", "a-newer-one");
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(visibleText().contains(QStringLiteral("now held with another token (a-newer-one)")));
    QVERIFY(m_fake->lock("lock:a"));
}

void ForceReleaseDialogTest::whateverHoldsIt()
{
    m_fake->changeSilently("lock:a", "token-of-another");
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    expand();
    auto* any = m_dialog->findChild<QCheckBox*>();
    QVERIFY(!any->isChecked());
    any->click();
    QVERIFY(visibleText().contains(QStringLiteral("token is not checked")));
    m_fake->setNextHolders({ NextHolder() });
    confirm();
    QTRY_VERIFY(visibleText().contains(QStringLiteral("next holder is unknown")));
    QVERIFY(!visibleText().contains(QStringLiteral("token is not checked")));
    QVERIFY(m_fake->forceReleases().first().targets[0].anyToken);
}

void ForceReleaseDialogTest::goneMeanwhile()
{
    const LockRecord seen = *m_fake->lock("lock:a");
    m_fake->remove("lock:a");
    m_controller->open({ seen });
    m_dialog = m_controller->dialog();
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QVERIFY(visibleText().contains(QStringLiteral("Nothing to force-release")));
}

void ForceReleaseDialogTest::unreadableCanBeLookedAtAgain()
{
    m_fake->setInspectError(makeError(ErrorKind::Timeout));
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    m_fake->setInspectError(std::nullopt);
    QTest::mouseClick(button(QStringLiteral("Check now")), Qt::LeftButton);
    QTRY_VERIFY(button(QStringLiteral("Force-release"))->isEnabled());
}

void ForceReleaseDialogTest::outcomes_data()
{
    QTest::addColumn<ForceReleaseResult>("result");
    QTest::addColumn<QString>("expected");
    ForceReleaseResult result;
    result.outcome = ReleaseOutcome::Released;
    QTest::newRow("released") << result << QStringLiteral("1 released");
    result.outcome = ReleaseOutcome::AlreadyGone;
    QTest::newRow("already gone") << result << QStringLiteral("1 already gone");
    result.outcome = ReleaseOutcome::HolderChanged;
    result.token = "other";
    QTest::newRow("holder changed") << result << QStringLiteral("another token (other)");
    result.outcome = ReleaseOutcome::Refused;
    result.error = makeError(ErrorKind::Permission, QStringLiteral("NOPERM no permission to run 'evalsha'"));
    QTest::newRow("refused") << result << QStringLiteral("NOPERM no permission");
    result.outcome = ReleaseOutcome::OutcomeUnknown;
    result.error = makeError(ErrorKind::OutcomeUnknown);
    QTest::newRow("unknown") << result << QStringLiteral("checks the lock as soon as the server responds");
    result.afterwards = LockInspection();
    QTest::newRow("unknown, then gone") << result << QStringLiteral("found that the key is gone");
    result.afterwards->exists = true;
    result.afterwards->token = "token-a";
    QTest::newRow("unknown, then still there") << result << QStringLiteral("still held with the same token");
}

void ForceReleaseDialogTest::outcomes()
{
    QFETCH(ForceReleaseResult, result);
    QFETCH(QString, expected);
    m_fake->setReleaseResult("lock:a", result);
    openFor({ "lock:a" });
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY2(visibleText().contains(expected), qPrintable(visibleText()));
    QVERIFY(m_fake->lock("lock:a"));
}

void ForceReleaseDialogTest::aWholeRefusalIsShown()
{
    m_fake->setForceReleaseError(makeError(ErrorKind::Storage, QStringLiteral("audit log: disk full")));
    openFor({ "lock:a" });
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY(visibleText().contains(QStringLiteral("disk full")));
    QVERIFY(visibleText().contains(QStringLiteral("Refused; nothing was deleted")));
}

void ForceReleaseDialogTest::whatWasNotSentIsTriedAgain()
{
    ForceReleaseResult refused;
    refused.outcome = ReleaseOutcome::Refused;
    refused.error = makeError(ErrorKind::Timeout);
    m_fake->setReleaseResult("lock:a", refused);
    openFor({ "lock:a" });
    confirm();
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY2(visibleText().contains(QStringLiteral("Not sent: the server is unreachable")), qPrintable(visibleText()));
    ForceReleaseResult released;
    released.outcome = ReleaseOutcome::Released;
    m_fake->setReleaseResult("lock:a", released);
    QTest::mouseClick(button(QStringLiteral("Try again")), Qt::LeftButton);
    QVERIFY(!button(QStringLiteral("Try again")));
    QVERIFY(visibleText().contains(QStringLiteral("The holder may still be running")));
    QTRY_VERIFY(button(QStringLiteral("Force-release"))->isEnabled()); // the reason is still true
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->forceReleases().size(), 2);
}

void ForceReleaseDialogTest::anUnknownOutcomeIsNoKnowledge()
{
    ForceReleaseResult lost;
    lost.outcome = ReleaseOutcome::OutcomeUnknown;
    lost.error = makeError(ErrorKind::OutcomeUnknown);
    m_fake->setReleaseResult("lock:a", lost);
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    giveReason();
    m_fake->setInspectError(makeError(ErrorKind::ConnectionLost));
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY(m_dialog->review().finished());
    QVERIFY2(visibleText().contains(QStringLiteral("as soon as the server responds")), qPrintable(visibleText()));
    QVERIFY(!visibleText().contains(QStringLiteral("\nTTL\n")));
    QVERIFY(button(QStringLiteral("Check now")));
    m_fake->setInspectError(std::nullopt);
    QTRY_VERIFY(visibleText().contains(QStringLiteral("still held with the same token")));
}

void ForceReleaseDialogTest::sendsOnce()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    m_fake->holdAnswers();
    confirm();
    QVERIFY(!button(QStringLiteral("Force-release"))->isEnabled());
    QTest::mouseClick(button(QStringLiteral("Force-release")), Qt::LeftButton);
    m_fake->answerHeld();
    QTRY_VERIFY(m_dialog->review().finished());
    QCOMPARE(m_fake->forceReleases().size(), 1);
}

void ForceReleaseDialogTest::closedDialogLosesNoResult()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    m_fake->holdAnswers();
    confirm();
    QSignalSpy unattended(m_controller, &ForceReleaseController::finishedUnattended);
    m_dialog->reject();
    m_fake->answerHeld();
    QTRY_COMPARE(unattended.size(), 1);
    const auto results = unattended.first().first().value<QList<ForceReleaseResult>>();
    QCOMPARE(results.first().outcome, ReleaseOutcome::Released);
}

void ForceReleaseDialogTest::capsTheSelection()
{
    setSafetyLimit(10);
    QList<QByteArray> keys;
    for (int i = 0; i < 14; ++i) {
        keys.append("lock:many:" + QByteArray::number(i));
        m_fake->put(keys.last(), "t", 60s);
    }
    openFor(keys);
    QCOMPARE(m_dialog->review().count(), 10);
    QVERIFY(visibleText().contains(QStringLiteral("10 of the 14")));
}

void ForceReleaseDialogTest::theNextBatchKeepsTheAction()
{
    setSafetyLimit(10);
    QList<QByteArray> keys;
    for (int i = 0; i < 11; ++i) {
        keys.append("lock:many:" + QByteArray::number(i));
        m_fake->put(keys.last(), "t", 60s);
    }
    openFor(keys);
    QTRY_VERIFY(m_dialog->review().allLooked());
    choose(LockAct::Shorten);
    m_dialog->findChild<DurationEdit*>()->setDuration(5s);
    giveReason();
    button(QStringLiteral("Shorten the TTL"))->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_dialog->review().finished(), 30'000);
    m_dialog->findChild<QPushButton*>(QStringLiteral("nextBatch"))->click();
    m_dialog = m_controller->dialog();
    QCOMPARE(m_dialog->review().at(0).seen.key, keys.last());
    QCOMPARE(m_dialog->review().act().act, LockAct::Shorten);
    QCOMPARE(m_dialog->review().act().ttlMs, 5000);
    QVERIFY(acts()->isVisible());
    QCOMPARE(m_fake->forceReleases().constLast().targets.size(), 10);
}

void ForceReleaseDialogTest::showsTheCommand()
{
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    const auto edits = m_dialog->findChildren<QPlainTextEdit*>();
    const auto command = std::find_if(edits.begin(), edits.end(),
        [](const QPlainTextEdit* edit) { return edit->toPlainText().startsWith(QStringLiteral("redis-cli ")); });
    QVERIFY(command != edits.end());
    const QString text = (*command)->toPlainText();
    QVERIFY2(text.contains(QStringLiteral("\nLUA\n)\" 1 lock:a token-a 0")), qPrintable(text));
    QVERIFY(text.count(QLatin1Char('\n')) > 3);
}

void ForceReleaseDialogTest::theExplanationLeavesNoGap()
{
    openFor({ "lock:a" });
    expand();
    const QList<QLabel*> labels = m_dialog->findChildren<QLabel*>();
    const auto explanation = std::find_if(labels.begin(), labels.end(),
        [](const QLabel* label) { return label->accessibleName() == QStringLiteral("Effect"); });
    QVERIFY(explanation != labels.end());
    QTRY_VERIFY((*explanation)->isVisible() && !(*explanation)->text().isEmpty());
    QTRY_COMPARE((*explanation)->height(), (*explanation)->heightForWidth((*explanation)->width()));
}

void ForceReleaseDialogTest::saysEachThingOnceAndLooksDangerous()
{
    applyTheme(ThemeMode::Light);
    openFor({ "lock:a" });
    QTRY_VERIFY(m_dialog->review().allLooked());
    QVERIFY(!allText(*m_dialog).contains(u"Unchanged"));
    QCOMPARE(visibleText().count(u"required"), 1);
    giveReason();
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        const QImage face = button(QStringLiteral("Force-release"))->grab().toImage();
        QCOMPARE(face.pixelColor(4, face.height() / 2), currentColors().dangerFill);
    }
    confirm();
    QTRY_VERIFY(visibleText().contains(u"1 released"));
    QCOMPARE(visibleText().count(u"released", Qt::CaseInsensitive), 1);
    QVERIFY(!allText(*m_dialog).contains(u"Released"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ForceReleaseDialogTest)
#include "tst_forcereleasedialog.moc"
