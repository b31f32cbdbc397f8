// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/past/recordedwindow.h"

#include <QFileInfo>
#include <QMenu>

namespace lockscope {

using namespace std::chrono_literals;

/// What the window watches is recorded, unless somebody says no.
class RecordingKeeperTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatIsWatchedIsRecorded();
    void offForOneConnectionOrForAll();
    void tokenPrefixesAreOptIn();
    void limitsAreKept();
    void theSandboxTakesItsRecordingAlong();
    void onlyFaultsAreLoud();
};

void RecordingKeeperTest::whatIsWatchedIsRecorded()
{
    RecordedWindow fixture;
    QVERIFY(fixture.fake->recording());
    QCOMPARE(fixture.fake->recording()->limits, RecordingLimits());
    QVERIFY(fixture.fake->recording()->isPatient);
    QVERIFY(fixture.fake->recording()->file.contains(QStringLiteral("cache-1.example.net")));
    QTRY_VERIFY(QFileInfo(fixture.fake->recording()->file).size() > 0);
    auto* sign = fixture.window.findChild<RecordingSign*>();
    QTRY_COMPARE(sign->text(), QStringLiteral("Recording"));
    QVERIFY(sign->toolTip().contains(QStringLiteral("cache-1.example.net")));
}

void RecordingKeeperTest::tokenPrefixesAreOptIn()
{
    RecordedWindow fixture;
    QCOMPARE(fixture.fake->recording()->tokenPrefix, 0);
    fixture.settings.setValue(Setting::RecordingTokenPrefix, true);
    fixture.window.applySettings();
    QCOMPARE(fixture.fake->recording()->tokenPrefix, usualTokenPrefix);
    fixture.connectWindow();
    QCOMPARE(fixture.fake->recording()->tokenPrefix, usualTokenPrefix);
}

void RecordingKeeperTest::offForOneConnectionOrForAll()
{
    RecordedWindow fixture;
    auto* sign = fixture.window.findChild<RecordingSign*>();
    Q_EMIT sign->menu()->aboutToShow();
    sign->findChild<QAction*>(QStringLiteral("recordHere"))->trigger();
    QVERIFY(!fixture.fake->recording());
    QCOMPARE(sign->text(), QStringLiteral("Not recorded"));
    fixture.connectWindow(); // it is remembered
    QVERIFY(!fixture.fake->recording());
    fixture.window.past()->keeper().setWantedHere(true);
    QVERIFY(fixture.fake->recording());
    fixture.settings.setValue(Setting::RecordingOff, true);
    fixture.window.applySettings();
    QVERIFY(!fixture.fake->recording());
}

void RecordingKeeperTest::limitsAreKept()
{
    RecordedWindow fixture;
    fixture.settings.setValue(Setting::RecordingMegabytes, 64);
    fixture.settings.setValue(Setting::RecordingDays, 1);
    fixture.window.applySettings();
    QCOMPARE(fixture.fake->recording()->limits, (RecordingLimits { 64 * 1024 * 1024, 24h }));
    fixture.connectWindow();
    QCOMPARE(fixture.fake->recording()->limits, (RecordingLimits { 64 * 1024 * 1024, 24h }));
}

void RecordingKeeperTest::theSandboxTakesItsRecordingAlong()
{
    QString file;
    {
        RecordedWindow fixture(true);
        file = fixture.fake->recording()->file;
        QTRY_VERIFY(QFileInfo::exists(file));
    }
    QVERIFY(!QFileInfo(file).dir().exists());
}

void RecordingKeeperTest::onlyFaultsAreLoud()
{
    RecordedWindow fixture;
    auto* sign = fixture.window.findChild<RecordingSign*>();
    RecorderStatus status;
    status.error = makeError(ErrorKind::Taken);
    fixture.fake->setRecorderStatus(status);
    QCOMPARE(sign->tone(), Tone::Neutral);
    QCOMPARE(sign->text(), QStringLiteral("Recorded elsewhere"));
    status.error = makeError(ErrorKind::Storage, QStringLiteral("no space left on device"));
    fixture.fake->setRecorderStatus(status);
    QCOMPARE(sign->tone(), Tone::Danger);
    QVERIFY(sign->toolTip().contains(QStringLiteral("no space left on device")));
}

} // namespace lockscope

QTEST_MAIN(lockscope::RecordingKeeperTest)
#include "tst_recordingkeeper.moc"
