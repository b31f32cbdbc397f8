// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/acquiredialog.h"

#include "base/text/bytetext.h"
#include "families/ownlockplan.h"
#include "operations/durationedit.h"
#include "operations/model/leftovernote.h"
#include "support/fakedeployment.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSpinBox>

namespace lockscope {

using namespace std::chrono_literals;

class AcquireDialogTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void needsAKey();
    void whatIsShownCanBeTyped_data();
    void whatIsShownCanBeTyped();
    void severalThatAreShownSoAreNotGuessed();
    void aKeyThatIsNoTextIsTakenOver();
    void closesOnSuccess();
    void theDatabaseIsChosen();
    void theFormatIsChosen();
    void asksForTheLibrary();
    void aLockListedAsAStringNeedsNoChoice();
    void staysOpenWithAWarning();
    void showsWhyNot();
    void takesAFencingToken();
    void renewsWhereWanted();
    void acquiresARedlock();
    void showsTheWaitAndStopsIt();
    void closesAtOnceWithoutALock();
    void closedWhileWaitingGivesTheLockBack();
    void returnsIfTheLockMayRemain();

private:
    QCheckBox* box(const QString& start) const;
    void take();

    void open(int masters);
    std::unique_ptr<FakeDeployment> m_fake;
    Session m_session;
    std::unique_ptr<HeldLocks> m_locks;
    QPointer<AcquireDialog> m_dialog;
};

void AcquireDialogTest::init() { open(1); }

void AcquireDialogTest::open(int masters)
{
    delete m_dialog;
    FakeDeployment::Options options;
    options.locks = 0;
    options.masters = masters;
    m_locks = std::make_unique<HeldLocks>(m_session);
    m_fake = std::make_unique<FakeDeployment>(options);
    m_fake->start();
    m_session.setDeployment(m_fake.get());
    m_dialog = new AcquireDialog(m_fake.get(), m_locks.get(), {});
    m_dialog->show();
}

void AcquireDialogTest::cleanup()
{
    delete m_dialog;
    m_locks.reset();
    m_fake.reset();
}

QCheckBox* AcquireDialogTest::box(const QString& start) const
{
    for (QCheckBox* candidate : m_dialog->findChildren<QCheckBox*>()) {
        QString plain = candidate->text();
        if (plain.remove(QLatin1Char('&')).startsWith(start) && candidate->isVisibleTo(m_dialog))
            return candidate;
    }
    return nullptr;
}

void AcquireDialogTest::take()
{
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:mine"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_locks->heldCount(), 1);
}

void AcquireDialogTest::needsAKey()
{
    QVERIFY(!buttonIn(*m_dialog, QStringLiteral("Acquire"))->isEnabled());
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("k"));
    QVERIFY(buttonIn(*m_dialog, QStringLiteral("Acquire"))->isEnabled());
}

void AcquireDialogTest::theDatabaseIsChosen()
{
    QVERIFY(!visibleText(*m_dialog).contains(QStringLiteral("atabase:"))); // there is only the first
    delete m_dialog;
    m_dialog = new AcquireDialog(m_fake.get(), m_locks.get(), { "lock:a", { 0, 3, 5 }, 3 });
    m_dialog->show();
    QVERIFY(visibleText(*m_dialog).contains(QStringLiteral("atabase:")));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    QCOMPARE(m_fake->acquires().first().place.database, 3);
}

void AcquireDialogTest::staysOpenWithAWarning()
{
    const QString caution = QStringLiteral("this key may belong to a queue");
    m_fake->setAcquireCaution(caution);
    take();
    QVERIFY(m_dialog->isVisible());
    QVERIFY(visibleText(*m_dialog).contains(caution));

    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Close")), Qt::LeftButton);
    QCOMPARE(m_locks->heldCount(), 1);
}

void AcquireDialogTest::theFormatIsChosen()
{
    take();
    QVERIFY(m_fake->acquires().first().family.isEmpty());
    QCOMPARE(m_fake->acquires().first().check, LibraryCheck::Refuse);

    open(1);
    m_dialog->findChild<QComboBox*>(QStringLiteral("family"))->setCurrentText(QStringLiteral("redisson"));
    take();
    QCOMPARE(m_fake->acquires().first().family, QByteArray("redisson"));
}

void AcquireDialogTest::asksForTheLibrary()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    OwnLockEvidence evidence;
    evidence.served.set(size_t(registry.byName("redisson")));
    m_fake->setAcquireError(planOwnLock(registry, { .key = "lock:maintenance", .canChoose = true }, evidence).error());
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:maintenance"));
    buttonIn(*m_dialog, QStringLiteral("Acquire"))->click();

    QTRY_VERIFY(visibleText(*m_dialog).contains(u"Choose the library"));
    const QString text = visibleText(*m_dialog);
    QVERIFY2(text.contains(u"Library:") && text.contains(u"redisson"), qPrintable(text));
    QVERIFY2(!text.contains(u"--") && !text.contains(u"support"), qPrintable(text));
    QCOMPARE(m_dialog->focusWidget(), m_dialog->findChild<QWidget*>(QStringLiteral("family")));
    keepPicture(*m_dialog, QStringLiteral("acquire-library"));
}

void AcquireDialogTest::aLockListedAsAStringNeedsNoChoice()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    OwnLockEvidence evidence;
    evidence.served.set(size_t(registry.byName("redisson")));
    const auto planAfterHoldOf = [&](const char* family) {
        evidence.formerHold = SeenHold { .family = registry.byName(family), .token = "token-a" };
        return planOwnLock(registry, { .key = "lock:a", .canChoose = true }, evidence);
    };

    for (const char* family : { "plain", "redis-py" }) {
        const Result<OwnLockPlan> plan = planAfterHoldOf(family);
        QVERIFY2(plan && !plan->format && plan->caution.isEmpty(), family);
    }
    const Result<OwnLockPlan> guessed = planAfterHoldOf("");
    QVERIFY(!guessed && asksForLibrary(guessed.error()));
}

void AcquireDialogTest::whatIsShownCanBeTyped_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QString>("note");
    const QByteArray key("lock:\xff:transcode:88121");
    QTest::newRow("escaped") << displayText(key) << key << QStringLiteral("display name (22 bytes)");
    QTest::newRow("quoted") << redisCliQuoted(key) << key << QStringLiteral("Interpreted as lock:");
    QTest::newRow("base64") << QString::fromLatin1(key.toBase64()) << key << QStringLiteral("Interpreted as lock:");
    QTest::newRow("shortened") << displayText(key, 16) << key << QStringLiteral("Interpreted as lock:");
    QTest::newRow("exact bytes win") << QStringLiteral("lock:\\x41") << QByteArray("lock:\\x41") << QString();
    QTest::newRow("free") << QStringLiteral("lock:\\x42") << QByteArray("lock:\\x42")
                          << QStringLiteral("exactly as typed");
}

void AcquireDialogTest::whatIsShownCanBeTyped()
{
    QFETCH(QString, typed);
    QFETCH(QByteArray, key);
    QFETCH(QString, note);
    for (const char* held : { "lock:\xff:transcode:88121", "lock:\\x41", "lock:A" })
        m_fake->put(held, "theirs", 10s, LockEventKind::Acquired);
    m_dialog->findChild<QLineEdit*>()->setText(typed);
    QTRY_VERIFY2(visibleText(*m_dialog).contains(note), qPrintable(visibleText(*m_dialog)));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    QCOMPARE(m_fake->acquires().first().key, key);
}

void AcquireDialogTest::severalThatAreShownSoAreNotGuessed()
{
    m_fake->put("lock:video:transcode:188121", "theirs", 10s, LockEventKind::Acquired);
    m_fake->put("lock:video:transform:188121", "theirs", 10s, LockEventKind::Acquired);
    m_dialog->findChild<QLineEdit*>()->setText(QStringLiteral("lock:video:trans\u2026188121"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_VERIFY(visibleText(*m_dialog).contains(QStringLiteral("Type the full key")));
    QVERIFY(m_fake->acquires().isEmpty());
}

void AcquireDialogTest::aKeyThatIsNoTextIsTakenOver()
{
    delete m_dialog;
    m_dialog = new AcquireDialog(m_fake.get(), m_locks.get(), { "lock:\xff" });
    m_dialog->show();
    QCOMPARE(m_dialog->findChild<QLineEdit*>()->text(), QStringLiteral("lock:\\xff"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    QCOMPARE(m_fake->acquires().first().key, QByteArray("lock:\xff"));
}

void AcquireDialogTest::closesOnSuccess()
{
    take();
    QCOMPARE(m_fake->acquires().size(), 1);
    QCOMPARE(m_fake->acquires().first().key, QByteArray("lock:mine"));
    QCOMPARE(m_fake->acquires().first().ttl, 30s);
    QVERIFY(m_fake->acquires().first().token.isEmpty());
    QVERIFY(!m_dialog->isVisible());
    QCOMPARE(m_locks->locks().front().grant.token, m_fake->lock("lock:mine")->token);
    QCOMPARE(m_fake->releases().size(), 0);
}

void AcquireDialogTest::showsWhyNot()
{
    m_fake->setAcquireError(makeError(ErrorKind::Taken, QStringLiteral("held by worker-7")));
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:mine"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_VERIFY(visibleText(*m_dialog).contains(QStringLiteral("held by worker-7")));
    QVERIFY(m_dialog->isVisible());
    QVERIFY(buttonIn(*m_dialog, QStringLiteral("Acquire"))->isEnabled());
}

void AcquireDialogTest::takesAFencingToken()
{
    QCheckBox* fence = box(QStringLiteral("With a fencing token"));
    QVERIFY(fence && !fence->isChecked());
    fence->click();
    take();
    QVERIFY(m_fake->acquires().first().fence);
    QCOMPARE(m_locks->locks().front().grant.fence, 42);
}

void AcquireDialogTest::renewsWhereWanted()
{
    for (const bool renew : { true, false }) {
        open(1);
        QCheckBox* wanted = box(QStringLiteral("Renew automatically until"));
        if (wanted->isChecked() != renew)
            wanted->click();
        take();
        QCOMPARE(m_locks->locks().front().renews, renew);
    }
}

void AcquireDialogTest::acquiresARedlock()
{
    open(3);
    QVERIFY(visibleText(*m_dialog).contains(QStringLiteral("3 independent masters")));
    m_fake->setDownMaster(2);
    take();
    QCOMPARE(m_fake->acquires().first().ttl, 8s);
    QCOMPARE(m_locks->locks().front().grant.nodes.size(), 3);
}

void AcquireDialogTest::showsTheWaitAndStopsIt()
{
    m_fake->holdAnswers();
    m_dialog->findChild<DurationEdit*>(QStringLiteral("wait"))->setDuration(60s);
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:mine"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    QCOMPARE(m_fake->acquires().first().wait, 60s);
    QVERIFY(visibleText(*m_dialog).contains(QStringLiteral("so far (timeout:")));
    m_fake->setAcquireError(makeError(ErrorKind::Cancelled));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Stop waiting")), Qt::LeftButton);
    QCOMPARE(m_fake->cancellations(), 1);
    QVERIFY(m_dialog->isVisible());
}

void AcquireDialogTest::closesAtOnceWithoutALock()
{
    m_dialog->reject();
    QVERIFY(!m_dialog->isVisible());
}

void AcquireDialogTest::closedWhileWaitingGivesTheLockBack()
{
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_fake->holdAnswers();
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:mine"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    m_dialog->reject();
    QVERIFY(m_dialog && m_dialog->isHidden());
    m_fake->answerHeld();
    QTRY_COMPARE(m_fake->releases().size(), 1);
    QCOMPARE(m_fake->releases().first().key, QByteArray("lock:mine"));
    QTRY_VERIFY(!m_dialog);
}

void AcquireDialogTest::returnsIfTheLockMayRemain()
{
    m_fake->setReleaseError(withLeftoverNote(makeError(ErrorKind::Timeout), { "web-1:11" }, 30s));
    m_fake->holdAnswers();
    QTest::keyClicks(m_dialog->findChild<QLineEdit*>(), QStringLiteral("lock:mine"));
    QTest::mouseClick(buttonIn(*m_dialog, QStringLiteral("Acquire")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->acquires().size(), 1);
    m_dialog->reject();
    m_fake->answerHeld();

    QTRY_VERIFY(m_dialog && m_dialog->isVisible());
    QVERIFY(m_fake->releases().first().leaseEnd);
    QVERIFY(visibleText(*m_dialog).contains(u"its token is web-1:11"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::AcquireDialogTest)
#include "tst_acquiredialog.moc"
