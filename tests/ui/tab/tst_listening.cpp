// SPDX-License-Identifier: GPL-3.0-or-later
#include "board/wallboard.h"
#include "common/locktext.h"
#include "common/widgets/badge.h"
#include "connections/connectioneditor.h"
#include "locktable/lockcolumns.h"
#include "support/testsupport.h"
#include "tab/statusitem.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QStatusBar>

namespace lockscope {

using namespace std::chrono_literals;

/// What the window says of the way in which changes are heard, and lets choose.
class ListeningTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void trackingSaysWhatItCannotSee();
    void aSilentServerMakesTheDataOld();
    void aReplicaThatIsScannedIsNamed();
    void howToListenIsChosenAndRemembered();
    void theLoadBudgetIsChangedLive();
};

void ListeningTest::aSilentServerMakesTheDataOld()
{
    WindowFixture fixture;
    const auto* item = fixture.window.findChild<StatusItem*>();
    QTRY_COMPARE(item->text(), u"Live");
    fixture.fake->changeStatus([](WatchStatus& status) { status.silentSince = SystemClock::instance().now() - 65s; });
    QTRY_VERIFY2(item->text().startsWith(u"No reply for 1 m 0"), qPrintable(item->text()));
    fixture.action(ActionId::WallBoard)->trigger();
    const auto* board = fixture.window.findChild<WallBoard*>();
    QTRY_VERIFY(allText(*board).contains(QStringLiteral("the data is 1 m 0")));
    fixture.fake->changeStatus([](WatchStatus& status) { status.silentSince.reset(); });
    QTRY_COMPARE(item->text(), u"Live");
    QVERIFY(!allText(fixture.window).contains(QStringLiteral("No reply")));
}

void ListeningTest::trackingSaysWhatItCannotSee()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.listening = ListenMode::Tracking;
        status.notifications = NotificationSetting::CanBeEnabled;
        status.missingNotifyFlags = "Kg$hszlxe";
        status.eventsMerged = 12345;
    });
    QTRY_VERIFY(fixture.window.findChild<StatusItem*>()->toolTip().contains(u"are inferred"));
    QVERIFY(!allText(fixture.window).contains(u"Tracking"));
    const QString tip = fixture.window.findChild<StatusItem*>()->toolTip();
    for (const char* word :
        { "are inferred", "between two reads", "SWAPDB", "Keyspace notifications are off", "cannot be distinguished" })
        QVERIFY2(tip.contains(QLatin1StringView(word)), word);
    QCOMPARE(fixture.window.findChild<StatusItem*>()->text(), u"Live");
    // The question stays on offer.
    QVERIFY(fixture.action(ActionId::EnableNotifications)->isEnabled());
    QVERIFY(tip.contains(u"Events merged"));

    // What ended without a word is shown with a question mark.
    const QByteArray key = "migrations:lock";
    QVERIFY(fixture.select(key));
    LockEvent event;
    event.kind = LockEventKind::Released;
    event.source = LockEventSource::Tracking;
    event.certain = false;
    QCOMPARE(lockEventTitle(event), QStringLiteral("Probably released"));
    event.kind = LockEventKind::Expired;
    QCOMPARE(lockEventTitle(event), QStringLiteral("Probably expired"));
    QVERIFY(lockEndText(LockEnding { {}, LockEnd::Expired, {}, false }).endsWith(QLatin1Char('?')));
}

void ListeningTest::aReplicaThatIsScannedIsNamed()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    const auto* strip = fixture.window.findChild<StatusItem*>();
    QVERIFY(strip);
    QVERIFY(!strip->toolTip().contains(QStringLiteral("replica")));
    const auto change = [&fixture](const ScanSource& scan) {
        fixture.fake->changeStatus([&scan](WatchStatus& status) {
            status.completeness.pass = 1;
            status.scan = scan;
            for (NodeStatus& node : status.nodes)
                node.scan = scan;
        });
    };
    change({ true, QStringLiteral("db-2:6379"), 1500, 1, 0, {} });
    QTRY_VERIFY(strip->toolTip().contains(QStringLiteral("on replica db-2:6379")));
    QVERIFY2(strip->toolTip().contains(QStringLiteral("scanned on the replica db-2:6379 (1.5 kB behind")),
        qPrintable(strip->toolTip()));
    QVERIFY(strip->toolTip().contains(QStringLiteral("confirmed on the master")));
    change({ true, {}, {}, {}, {}, QStringLiteral("db-2:6379 is behind") });
    QTRY_VERIFY(strip->toolTip().contains(QStringLiteral("scanned on the master, not on a replica")));
    QVERIFY2(strip->toolTip().contains(QStringLiteral("scanned on the MASTER: db-2:6379 is behind")),
        qPrintable(strip->toolTip()));
}

void ListeningTest::howToListenIsChosenAndRemembered()
{
    WindowFixture fixture;
    fixture.action(ActionId::Connect)->trigger();
    auto* dialog = fixture.window.findChild<ConnectionEditor*>();
    QVERIFY(dialog);
    auto* listen = dialog->findChild<QComboBox*>(QStringLiteral("listen"));
    QVERIFY(listen);
    QCOMPARE(ListenChoice(listen->currentData().toInt()), ListenChoice::Auto);
    listen->setCurrentIndex(listen->findData(int(ListenChoice::Tracking)));
    dialog->findChild<QLineEdit*>(QStringLiteral("host"))->setText(QStringLiteral("cache-2.example.net"));
    for (QPushButton* button : dialog->findChildren<QPushButton*>()) {
        if (button->isDefault())
            button->click();
    }
    QCOMPARE(fixture.lastChoice.listen, ListenChoice::Tracking);
    QCOMPARE(fixture.lastChoice.spec.endpoint().host, QStringLiteral("cache-2.example.net"));
    QCOMPARE(fixture.settings.listenChoice(), ListenChoice::Tracking);
    QTRY_VERIFY(!fixture.window.findChild<ConnectionEditor*>());
    fixture.action(ActionId::Connect)->trigger();
    dialog = fixture.window.window()->findChild<ConnectionEditor*>(); // in the tab of the other server
    QVERIFY(dialog);
    QVERIFY(allText(*dialog).contains(QStringLiteral("Change detection")));
    listen = dialog->findChild<QComboBox*>(QStringLiteral("listen"));
    QCOMPARE(ListenChoice(listen->currentData().toInt()), ListenChoice::Tracking);
}

void ListeningTest::theLoadBudgetIsChangedLive()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    QCOMPARE(fixture.fake->verifyRate(), 0); // the default needs no word
    fixture.settings.setValue(Setting::VerifyRate, 500);
    fixture.window.applySettings();
    QCOMPARE(fixture.fake->verifyRate(), 500);
    fixture.connectWindow();
    QCOMPARE(fixture.fake->verifyRate(), 500);
}

} // namespace lockscope

QTEST_MAIN(lockscope::ListeningTest)
#include "tst_listening.moc"
