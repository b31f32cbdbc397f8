// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/masterpasswords.h"
#include "support/testsupport.h"
#include "ui/connections/connectionsfixture.h"

#include <QCheckBox>
#include <QSignalSpy>

using namespace lockscope;

/// Passwords that are pasted with an address, and a saved quorum whose masters have users and passwords of their own.
class MasterPasswordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSecretHasALineForEachMaster();
    void pastedPasswordsLeaveTheLine_data();
    void pastedPasswordsLeaveTheLine();
    void pastedUrisKeepTheirCredentials();
    void oneIsTheCommonCase();
    void whatIsNotTypedIsKept();

private:
    static constexpr auto separate = "redis://ann:one@a:1 redis://bob:two@b:2 redis://bob@c:3";
    /// The connection as the editor saves it.
    static SavedConnection saved(ConnectionEditor& editor);
    static ConnectionChoice opened(const SavedConnection& connection, SecretStore& secrets);
};

SavedConnection MasterPasswordsTest::saved(ConnectionEditor& editor)
{
    QSignalSpy spy(&editor, &ConnectionEditor::saveRequested);
    editor.findChild<QLineEdit*>(QStringLiteral("name"))->setText(QStringLiteral("Quorum"));
    click(&editor, QStringLiteral("Save"));
    return spy.isEmpty() && !spy.wait(leastPatienceMs) ? SavedConnection()
                                                       : spy.first().first().value<SavedConnection>();
}

ConnectionChoice MasterPasswordsTest::opened(const SavedConnection& connection, SecretStore& secrets)
{
    std::optional<OpenedConnection> result;
    QObject guard;
    openSaved(connection, secrets, &guard, [&result](OpenedConnection opened) { result = std::move(opened); });
    return QTest::qWaitFor([&result] { return result.has_value(); }, leastPatienceMs) ? result->choice
                                                                                      : ConnectionChoice();
}

void MasterPasswordsTest::aSecretHasALineForEachMaster()
{
    const auto master = [](const char* uri) { return *parseConnectionUri(QString::fromLatin1(uri)); };
    const Secret own
        = joinPasswords({ master("redis://:one@a:1"), master("redis://b:2"), master("redis://:three@c:3") });
    QVERIFY(hasOwnPasswords(own));
    // By its address, whatever became of the order and of the others.
    QCOMPARE(passwordOfMaster(own, master("redis://c:3")), Secret("three"));
    QCOMPARE(passwordOfMaster(own, master("redis://a:1")), Secret("one"));
    QCOMPARE(passwordOfMaster(own, master("redis://b:2")), Secret());
    QCOMPARE(passwordOfMaster(own, master("redis://d:4")), Secret());
    const Secret shared = joinPasswords({ master("redis://:same@a:1"), master("redis://:same@b:2") });
    QCOMPARE(shared, Secret("same"));
    QCOMPARE(passwordOfMaster(shared, master("redis://b:2")), Secret("same"));
}

void MasterPasswordsTest::pastedPasswordsLeaveTheLine_data()
{
    QTest::addColumn<QString>("pasted");
    QTest::addColumn<QString>("line");
    QTest::newRow("in the place of a user")
        << QStringLiteral("redis://%1@cache:6380/2") << QStringLiteral("redis://cache:6380/2");
    QTest::newRow("Azure") << QStringLiteral("cache:6380,password=%1,ssl=True,abortConnect=False")
                           << QStringLiteral("rediss://cache:6380/0");
    QTest::newRow("redis-cli") << QStringLiteral("redis-cli -h cache --user ops -a %1 -n 2")
                               << QStringLiteral("redis://ops@cache:6379/2");
}

void MasterPasswordsTest::pastedPasswordsLeaveTheLine()
{
    QFETCH(QString, pasted);
    QFETCH(QString, line);
    const QString secretWord = QStringLiteral("s3cret-Word-77");
    MemorySecretStore secrets;
    ConnectionEditor editor({}, {}, secrets);
    editor.show();
    auto* uri = editor.findChild<QLineEdit*>(QStringLiteral("uri"));
    paste(uri, pasted.arg(secretWord));
    QCOMPARE(uri->text(), line);
    auto* password = editor.findChild<QLineEdit*>(QStringLiteral("password"));
    QCOMPARE(password->text(), secretWord);
    QCOMPARE(password->echoMode(), QLineEdit::Password);
}

void MasterPasswordsTest::pastedUrisKeepTheirCredentials()
{
    MemorySecretStore secrets;
    ConnectionEditor editor({}, {}, secrets);
    editor.show();
    auto* uri = editor.findChild<QLineEdit*>(QStringLiteral("uri"));
    paste(uri, QString::fromLatin1(separate));
    QCOMPARE(uri->text(), QStringLiteral("redis://ann@a:1/0 redis://bob@b:2/0 redis://bob@c:3/0"));
    auto* passwords = editor.findChild<MasterPasswords*>();
    QVERIFY(passwords->areOwn());
    QVERIFY(!editor.findChild<QLineEdit*>(QStringLiteral("password"))->isVisible());
    // The third one's is typed.
    const QList<QLineEdit*> fields = passwords->findChildren<QLineEdit*>();
    QCOMPARE(fields.size(), 3);
    fields.last()->setText(QStringLiteral("three"));
    // Another field changes, and the users stay.
    editor.findChild<QCheckBox*>(QStringLiteral("scan"))->setChecked(true);
    const SavedConnection connection = saved(editor);
    QCOMPARE(connection.passwordSource, PasswordSource::Keychain);
    QCOMPARE(secrets.secrets.size(), 1);
    const ConnectionChoice choice = opened(connection, secrets);
    QCOMPARE(choice.furtherMasters.size(), 2);
    QCOMPARE(choice.spec.user, QStringLiteral("ann"));
    QCOMPARE(choice.spec.password, Secret("one"));
    QCOMPARE(choice.furtherMasters[0].user, QStringLiteral("bob"));
    QCOMPARE(choice.furtherMasters[0].password, Secret("two"));
    QCOMPARE(choice.furtherMasters[1].password, Secret("three"));
}

void MasterPasswordsTest::oneIsTheCommonCase()
{
    MemorySecretStore secrets;
    ConnectionEditor editor({}, {}, secrets);
    editor.show();
    auto* passwords = editor.findChild<MasterPasswords*>();
    QVERIFY(!passwords->isVisible());
    paste(editor.findChild<QLineEdit*>(QStringLiteral("uri")), QStringLiteral("redis://:same@a:1 redis://:same@b:2"));
    QVERIFY(passwords->isVisible());
    QVERIFY(!passwords->areOwn());
    const ConnectionChoice choice = opened(saved(editor), secrets);
    QCOMPARE(choice.spec.password, Secret("same"));
    QCOMPARE(choice.furtherMasters.value(0).password, Secret("same"));
}

// A saved quorum loses its first master, and one of the others gets a new password.
void MasterPasswordsTest::whatIsNotTypedIsKept()
{
    MemorySecretStore secrets;
    ConnectionEditor first({}, {}, secrets);
    first.show();
    auto* uri = first.findChild<QLineEdit*>(QStringLiteral("uri"));
    paste(uri, QStringLiteral("redis://:one@a:1 redis://:two@b:2 redis://:three@c:3"));
    const SavedConnection connection = saved(first);

    ConnectionEditor second(connection, {}, secrets);
    second.show();
    uri = second.findChild<QLineEdit*>(QStringLiteral("uri"));
    paste(uri, QStringLiteral("redis://b:2 redis://:new@c:3"));
    const ConnectionChoice choice = opened(saved(second), secrets);
    QCOMPARE(choice.spec.password, Secret("two"));
    QCOMPARE(choice.furtherMasters.value(0).password, Secret("new"));

    // Pasted again with one for all: that one counts.
    paste(uri, QStringLiteral("redis://:same@b:2 redis://:same@c:3"));
    QVERIFY(!second.findChild<MasterPasswords*>()->areOwn());
    QCOMPARE(opened(saved(second), secrets).furtherMasters.value(0).password, Secret("same"));
}

QTEST_MAIN(MasterPasswordsTest)
#include "tst_masterpasswords.moc"
