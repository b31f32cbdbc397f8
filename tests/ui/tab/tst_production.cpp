// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditmodel.h"
#include "audit/auditwindow.h"
#include "audit/restoredialog.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/windowframe.h"
#include "connections/armstrip.h"
#include "connections/connectioneditor.h"
#include "connections/connectionopener.h"
#include "connections/locklink.h"
#include "connections/savedconnections.h"
#include "deployment/livedeployment.h"
#include "operations/armdialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"
#include "ui/memorysecretstore.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QComboBox>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>

namespace lockscope {

using namespace std::chrono_literals;

/// Production in the window: framed, read-only, armed for a while; and a force-release that is put back.
class ProductionTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void productionIsFramed();
    void otherConnectionsAreNot();
    void writesAreArmedThroughTheDialog();
    void enterDoesNotArm();
    void controlEnterArms();
    void aFailedArmingIsTold();
    void theCountdownEndsByItself();
    void theEnvironmentIsRemembered();
    void aSavedConnectionKeepsWhatIsRemembered();
    void savingAsProductionProtectsOpenTabs();
    void aPastedSavedAddressIsProduction();
    void unreadableConnectionsMakeATabReadOnly();
    void aLinkCarriesProduction();
    void aSavedConnectionOpensAsTheCommandLineSays();
    void aForceReleaseIsPutBackFromTheNotice();
    void theNoticeNamesWhatCanBePutBack();

private:
    static FakeDeployment::Options production()
    {
        FakeDeployment::Options options;
        options.environment = Environment::Production;
        return options;
    }
};

static void connectToProduction(WindowFixture& fixture)
{
    ConnectionChoice choice;
    choice.spec.endpoints = { Endpoint { QStringLiteral("cache-1.example.net"), 6379, {} } };
    choice.environment = Environment::Production;
    fixture.window.connectTo(choice);
    QTRY_VERIFY(fixture.window.status().completeness.complete);
}

void ProductionTest::productionIsFramed()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    ArmStrip* strip = fixture.window.findChild<ArmStrip*>();
    QVERIFY(strip->isVisible());
    QCOMPARE(strip->word(), QStringLiteral("PRODUCTION"));
    QVERIFY(strip->accessibleName().contains(QStringLiteral("PRODUCTION")));
    QVERIFY(fixture.window.windowTitle().contains(QStringLiteral("PRODUCTION")));
    auto* frame = fixture.window.findChild<WindowFrame*>();
    QVERIFY(frame && frame->isVisible());
    QCOMPARE(frame->size(), fixture.window.size());
    const QImage picture = fixture.window.grab().toImage();
    QCOMPARE(picture.pixelColor(1, picture.height() / 2), environmentColor(Environment::Production));
    QCOMPARE(picture.pixelColor(picture.width() / 2, picture.height() - 2), environmentColor(Environment::Production));
    QVERIFY(!fixture.action(ActionId::Acquire)->isEnabled());
    QVERIFY(fixture.action(ActionId::Acquire)->toolTip().contains(QStringLiteral("Enable writes")));
}

void ProductionTest::otherConnectionsAreNot()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.status().completeness.complete);
    QVERIFY(!fixture.window.findChild<ArmStrip*>()->isVisible());
    QVERIFY(!fixture.window.findChild<WindowFrame*>()->isVisible());
    QVERIFY(!fixture.action(ActionId::ArmWrites)->isEnabled());
    QVERIFY(fixture.action(ActionId::Acquire)->isEnabled());
}

void ProductionTest::writesAreArmedThroughTheDialog()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    fixture.action(ActionId::ArmWrites)->trigger();
    auto* dialog = fixture.window.findChild<ArmDialog*>();
    QVERIFY(dialog && dialog->isVisible());
    QVERIFY(dialog->findChild<EnvironmentStrip*>()->isVisible());
    QPushButton* arm = buttonIn(*dialog, QStringLiteral("Enable writes"));
    QVERIFY(!arm->isEnabled());
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("INC-118"));
    QTest::mouseClick(arm, Qt::LeftButton);
    QTRY_COMPARE(fixture.fake->armings().size(), 1);
    QCOMPARE(fixture.fake->armings().first().reason, QStringLiteral("INC-118"));
    QCOMPARE(fixture.fake->armings().first().duration, 2min);
    QTRY_VERIFY(fixture.action(ActionId::Acquire)->isEnabled());
    const QString detail = fixture.window.findChild<ArmStrip*>()->detail();
    QVERIFY2(
        detail.startsWith(u"Writes enabled: 2:0") || detail.startsWith(u"Writes enabled: 1:5"), qPrintable(detail));
    QTest::mouseClick(
        buttonIn(*fixture.window.findChild<ArmStrip*>(), QStringLiteral("Disable writes")), Qt::LeftButton);
    QTRY_VERIFY(!fixture.action(ActionId::Acquire)->isEnabled());
    QVERIFY(fixture.window.findChild<ArmStrip*>()->detail().startsWith(u"Read-only"));
}

void ProductionTest::enterDoesNotArm()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    fixture.action(ActionId::ArmWrites)->trigger();
    auto* dialog = fixture.window.findChild<ArmDialog*>();
    auto* reason = dialog->findChild<QLineEdit*>();
    QTest::keyClicks(reason, QStringLiteral("INC-118"));
    QTest::keyClick(reason, Qt::Key_Return);
    QTest::keyClick(buttonIn(*dialog, QStringLiteral("Enable writes")), Qt::Key_Return);
    QVERIFY(dialog->isVisible());
    QVERIFY(fixture.fake->armings().isEmpty());
}

void ProductionTest::controlEnterArms()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    fixture.action(ActionId::ArmWrites)->trigger();
    auto* reason = fixture.window.findChild<ArmDialog*>()->findChild<QLineEdit*>();
    QTest::keyClick(reason, Qt::Key_Return, Qt::ControlModifier); // without a reason, this does nothing

    QTest::keyClicks(reason, QStringLiteral("INC-118"));
    QTest::keyClick(reason, Qt::Key_Return, Qt::ControlModifier);
    QTRY_COMPARE(fixture.fake->armings().size(), 1);
    QCOMPARE(fixture.fake->armings().first().reason, QStringLiteral("INC-118"));
}

void ProductionTest::aFailedArmingIsTold()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    fixture.fake->setArmError(makeError(ErrorKind::Storage, QStringLiteral("disk is full")));
    fixture.action(ActionId::ArmWrites)->trigger();
    auto* dialog = fixture.window.findChild<ArmDialog*>();
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("INC-118"));
    QTest::mouseClick(buttonIn(*dialog, QStringLiteral("Enable writes")), Qt::LeftButton);
    auto* message = dialog->findChild<MessageStrip*>();
    QTRY_VERIFY(message->text().contains(QStringLiteral("disk is full")));
    QVERIFY(dialog->isVisible());
    QVERIFY(fixture.fake->isReadOnly());
}

void ProductionTest::theCountdownEndsByItself()
{
    SteppedClock clock;
    QAction action(QStringLiteral("Arm"));
    ArmStrip strip(&action, clock);
    QSignalSpy expired(&strip, &ArmStrip::expired);
    WriteAccess access { Environment::Production, false, clock.now() + 90s };
    strip.setAccess(access);
    QCOMPARE(strip.detail(), QStringLiteral("Writes enabled: 1:30 left"));
    clock.advance(29500ms);
    QTRY_COMPARE(strip.detail(), QStringLiteral("Writes enabled: 1:01 left"));
    QCOMPARE(expired.size(), 0);
    clock.advance(60500ms);
    QTRY_COMPARE(expired.size(), 1);
    QVERIFY(strip.detail().contains(QStringLiteral("You can enable writes")));
}

void ProductionTest::theEnvironmentIsRemembered()
{
    Settings settings = Settings::inMemory();
    ConnectionSpec spec;
    spec.endpoints = { Endpoint { QStringLiteral("cache-1"), 6379, {} } };
    spec.user = QStringLiteral("ops");
    spec.password = Secret("hunter2-secret");
    (void)settings.setEnvironmentOf({ spec }, Environment::Production);
    QCOMPARE(settings.environmentOf({ spec }), Environment::Production);
    for (const QString& entry : settings.value(Setting::Environments).toStringList())
        QVERIFY(!entry.contains(QStringLiteral("hunter2")));
    // Of the server, however it is asked for.
    ConnectionSpec other = spec;
    other.database = 2;
    other.user = QStringLiteral("somebody");
    other.password = Secret("another");
    QCOMPARE(settings.environmentOf({ other }), Environment::Production);
    other.endpoints.first().port = 6380;
    QCOMPARE(settings.environmentOf({ other }), Environment::Unspecified);
    // A group is what the strictest of its masters is.
    (void)settings.setEnvironmentOf({ other }, Environment::Development);
    QCOMPARE(settings.environmentOf({ other, spec }), Environment::Production);
    // The same Sentinels watch other masters, too.
    ConnectionSpec watched = *parseConnectionUri(QStringLiteral("redis-sentinel://s1,s2?master=orders"));
    (void)settings.setEnvironmentOf({ watched }, Environment::Production);
    watched.endpoints.removeFirst();
    QCOMPARE(settings.environmentOf({ watched }), Environment::Production);
    watched.sentinelMaster = QStringLiteral("tests");
    QCOMPARE(settings.environmentOf({ watched }), Environment::Unspecified);
}

void ProductionTest::aSavedConnectionKeepsWhatIsRemembered()
{
    WindowFixture fixture(production(), false);
    connectToProduction(fixture);
    SavedConnection saved;
    saved.specs = { *parseConnectionUri(QStringLiteral("redis://cache-1.example.net/3")) };
    fixture.window.connectNoted(choiceOf(saved), {});
    QCOMPARE(fixture.lastChoice.environment, Environment::Production);
    QCOMPARE(fixture.settings.environmentOf(saved.specs), Environment::Production);
    // Another word of the list counts.
    saved.environment = Environment::Staging;
    fixture.window.connectNoted(choiceOf(saved), {});
    QCOMPARE(fixture.lastChoice.environment, Environment::Staging);
}

void ProductionTest::savingAsProductionProtectsOpenTabs()
{
    WindowFixture fixture;
    fixture.action(ActionId::SaveConnection)->trigger();
    auto* editor = fixture.shell.findChild<ConnectionEditor*>();
    QVERIFY(editor);
    SavedConnection saved;
    saved.id = newConnectionId();
    saved.name = QStringLiteral("shop");
    saved.specs = { *parseConnectionUri(QStringLiteral("redis://cache-1.example.net")) };
    saved.environment = Environment::Production;
    Q_EMIT editor->saveRequested(saved);
    QTRY_COMPARE(fixture.lastChoice.environment, Environment::Production);
}

void ProductionTest::aPastedSavedAddressIsProduction()
{
    WindowFixture fixture({}, false);
    SavedConnection saved;
    saved.id = newConnectionId();
    saved.name = QStringLiteral("shop");
    saved.specs = { *parseConnectionUri(QStringLiteral("redis://cache-1.example.net/3")) };
    saved.environment = Environment::Production;
    QVERIFY(fixture.host.book.update([&saved](SavedConnections& book) { book.put(saved); }));
    fixture.connectWindow();
    QCOMPARE(fixture.lastChoice.environment, Environment::Production);
}

void ProductionTest::unreadableConnectionsMakeATabReadOnly()
{
    WindowFixture fixture({}, false);
    QFile file(fixture.host.book.path());
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(R"({"version": 1, "connections": [)") > 0);
    file.close();
    fixture.connectWindow();
    QVERIFY(fixture.lastChoice.readOnly);
    const auto explains = [](const MessageStrip* strip) { return strip->text().contains(u"may be production"); };
    QVERIFY(std::ranges::any_of(fixture.window.findChildren<MessageStrip*>(), explains));
}

void ProductionTest::aLinkCarriesProduction()
{
    const QList<ConnectionSpec> servers { *parseConnectionUri(QStringLiteral("redis://cache-1.example.net")) };
    const Result<LockLink> link = parseLockLink(lockLink(servers, 0, "lock:a", Environment::Production).text());
    QVERIFY(link);
    for (const bool isConnected : { true, false }) {
        WindowFixture fixture({}, isConnected);
        fixture.window.openLink(*link, Environment::Unspecified);
        if (!isConnected) {
            for (const MessageStrip* strip : fixture.window.findChildren<MessageStrip*>()) {
                if (strip->text().contains(u"This link"))
                    buttonIn(*strip, QStringLiteral("Connect"))->click();
            }
        }
        QTRY_COMPARE(fixture.lastChoice.environment, Environment::Production);
    }
}

void ProductionTest::aSavedConnectionOpensAsTheCommandLineSays()
{
    WindowFixture fixture(production(), false);
    SavedConnection saved;
    saved.specs = { *parseConnectionUri(QStringLiteral("redis://cache-1.example.net")) };
    ConnectionChoice wanted;
    wanted.matches = { "lock:*" };
    wanted.databases.numbers = { 0, 3 };
    wanted.listen = ListenChoice::Poll;
    fixture.window.connectSaved(saved, wanted);
    QTRY_VERIFY(!fixture.lastChoice.spec.endpoints.isEmpty());
    QCOMPARE(fixture.lastChoice.spec.endpoints, saved.specs.first().endpoints);
    QCOMPARE(fixture.lastChoice.matches, wanted.matches);
    QCOMPARE(fixture.lastChoice.databases, wanted.databases);
    QCOMPARE(fixture.lastChoice.listen, ListenChoice::Poll);
}

/// The whole line on a real server: force-release through its dialog, then the notice, then back.
void ProductionTest::aForceReleaseIsPutBackFromTheNotice()
{
    const QTemporaryDir folder;
    const QString audit = folder.filePath(QStringLiteral("audit.sqlite"));
    Settings settings = Settings::inMemory();
    const auto factory = [&](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.environment = choice.environment;
        options.auditFile = audit;
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    TabInShell host(factory, settings, { false, true, 0, audit });
    DeploymentTab& window = host.window;
    const Result<ConnectionSpec> spec = parseConnectionUri(QStringLiteral("sandbox:"));
    VERIFY_RESULT(spec);
    window.connectTo({ *spec, false, {} });
    QTRY_VERIFY_WITH_TIMEOUT(window.status().completeness.complete, 20000);
    AcquireRequest request;
    request.key = "lock:orders:1";
    request.ttl = 120s;
    const auto grant = window.deployment()->acquire(request);
    QTRY_VERIFY_WITH_TIMEOUT(grant.isFinished(), 10000);
    QTRY_COMPARE_WITH_TIMEOUT(window.model()->totalCount(), 1, 10000);
    window.view()->selectLock(window.model()->recordAt(0)->id);

    window.registry().action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = window.forceRelease()->dialog();
    QVERIFY(dialog);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), 10000);
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("its holder is dead"));
    QTest::mouseClick(buttonIn(*dialog, QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().finished(), 10000);
    dialog->close();
    QPushButton* undo = buttonIn(window, QStringLiteral("Restore…"));
    QVERIFY(undo);
    QTRY_VERIFY(undo->isVisible());
    QTest::mouseClick(undo, Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(window.findChild<RestoreDialog*>(), 10000);
    RestoreDialog* restore = window.findChild<RestoreDialog*>();
    QTRY_VERIFY_WITH_TIMEOUT(restore->message()->text().contains(QStringLiteral("key is free")), 10000);
    QTest::keyClicks(restore->findChild<QLineEdit*>(), QStringLiteral("it was alive"));
    QTest::mouseClick(buttonIn(*restore, QStringLiteral("Restore")), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!window.findChild<RestoreDialog*>(), 10000);
    const auto look = window.deployment()->inspect({ "lock:orders:1" });
    QTRY_VERIFY_WITH_TIMEOUT(look.isFinished(), 10000);
    VERIFY_RESULT(look.result());
    QCOMPARE(look.result()->token, grant.result()->token);
    QVERIFY(look.result()->ttlMs > 0 && look.result()->ttlMs <= 120'000);
}

void ProductionTest::theNoticeNamesWhatCanBePutBack()
{
    WindowFixture fixture;
    const auto result = [](const QByteArray& key, ReleaseOutcome outcome) {
        ForceReleaseResult made;
        made.target.key = key;
        made.outcome = outcome;
        made.canRestore = outcome == ReleaseOutcome::Released;
        return made;
    };
    const auto notice = [&fixture] {
        for (const MessageStrip* strip : fixture.window.findChildren<MessageStrip*>()) {
            if (strip->text().startsWith(QStringLiteral("Force-released")))
                return strip->accessibleName();
        }
        return QString();
    };
    const ForceReleaseResult gone = result("lock:gone", ReleaseOutcome::AlreadyGone);
    const ForceReleaseResult released = result("lock:released", ReleaseOutcome::Released);
    Q_EMIT fixture.window.forceRelease()->finished({ gone, released, gone });
    QVERIFY2(notice().startsWith(QStringLiteral("Force-released: lock:released.")), qPrintable(notice()));
    Q_EMIT fixture.window.forceRelease()->finished({ released, gone, released });
    QVERIFY2(notice().startsWith(QStringLiteral("Force-released: 2 locks.")), qPrintable(notice()));
    QVERIFY(buttonIn(fixture.window, QStringLiteral("Restore")));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ProductionTest)
#include "tst_production.moc"
