// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"

#include "common/savedlayout.h"
#include "common/settingsmigration.h"
#include "common/widgets/messagestrip.h"
#include "locktable/savedviews.h"
#include "shell/storedtabs.h"

#include "operations/model/safetysettings.h"
#include "redis/connectionuri.h"
#include "support/buildpaths.h"
#include "support/savetrials.h"
#include "support/testfiles.h"
#include "support/testsupport.h"
#include "ui/windowfixture.h"

#include <QDir>
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>

namespace lockscope {

class SettingsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysAreUnique();
    void valuesAreKept();
    void whatIsWrittenByHandIsReadAsMeant();
    void aLineWithoutEffectIsNamed();
    void wrongTypesReadAsDefaults();
    void recentUrisAreBounded();
    void passwordsOfEarlierVersionsAreRemoved();
    void theSettingsOfAReleaseOpenWhole();
    void earlierLayoutsAreMigratedInMemory();
    void theRestOfTheFileStays();
    void savingIsSafe();
    void marksThatCannotBeReadCountAsProduction();
    void aMarkThatCannotBeKeptIsSaid();
    void noSecretInTheFile();
    void windowRemembersItsLayout();
};

void SettingsTest::keysAreUnique()
{
    QSet<QString> keys;
    for (int i = 0; i < settingCount; ++i)
        keys.insert(Settings::keyOf(Setting(i)));
    QCOMPARE(keys.size(), settingCount);
}

void SettingsTest::valuesAreKept()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    {
        Settings settings = Settings::inFile(file);
        settings.setThemeMode(ThemeMode::Dark);
        settings.setValue(Setting::WindowState, QByteArray("\x00\x01state", 7));
    }
    const Settings again = Settings::inFile(file);
    QCOMPARE(again.themeMode(), ThemeMode::Dark);
    QCOMPARE(again.bytes(Setting::WindowState), QByteArray("\x00\x01state", 7));
}

void SettingsTest::whatIsWrittenByHandIsReadAsMeant()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    QVERIFY(writeFile(file,
        "[UI]\r\nTheme = dark # at night\r\nreducedMotion = yes ; please\r\n[table]\r\nhideEnded = no\r\n"
        "[connections]\r\nbudget = \"500\" # keys a second\r\nenvironments = production redis://h:6379/0 # shop\r\n"));
    const Settings settings = Settings::inFile(file);
    QCOMPARE(settings.themeMode(), ThemeMode::Dark);
    QVERIFY(settings.value(Setting::ReducedMotion).toBool());
    QVERIFY(!settings.value(Setting::HideEnded).toBool());
    QCOMPARE(settings.value(Setting::VerifyRate).toInt(), 500);
    QCOMPARE(settings.environmentOf({ *parseConnectionUri(QStringLiteral("redis://h")) }), Environment::Production);
    QCOMPARE(settings.faults(), QStringList());

    QVERIFY(writeFile(file, "[ui]\ntheme = 'Dark' # at night, too\n[recording]\noff = yes # private, always\n"));
    QCOMPARE(Settings::inFile(file).themeMode(), ThemeMode::Dark);
    QVERIFY(Settings::inFile(file).value(Setting::RecordingOff).toBool());
}

void SettingsTest::aLineWithoutEffectIsNamed()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    for (const char* text : { "[recording]\noff: yes", "[recording]\noff", "[recording]\noff = yes;",
             "[recording]\ndays = 7d", "[recording]\nmegabytes = 1,000", "[recording]\ntoken-prefix = no",
             "[recording]\nexcept = a b", "[recording]\nexcept = a;b", "[recording]\nexcept = a # why",
             "[recording]\ndays = 3\ndays = 4", "[ui]\ntheme = pink", "[ui]\nlanguage = chinese", "[ui]\ndays = 3",
             "[connections]\nlisten = often", "[connections]\nenvironments = redis://h production",
             "[connections]\nenvironments = production redis://h redis://i", "[team]\nannounce-actions = never" }) {
        QVERIFY(writeFile(file, text));
        const QStringList faults = Settings::inFile(file).faults();
        QVERIFY2(faults.size() == 1 && faults.first().startsWith(file + u":2: "), text);
    }

    Settings settings = Settings::inFile(file);
    TabInShell host(
        [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> {
            return std::make_unique<FakeDeployment>(FakeDeployment::Options());
        },
        settings, {});
    const QList<MessageStrip*> strips = host.window.findChildren<MessageStrip*>();
    QVERIFY(std::ranges::any_of(strips, [](const MessageStrip* strip) {
        return !strip->isHidden() && strip->detail().contains(u":2: team/announce-actions must be yes or no");
    }));
}

void SettingsTest::wrongTypesReadAsDefaults()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    QFile raw(file);
    QVERIFY(raw.open(QIODevice::WriteOnly));
    raw.write("[ui]\ntheme=pink\n[connections]\nrecent=@Invalid()\n");
    raw.close();
    const Settings settings = Settings::inFile(file);
    QCOMPARE(settings.themeMode(), ThemeMode::System);
    QVERIFY(settings.recentUris().isEmpty());
}

/// They took the password of redis://PASSWORD@host for a user.
void SettingsTest::passwordsOfEarlierVersionsAreRemoved()
{
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lockscope.ini"));
    {
        QSettings earlier(path, QSettings::IniFormat);
        earlier.setValue(Settings::keyOf(Setting::RecentUris),
            QStringList {
                QStringLiteral("redis://s3cret-word@a:1/0 redis://ops@b:1/0"), QStringLiteral("redis://c:1/0") });
        earlier.setValue(Settings::keyOf(Setting::Environments),
            QStringList { QStringLiteral("production redis://s3cret-word@a:1/0") });
    }
    {
        Settings settings = Settings::inFile(path);
        QCOMPARE(settings.recentUris(),
            QStringList({ QStringLiteral("redis://***@a:1/0 redis://ops@b:1/0"), QStringLiteral("redis://c:1/0") }));
        QCOMPARE(
            settings.environmentOf({ *parseConnectionUri(QStringLiteral("redis://a:1")) }), Environment::Production);
        QVERIFY(settings.sync());
    }
    QVERIFY(fileContents(path).contains("s3cret")); // opening writes nothing
    Settings::inFile(path).setThemeMode(ThemeMode::Dark);
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(!file.readAll().contains("s3cret"));
}

/// The samples follow the writer of these releases, which is the same in both.
void SettingsTest::theSettingsOfAReleaseOpenWhole()
{
    for (const char* release : { "1.0.0", "1.1.0" }) {
        const QByteArray sample = fileContents(sourceDir("/tests/core/recording/samples/release-")
            + QLatin1StringView(release) + QStringLiteral("/lockscope.ini"));
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("lockscope.ini"));
        QVERIFY(writeFile(path, sample));
        QVERIFY(migratedSettings(IniFile(sample)).isEmpty());
        {
            Settings settings = Settings::inFile(path);
            QCOMPARE(settings.faults(), QStringList());
            QCOMPARE(settings.themeMode(), ThemeMode::Dark);
            QCOMPARE(settings.recentUris().value(1), QStringLiteral("redis://ops@db-2:6379/0"));
            QCOMPARE(settings.environmentOf({ *parseConnectionUri(QStringLiteral("redis://db-1")) }),
                Environment::Production);
            QCOMPARE(settings.bytes(Setting::Panels), QByteArray("{\"details\":false,\"monitor\":true}"));
            const StoredTabs tabs = parseStoredTabs(settings.bytes(Setting::OpenTabs));
            QCOMPARE(tabs.tabs.value(0).savedName, QStringLiteral("orders"));
            SavedLayout layout;
            QVERIFY(readSavedLayout(settings.bytes(Setting::TableLayout), layout));
            QCOMPARE(layout.sortColumn, QByteArray("held"));
            QVERIFY(layout.columns.value(int(LockColumn::Token)).isHidden);
            const SavedView view = SavedViews(settings).own().value(0);
            QCOMPARE(view.filter, QStringLiteral("lock:orders:* held>1m"));
            QCOMPARE(view.layout, settings.bytes(Setting::TableLayout));
            QCOMPARE(SafetySettings::read(path).maximumLocksPerAct, 5);
        }
        QCOMPARE(fileContents(path), sample);
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files | QDir::Hidden).size(), 1);
    }
}

void SettingsTest::earlierLayoutsAreMigratedInMemory()
{
    SavedLayout table;
    table.sortColumn = "key";
    table.columns = { SavedColumn { "token", 100, 0, true }, SavedColumn { "owner", 100, 1, false } };
    const QByteArray earlier = savedLayoutBytes(table).chopped(1); // as version 0.5 wrote it
    IniFile ini("[window]\ntimeline=true\n");
    ini.setValue(Settings::keyOf(Setting::TableLayout), earlier);
    ini.setValue(Settings::keyOf(Setting::SavedViews),
        QByteArray("[{\"name\":\"A\",\"layout\":\"" + earlier.toBase64() + "\"}]"));
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lockscope.ini"));
    QVERIFY(writeFile(path, ini.text()));
    {
        Settings settings = Settings::inFile(path);
        QCOMPARE(settings.faults(), QStringList());
        SavedLayout layout;
        QVERIFY(readSavedLayout(settings.bytes(Setting::TableLayout), layout));
        QVERIFY(!layout.columns.value(0).isHidden);
        QCOMPARE(SavedViews(settings).own().value(0).layout, settings.bytes(Setting::TableLayout));
    }
    QCOMPARE(fileContents(path), ini.text());
}

void SettingsTest::recentUrisAreBounded()
{
    Settings settings = Settings::inMemory();
    for (int i = 0; i < 30; ++i) {
        ConnectionSpec spec;
        spec.endpoints = { Endpoint { QStringLiteral("host%1").arg(i), 6379, {} } };
        settings.addRecentUris({ spec });
        settings.addRecentUris({ spec });
    }
    QCOMPARE(settings.recentUris().size(), 10);
    QVERIFY(settings.recentUris().first().contains(QStringLiteral("host29")));
    settings.addRecentUris(
        { *parseConnectionUri(QStringLiteral("redis://a")), *parseConnectionUri(QStringLiteral("redis://b")) });
    QCOMPARE(settings.recentUris().first().count(QStringLiteral("redis://")), 2); // a quorum comes back whole
}

/// As an earlier version, which used QSettings, has left it, with what an operator has written into it.
static const QByteArray earlierFile = "; limits by Ada\n[safety]\nmaximum-locks-per-act=50\n\n[connections]\n"
                                      "environments=production redis://cache-1:6379/0, staging redis://cache-2:6379/0\n"
                                      "recent=redis://cache-1:6379/0\n\n[window]\nstate=@ByteArray(\\0\\x1\\xff z)\n";

void SettingsTest::theRestOfTheFileStays()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lockscope.ini"));
    QVERIFY(writeFile(path, earlierFile));
    Settings settings = Settings::inFile(path);
    QCOMPARE(
        settings.environmentOf({ *parseConnectionUri(QStringLiteral("redis://cache-1")) }), Environment::Production);
    QCOMPARE(settings.environmentOf({ *parseConnectionUri(QStringLiteral("redis://cache-2")) }), Environment::Staging);
    QCOMPARE(settings.bytes(Setting::WindowState), QByteArray("\x00\x01\xFF z", 5));
    settings.setThemeMode(ThemeMode::Dark);
    VERIFY_RESULT(settings.sync());
    QCOMPARE(fileContents(path), earlierFile + "\n[ui]\ntheme=dark\n");
}

void SettingsTest::savingIsSafe()
{
    const ConnectionSpec server = *parseConnectionUri(QStringLiteral("redis://cache-3"));
    VERIFY_SAVES_SAFELY(QStringLiteral("lockscope.ini"), earlierFile, [&server](const QString& path) {
        Settings settings = Settings::inFile(path);
        settings.setValue(Setting::WindowState, QByteArray(4000, 'x'));
        return settings.setEnvironmentOf({ server }, Environment::Production);
    });
}

void SettingsTest::marksThatCannotBeReadCountAsProduction()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lockscope.ini"));
    const QList<ConnectionSpec> server { *parseConnectionUri(QStringLiteral("redis://cache-1")) };
    QVERIFY(writeFile(path, "[connections]\nenvironments=prodution redis://cache-1:6379/0\n"));
    QCOMPARE(Settings::inFile(path).environmentOf(server), Environment::Production);
    QVERIFY(writeFile(path, QByteArray("[\0u\0i\0]\0", 8))); // UTF-16 without a byte-order mark
    QCOMPARE(Settings::inFile(path).environmentOf(server), Environment::Production);
    QCOMPARE(SafetySettings::read(path).maximumLocksPerAct, 1);
    QVERIFY(QFile::remove(path) && QDir().mkdir(path)); // there, and nothing that can be read
    QCOMPARE(Settings::inFile(path).environmentOf(server), Environment::Production);
}

void SettingsTest::aMarkThatCannotBeKeptIsSaid()
{
    SmallDisk disk;
    const QString path = disk.path(QStringLiteral("lockscope.ini"));
    QVERIFY(writeFile(path, earlierFile));
    disk.fill();
    Settings settings = Settings::inFile(path);
    TabInShell host(
        [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> {
            return std::make_unique<FakeDeployment>(FakeDeployment::Options());
        },
        settings, {});
    DeploymentTab& window = host.window;
    ConnectionChoice choice;
    choice.spec.endpoints = { Endpoint { QStringLiteral("cache-9"), 6379, {} } };
    choice.environment = Environment::Production;
    window.connectTo(choice);
    const auto isSaid = [&window] {
        const QList<MessageStrip*> strips = window.findChildren<MessageStrip*>();
        return std::ranges::any_of(strips, [](const MessageStrip* strip) {
            return strip->isVisible() && strip->text().contains(QStringLiteral("will be lost on restart"));
        });
    };
    QTRY_VERIFY(isSaid());
    QCOMPARE(fileContents(path), earlierFile);
}

void SettingsTest::noSecretInTheFile()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("settings.ini"));
    {
        Settings settings = Settings::inFile(path);
        FakeDeployment::Options options;
        TabInShell host(
            [&](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> {
                return std::make_unique<FakeDeployment>(options);
            },
            settings, {});
        DeploymentTab& window = host.window;
        ConnectionChoice choice;
        choice.spec.endpoints = { Endpoint { QStringLiteral("cache-1"), 6379, {} } };
        choice.spec.user = QStringLiteral("ops");
        choice.spec.password = Secret("hunter2-secret");
        window.connectTo(choice);
        QTRY_VERIFY(window.model()->rowCount() > 0);
        window.close();
    }
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray content = file.readAll();
    QVERIFY(content.contains("cache-1"));
    QVERIFY(content.contains("ops"));
    QVERIFY2(!content.contains("hunter2"), content.constData());
}

void SettingsTest::windowRemembersItsLayout()
{
    Settings settings = Settings::inMemory();
    const auto factory = [](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> {
        return std::make_unique<FakeDeployment>(FakeDeployment::Options());
    };
    {
        TabInShell host(factory, settings, {});
        DeploymentTab& window = host.window;
        window.registry().action(ActionId::ShowMonitor)->trigger();
        window.model()->sort(int(LockColumn::Key), Qt::DescendingOrder);
        window.view()->sortByColumn(int(LockColumn::Key), Qt::DescendingOrder);
        window.close();
    }
    TabInShell host(factory, settings, {});
    DeploymentTab& window = host.window;
    QCOMPARE(window.model()->grouping(), ListGrouping::LockGroup);
    QVERIFY(window.registry().action(ActionId::ShowDetails)->isChecked());
    QCOMPARE(window.model()->sortSpec(), (LockSort { LockColumn::Key, Qt::DescendingOrder }));
}

} // namespace lockscope

QTEST_MAIN(lockscope::SettingsTest)
#include "tst_settings.moc"
