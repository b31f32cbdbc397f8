// SPDX-License-Identifier: GPL-3.0-or-later
// What a saved connection keeps beyond its address: scope, password command and Sentinel credentials.
#include "connections/commandpasswordprovider.h"
#include "connections/connectionimport.h"
#include "redis/link/passwordprovider.h"
#include "support/buildpaths.h"
#include "support/rotatingpassword.h"
#include "ui/connections/connectionsfixture.h"

#include <QCheckBox>
#include <QComboBox>
#include <QProcess>

#include <csignal>

using namespace lockscope;
using namespace std::chrono_literals;

class SavedSettingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void savingKeepsScopeAndPasswordCommand();
    void programAppliesScopeAndSurvivesRotation_data();
    void programAppliesScopeAndSurvivesRotation();
    void sentinelPasswordGoesToTheKeychain();
    void connectDialogTakesSentinelCredentials();
    void promptedCredentialsGoToTheServerThatRefused();

private:
    static QLineEdit* field(QWidget* parent, const char* name)
    {
        return parent->findChild<QLineEdit*>(QString::fromLatin1(name));
    }
    static ConnectionChoice reopened(DialogFixture& fixture);
};

ConnectionChoice SavedSettingsTest::reopened(DialogFixture& fixture)
{
    std::optional<OpenedConnection> result;
    QObject guard;
    openSaved(fixture.book().connections.constFirst(), fixture.secrets, &guard,
        [&result](OpenedConnection opened) { result = std::move(opened); });
    return QTest::qWaitFor([&result] { return result.has_value(); }, leastPatienceMs) ? result->choice
                                                                                      : ConnectionChoice();
}

void SavedSettingsTest::savingKeepsScopeAndPasswordCommand()
{
    ConnectionChoice present;
    present.spec = *parseConnectionUri(QStringLiteral("redis://app@127.0.0.1:1"));
    const QStringList command { QStringLiteral("echo"), QStringLiteral("two words") };
    present.spec.givePassword(Secret("first"), makeCommandPasswordProvider(command, Secret("first"), 90s));
    present.databases = *parseDatabaseChoice(QStringLiteral("0,3"));
    present.matches = { "job:*", "with space:*", "binary:\xFF*" };
    DialogFixture fixture;
    const auto form = std::make_unique<ConnectionEditor>(connectionToSave(present), QStringList(), fixture.secrets);
    ConnectionEditor* editor = form.get();
    connect(
        editor, &ConnectionEditor::saveRequested, editor, [file = &fixture.file](const SavedConnection& connection) {
            QVERIFY(file->update([&connection](SavedConnections& book) { book.put(connection); }));
        });
    editor->show();
    field(editor, "name")->setText(QStringLiteral("Jobs"));
    QCOMPARE(field(editor, "databases")->text(), QStringLiteral("0,3"));
    field(editor, "databases")->setText(QStringLiteral("three"));
    QVERIFY(!button(editor, QStringLiteral("Save"))->isEnabled());
    field(editor, "databases")->setText(QStringLiteral("0,3-4"));
    field(editor, "recorder")->setText(QStringLiteral("ssh://ops-1"));
    QVERIFY(!button(editor, QStringLiteral("Save"))->isEnabled());
    field(editor, "recorder")->setText(QStringLiteral("ssh://ops-1/run/lockscope/jobs.sock"));
    click(editor, QStringLiteral("Save"));
    QTRY_COMPARE(fixture.book().connections.size(), 1);
    QVERIFY(fixture.book().doubts.isEmpty());

    const ConnectionChoice choice = reopened(fixture);
    QCOMPARE(choice.databases.numbers, (QList<qint32> { 0, 3, 4 }));
    QCOMPARE(choice.matches, present.matches);
    QCOMPARE(choice.recorder, QStringLiteral("ssh://ops-1/run/lockscope/jobs.sock"));
    QCOMPARE(choice.spec.password, Secret("two words"));
    QVERIFY(choice.spec.passwordProvider);
    QCOMPARE(choice.spec.passwordProvider->refreshInterval(), 90'000ms);
}

void SavedSettingsTest::programAppliesScopeAndSurvivesRotation_data()
{
    QTest::addColumn<bool>("isCommandSaved");
    QTest::newRow("saved command") << true;
    QTest::newRow("--password-command") << false;
}

void SavedSettingsTest::programAppliesScopeAndSurvivesRotation()
{
    QFETCH(bool, isCommandSaved);
    constexpr int patience = 30000;
    GroupFixture servers(1);
    RotatingPassword password(servers);
    const DialogFixture fixture;
    SavedConnection saved;
    saved.id = saved.name = QStringLiteral("jobs");
    saved.specs = servers.specs();
    saved.specs.first().user = QStringLiteral("app");
    saved.databases.numbers = { 3 };
    QStringList arguments { QStringLiteral("--connection"), saved.name };
    if (isCommandSaved) {
        saved.passwordSource = PasswordSource::Command;
        saved.passwordCommand = passwordCommandOfText(password.commandText());
    } else {
        arguments << QStringLiteral("--password-command") << password.commandText();
    }
    QVERIFY(fixture.file.update([&saved](SavedConnections& book) { book.put(saved); }));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const char* name : { "XDG_CONFIG_HOME", "XDG_DATA_HOME" })
        environment.insert(QString::fromLatin1(name), fixture.folder.path());
    QProcess program;
    program.setProcessEnvironment(environment);
    program.start(guiPath(), arguments);
    const auto watchesDatabase = [&servers] {
        static const QRegularExpression client(QStringLiteral(" db=3 .* user=app "));
        return QString::fromLatin1(servers.run(0, { "CLIENT", "LIST" }).text).contains(client);
    };
    QTRY_VERIFY_WITH_TIMEOUT(watchesDatabase(), patience);
    password.rotate();
    password.disconnectClients();
    QTRY_VERIFY_WITH_TIMEOUT(watchesDatabase(), patience);
    QCOMPARE(password.runs(), 2);
    program.terminate();
    QVERIFY(program.waitForFinished(patience));
    QCOMPARE(program.exitCode(), SIGTERM); // the program cleans up, then raises the signal again
}

void SavedSettingsTest::sentinelPasswordGoesToTheKeychain()
{
    DialogFixture fixture;
    fixture.show();
    click(fixture.dialog.get(), QStringLiteral("New"));
    ConnectionEditor* editor = fixture.dialog->editor();
    field(editor, "name")->setText(QStringLiteral("Gitea"));
    paste(field(editor, "uri"),
        QStringLiteral(
            "redis+sentinel://app:of-master@s1/0?mastername=m&sentinelusername=su&sentinelpassword=of-sentinel"));
    QVERIFY(!field(editor, "uri")->text().contains(QLatin1StringView("of-")));
    QVERIFY(field(editor, "sentinelPassword")->isVisibleTo(editor));
    click(editor, QStringLiteral("Save"));
    QTRY_COMPARE(fixture.book().connections.size(), 1);
    QVERIFY(!fileContents(fixture.file.path()).contains("of-"));
    const ConnectionSpec spec = reopened(fixture).spec;
    QCOMPARE(spec.user, QStringLiteral("app"));
    QCOMPARE(spec.password, Secret("of-master"));
    QCOMPARE(spec.sentinelUser, QStringLiteral("su"));
    QCOMPARE(spec.sentinelPassword, Secret("of-sentinel"));

    const Result<ConnectionImport> exported = parseConnectionExport(connectionListJson(fixture.book()));
    QVERIFY(exported && !exported->connections.constFirst().connection.hasSentinelPassword);

    click(fixture.dialog.get(), QStringLiteral("Duplicate"));
    QTRY_COMPARE(fixture.secrets.secrets.size(), 4);
    click(fixture.dialog.get(), QStringLiteral("Edit"));
    fixture.dialog->editor()->findChild<QCheckBox*>(QStringLiteral("sentinelLogin"))->setChecked(false);
    click(fixture.dialog->editor(), QStringLiteral("Save"));
    QTRY_COMPARE(fixture.secrets.secrets.size(), 3);
    QTRY_VERIFY(!fixture.book().connections.constLast().hasSentinelPassword);
    fixture.select(QStringLiteral("Gitea"));
    click(fixture.dialog.get(), QStringLiteral("Delete"));
    fixture.dialog->reject();
    QTRY_COMPARE(fixture.secrets.secrets.size(), 1);
}

void SavedSettingsTest::connectDialogTakesSentinelCredentials()
{
    MemorySecretStore secrets;
    ConnectionEditor dialog({}, {}, secrets);
    dialog.offerConnect({});
    dialog.show();
    ConnectionSpec spec;
    connect(&dialog, &ConnectionEditor::connectRequested, this,
        [&spec](const ConnectionChoice& choice) { spec = choice.spec; });
    QVERIFY(!field(&dialog, "sentinelPassword")->isVisible());
    paste(field(&dialog, "uri"), QStringLiteral("redis-sentinel://:pw@s1?master=m"));
    dialog.findChild<QCheckBox*>(QStringLiteral("sentinelLogin"))->setChecked(true);
    QVERIFY(field(&dialog, "sentinelPassword")->isVisible());
    field(&dialog, "sentinelUser")->setText(QStringLiteral("su"));
    field(&dialog, "sentinelPassword")->setText(QStringLiteral("sp"));
    click(&dialog, QStringLiteral("Connect"));
    QCOMPARE(spec.password, Secret("pw"));
    QCOMPARE(spec.sentinelUser, QStringLiteral("su"));
    QCOMPARE(spec.sentinelPassword, Secret("sp"));
    QVERIFY(secrets.secrets.isEmpty());
}

void SavedSettingsTest::promptedCredentialsGoToTheServerThatRefused()
{
    ConnectionChoice choice;
    choice.spec = *parseConnectionUri(QStringLiteral("redis-sentinel://s1?master=m"));
    choice = withSentinelCredentials(choice, {}, Secret("sp"));
    QCOMPARE(choice.spec.password, Secret("sp")); // most deployments share one password
    choice = withCredentials(choice, QStringLiteral("app"), Secret("pw"));
    QCOMPARE(choice.spec.sentinelPassword, Secret("sp"));
    choice = withSentinelCredentials(choice, {}, Secret("new"));
    QCOMPARE(choice.spec.sentinelPassword, Secret("new"));
    QCOMPARE(choice.spec.password, Secret("pw"));
}

QTEST_MAIN(SavedSettingsTest)
#include "tst_savedsettings.moc"
