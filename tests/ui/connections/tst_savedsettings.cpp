// SPDX-License-Identifier: GPL-3.0-or-later
// What a saved connection keeps beyond its address: scope, password command and Sentinel credentials.
#include "connections/commandpasswordprovider.h"
#include "connections/connectdialog.h"
#include "redis/link/passwordprovider.h"
#include "support/testfiles.h"
#include "ui/connections/connectionsfixture.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSignalSpy>

using namespace lockscope;
using namespace std::chrono_literals;

class SavedSettingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void savingKeepsScopeAndPasswordCommand();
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
    return QTest::qWaitFor([&result] { return result.has_value(); }, 30000) ? result->choice : ConnectionChoice();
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
    fixture.show();
    fixture.dialog->saveNew(present);
    ConnectionEditor* editor = fixture.dialog->editor();
    field(editor, "name")->setText(QStringLiteral("Jobs"));
    QCOMPARE(field(editor, "databases")->text(), QStringLiteral("0,3"));
    field(editor, "databases")->setText(QStringLiteral("three"));
    QVERIFY(!button(editor, QStringLiteral("Save"))->isEnabled());
    field(editor, "databases")->setText(QStringLiteral("0,3-4"));
    click(editor, QStringLiteral("Save"));
    QTRY_COMPARE(fixture.book().connections.size(), 1);
    QVERIFY(fixture.book().doubts.isEmpty());

    const ConnectionChoice choice = reopened(fixture);
    QCOMPARE(choice.databases.numbers, (QList<qint32> { 0, 3, 4 }));
    QCOMPARE(choice.matches, present.matches);
    QCOMPARE(choice.spec.password, Secret("two words"));
    QVERIFY(choice.spec.passwordProvider);
    QCOMPARE(choice.spec.passwordProvider->refreshInterval(), 90'000ms);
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
    ConnectDialog dialog({}, {}, false);
    dialog.show();
    ConnectionSpec spec;
    connect(&dialog, &ConnectDialog::chosen, this, [&spec](const ConnectionChoice& choice) { spec = choice.spec; });
    QVERIFY(!field(&dialog, "sentinelPassword")->isVisible());
    dialog.findChild<QComboBox*>()->setEditText(QStringLiteral("redis-sentinel://:pw@s1?master=m"));
    QVERIFY(field(&dialog, "sentinelPassword")->isVisible());
    field(&dialog, "sentinelUser")->setText(QStringLiteral("su"));
    field(&dialog, "sentinelPassword")->setText(QStringLiteral("sp"));
    click(&dialog, QStringLiteral("Connect"));
    QCOMPARE(spec.password, Secret("pw"));
    QCOMPARE(spec.sentinelUser, QStringLiteral("su"));
    QCOMPARE(spec.sentinelPassword, Secret("sp"));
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
