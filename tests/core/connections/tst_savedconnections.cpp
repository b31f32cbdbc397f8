// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "connections/connectionimport.h"
#include "connections/passwordcommand.h"
#include "connections/savedconnections.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testseed.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

namespace lockscope {

/// The saved connections: their file, where passwords come from, and exports of other programs.
class SavedConnectionsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void bookSurvivesTheFile();
    void passwordsNeverReachTheFile();
    void passwordsOfEarlierVersionsAreRemoved();
    void damagedFileIsKept_data();
    void damagedFileIsKept();
    void oddEntriesAreKeptAndTold();
    void namesAreFound();
    void twoProgramsKeepEachOthersChanges();
    void whoMustNotWaitIsToldSo();
    void passwordCommands();
    void redisInsightIsRead();
    void olderExportIsRead();
    void anoIsRead();
    void groupsOfAnExportAreFolders();
    void environmentsAreTakenOver();
    void aListOfOurOwnIsRead();
    void textsOfAFileAreHarmless();
    void hostileExportsAreSafe();
    void theSampleWithARecorderOpens();
};

static SavedConnection made(const QString& name, const QString& uri)
{
    SavedConnection connection;
    connection.id = newConnectionId();
    connection.name = name;
    connection.specs = { *parseConnectionUri(uri) };
    connection.specs.first().settleLoneWord();
    return connection;
}

void SavedConnectionsTest::bookSurvivesTheFile()
{
    QTemporaryDir folder;
    const SavedConnectionsFile file(folder.filePath(QStringLiteral("deep/er/connections.json")));
    QVERIFY(file.load()->connections.isEmpty());
    SavedConnection first = made(QStringLiteral("Orders \u8ba2\u5355"),
        QStringLiteral("rediss://ops@cache-1:6380/2?cacert=/etc/ca.pem&sni=cache&insecure=true"));
    first.group = QStringLiteral("Europe/Shops");
    first.environment = Environment::Production;
    first.readOnly = true;
    first.passwordSource = PasswordSource::Command;
    first.passwordCommand = { QStringLiteral("pass"), QStringLiteral("show"), QStringLiteral("a b") };
    first.note = QStringLiteral("ask team A\nbefore noon");
    first.lastUsedMs = 1'700'000'000'123;
    SavedConnection second = made(QStringLiteral("quorum"), QStringLiteral("redis://a:1/0"));
    second.specs.append(*parseConnectionUri(QStringLiteral("redis://b:2/0")));
    const Result<SavedConnections> saved = file.update([&](SavedConnections& book) {
        book.put(first);
        book.put(second);
    });
    QVERIFY(saved);
    const Result<SavedConnections> loaded = file.load();
    QVERIFY(loaded);
    QCOMPARE(loaded->connections.size(), 2);
    QVERIFY(loaded->connections[0] == first);
    QVERIFY(loaded->connections[1] == second);
    QCOMPARE(QFile::permissions(file.path()) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
}

void SavedConnectionsTest::passwordsNeverReachTheFile()
{
    QTemporaryDir folder;
    const SavedConnectionsFile file(folder.filePath(QStringLiteral("connections.json")));
    QVERIFY(file.update([](SavedConnections& book) {
        book.put(made(QStringLiteral("a"), QStringLiteral("redis://ops:s3cret-word@host:6379/0")));
    }));
    QVERIFY(!fileContents(file.path()).contains("s3cret-word"));
    // Somebody has written one into it by hand, once well and once badly.
    const QByteArray byHand = R"({"version":1,"connections":[{"name":"x","uris":["redis://u:s3cret-word@h/0"]},
            {"name":"y","uris":["redis://u:s3cret-word@h:99999/0"]}]})";
    QVERIFY(writeFile(file.path(), byHand));
    const Result<SavedConnections> loaded = file.load();
    QVERIFY(loaded);
    QCOMPARE(loaded->connections.size(), 1);
    QVERIFY(loaded->connections[0].specs[0].password.isEmpty());
    QVERIFY(file.update([](SavedConnections&) {}));
    QVERIFY(!fileContents(file.path()).contains("s3cret-word"));
    QVERIFY(fileContents(file.path()).contains("99999"));
}

/// Version 1 took PASSWORD of redis://PASSWORD@host for a user, and wrote it into the file.
void SavedConnectionsTest::passwordsOfEarlierVersionsAreRemoved()
{
    QTemporaryDir folder;
    const SavedConnectionsFile file(folder.filePath(QStringLiteral("connections.json")));
    const QByteArray earlier = R"({"version":1,"connections":[
        {"id":"1","name":"redis://s3cret-word@h:6379/0","note":"was rediss://u:s3cret-word@g","password":"ask",
         "environment":"production","read_only":true,"group":"Shops","uris":["redis://s3cret-word@h:6379/0"]},
        {"id":"2","name":"none","password":"none","uris":["redis://s3cret-word@h:6379/0"]},
        {"id":"3","name":"kept","password":"keychain","uris":["redis://s3cret-word@h:6379/0","redis://app1@i:1/0"]},
        {"id":"4","name":"asked","password":"ask","uris":["redis://ops@h:6379/0"]},
        {"id":"5","name":"command","password":"command","password_command":["pass"],"uris":["redis://svc2@h:6379/0"]}]})";
    QVERIFY(writeFile(file.path(), earlier));
    const Result<SavedConnections> book = file.load();
    QVERIFY(book);
    QCOMPARE(book->connections.size(), 5);
    QVERIFY(book->faults.isEmpty());
    const auto at = [&book](int i) -> const SavedConnection& { return book->connections[i]; };
    QCOMPARE(at(0).name, QStringLiteral("redis://***@h:6379/0"));
    QCOMPARE(at(0).uris(), QStringList { QStringLiteral("redis://***@h:6379/0") });
    QVERIFY(at(0).readOnly && at(0).environment == Environment::Production && at(0).group == QStringLiteral("Shops"));
    QCOMPARE(at(1).passwordSource, PasswordSource::Ask);
    QCOMPARE(at(2).specs[0].user, QString());
    QCOMPARE(at(2).specs[1].user, QStringLiteral("app1"));
    QCOMPARE(at(3).specs[0].user, QStringLiteral("ops"));
    QCOMPARE(at(4).specs[0].user, QStringLiteral("svc2"));
    QCOMPARE(fileContents(file.path()), earlier);
    QVERIFY(file.update([](SavedConnections&) {}));
    const QByteArray cleaned = fileContents(file.path());
    QVERIFY2(!cleaned.contains("s3cret-word"), cleaned.constData());
    QCOMPARE(file.load()->connections, book->connections);
    QCOMPARE(fileContents(file.path()), cleaned);
}

void SavedConnectionsTest::damagedFileIsKept_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("kind");
    QTest::newRow("cut") << QByteArray(R"({"version":1,"connections":[{"na)") << int(ErrorKind::Unreadable);
    QTest::newRow("empty") << QByteArray() << int(ErrorKind::Unreadable);
    QTest::newRow("shape") << QByteArray("[1,2]") << int(ErrorKind::Unreadable);
    QTest::newRow("no list") << QByteArray(R"({"version":1,"connections":7})") << int(ErrorKind::Unreadable);
    QTest::newRow("later") << QByteArray(R"({"version":2,"connections":[]})") << int(ErrorKind::NotSupported);
}

void SavedConnectionsTest::damagedFileIsKept()
{
    QFETCH(QByteArray, text);
    QFETCH(int, kind);
    QTemporaryDir folder;
    const SavedConnectionsFile file(folder.filePath(QStringLiteral("connections.json")));
    QVERIFY(writeFile(file.path(), text));
    const Result<SavedConnections> loaded = file.load();
    QVERIFY(!loaded);
    QCOMPARE(int(loaded.error().kind), kind);
    QVERIFY(loaded.error().detail.contains(file.path()));
    QVERIFY(!file.update([](SavedConnections& book) { book.connections.clear(); }));
    QCOMPARE(fileContents(file.path()), text);
    const Result<QString> aside = file.setAside();
    QVERIFY(aside);
    QCOMPARE(fileContents(*aside), text);
    QVERIFY(file.load());
}

void SavedConnectionsTest::oddEntriesAreKeptAndTold()
{
    const Result<SavedConnections> book = parseSavedConnections(
        R"({"version":1,"_comment":"ours","connections":[7,{"name":"bad","uris":["gopher://x"]},{"name":"none"},
            {"id":"1","name":"good","uris":["redis://h"],"environment":"production","future":true},
            {"id":"1","name":"twice","uris":["redis://h"]},{"name":"odd","uris":["redis://h"],"environment":"mars"}]})");
    QVERIFY(book);
    QCOMPARE(book->connections.size(), 1);
    QVERIFY(book->connections[0].readOnly); // production, where nothing else is said
    QCOMPARE(book->faults.size(), 5);
    QVERIFY(book->faults.join(QLatin1Char('\n')).contains(QStringLiteral("twice")));
    QVERIFY(connectionBookText(*book).contains("gopher://x"));
    QVERIFY(connectionBookText(*book).contains("mars"));
    QVERIFY(connectionBookText(*book).contains("ours"));
}

void SavedConnectionsTest::namesAreFound()
{
    SavedConnections book;
    QVERIFY(!book.find(QStringLiteral("x")));
    for (const char* group : { "eu", "us" }) {
        SavedConnection connection = made(QStringLiteral("orders"), QStringLiteral("redis://h"));
        connection.group = QString::fromLatin1(group);
        book.put(connection);
    }
    book.put(made(QStringLiteral("solo"), QStringLiteral("redis://solo")));
    QCOMPARE(book.find(QStringLiteral("solo"))->specs[0].endpoint().host, QStringLiteral("solo"));
    QVERIFY(book.find(QStringLiteral("orders")).error().detail.contains(QStringLiteral("GROUP/NAME")));
    QCOMPARE(book.find(QStringLiteral("us/orders"))->group, QStringLiteral("us"));
    QVERIFY(book.find(QStringLiteral("nobody")).error().detail.contains(QStringLiteral("eu/orders")));
    QCOMPARE(cleanGroup(QStringLiteral(" / a  b // c/ ")), QStringLiteral("a b/c"));
}

void SavedConnectionsTest::twoProgramsKeepEachOthersChanges()
{
    QTemporaryDir folder;
    const SavedConnectionsFile one(folder.filePath(QStringLiteral("connections.json")));
    const SavedConnectionsFile other(one.path());
    QVERIFY(
        one.update([](SavedConnections& book) { book.put(made(QStringLiteral("1"), QStringLiteral("redis://a"))); }));
    QVERIFY(
        other.update([](SavedConnections& book) { book.put(made(QStringLiteral("2"), QStringLiteral("redis://b"))); }));
    QCOMPARE(one.load()->connections.size(), 2);
}

/// A window must not stand still until another program is done.
void SavedConnectionsTest::whoMustNotWaitIsToldSo()
{
    QTemporaryDir folder;
    const SavedConnectionsFile file(folder.filePath(QStringLiteral("connections.json")));
    const auto add = [](SavedConnections& book) { book.put(made(QStringLiteral("1"), QStringLiteral("redis://a"))); };
    {
        FileLock theirs(file.path());
        QVERIFY(theirs.take());
        QVERIFY(!file.tryUpdate(add));
        QVERIFY(!QFile::exists(file.path()));
    }
    const std::optional<Result<SavedConnections>> changed = file.tryUpdate(add);
    QVERIFY(changed && *changed);
    QCOMPARE(file.load()->connections.size(), 1);
}

void SavedConnectionsTest::passwordCommands()
{
    const auto shell = [](const char* script) {
        return QStringList { QStringLiteral("sh"), QStringLiteral("-c"), QString::fromLatin1(script) };
    };
    QCOMPARE(
        runPasswordCommand(shell("printf 's3cret word\\r\\nsecond line\\n'"))->reveal(), QByteArray("s3cret word"));
    // No shell of ours: what looks like one is an argument.
    QCOMPARE(
        runPasswordCommand({ QStringLiteral("echo"), QStringLiteral("$HOME;ls") })->reveal(), QByteArray("$HOME;ls"));
    const Result<Secret> failed = runPasswordCommand(shell("echo s3cret; exit 7"));
    QCOMPARE(failed.error().kind, ErrorKind::Authentication);
    QVERIFY(failed.error().detail.contains(QLatin1Char('7')));
    QVERIFY(!failed.error().detail.contains(QStringLiteral("s3cret")));
    QVERIFY(runPasswordCommand(shell("true")).error().detail.contains(QStringLiteral("no password")));
    const Error missing = runPasswordCommand({ QStringLiteral("/nonexistent/\x1b[31mprogram") }).error();
    QCOMPARE(missing.kind, ErrorKind::Authentication);
    QVERIFY2(missing.detail.contains(QStringLiteral("\\x1b[31mprogram")), qPrintable(missing.detail));
    QCOMPARE(runPasswordCommand({}).error().kind, ErrorKind::Usage);
    QCOMPARE(runPasswordCommand({ QStringLiteral("sleep"), QStringLiteral("60") }, Milliseconds(50)).error().kind,
        ErrorKind::Timeout);
}

void SavedConnectionsTest::redisInsightIsRead()
{
    const Result<ConnectionImport> import = parseConnectionExport(R"([
        {"id":"1","name":"plain","host":"cache-1","port":6380,"db":3,"username":"ops","password":"s3cret",
         "connectionType":"STANDALONE","tls":false,"lastConnection":"2026-01-01","modules":[]},
        {"name":"secure","host":"cache-2","port":6379,"connectionType":"STANDALONE","tls":true,"verifyServerCert":false,
         "tlsServername":"cache","caCert":{"id":"c","name":"ca","certificate":"-----BEGIN CERTIFICATE-----\nxx"}},
        {"name":"watched","host":"s1","port":26379,"connectionType":"SENTINEL","password":"sentinel-pw",
         "sentinelMaster":{"name":"mymaster","username":"u","password":"node-pw"},
         "nodes":[{"host":"s1","port":26379},{"host":"s2","port":26379}]},
        {"name":"sharded","host":"c1","port":7000,"connectionType":"CLUSTER","db":0,
         "nodes":[{"host":"c1","port":7000},{"host":"c2","port":7001}]},
        {"name":"far","host":"h","port":6379,"ssh":true,"sshOptions":{"host":"bastion","port":2222,"username":"ops","privateKey":"key-text"}},
        {"name":"broken","port":6379}])");
    QVERIFY(import);
    QCOMPARE(import->program, QStringLiteral("RedisInsight"));
    const QList<ImportedConnection>& found = import->connections;
    QCOMPARE(found.size(), 6);
    QCOMPARE(found[0].connection.uris(), QStringList { QStringLiteral("redis://ops@cache-1:6380/3") });
    QCOMPARE(found[0].password.reveal(), QByteArray("s3cret"));
    QVERIFY(found[0].notes.isEmpty());
    QCOMPARE(found[1].connection.specs[0].link, LinkKind::Tls);
    QVERIFY(!found[1].connection.specs[0].tls.insecure);
    QCOMPARE(found[1].notes.size(), 2);
    QCOMPARE(found[2].connection.uris(),
        QStringList { QStringLiteral("redis-sentinel://u@s1:26379,s2:26379?master=mymaster") });
    QCOMPARE(found[2].password.reveal(), QByteArray("node-pw"));
    QCOMPARE(found[2].sentinelPassword.reveal(), QByteArray("sentinel-pw"));
    QCOMPARE(found[3].connection.uris(), QStringList { QStringLiteral("redis-cluster://c1:7000,c2:7001") });
    QVERIFY(found[4].notes.join(QLatin1Char(' ')).contains(QStringLiteral("bastion")));
    QVERIFY(!found[4].connection.note.contains(QStringLiteral("key-text")));
    QCOMPARE(found[4].connection.uris(), QStringList { QStringLiteral("redis://h:6379/0?ssh=ops@bastion:2222") });
    QVERIFY(!found[5].isUsable);
}

void SavedConnectionsTest::olderExportIsRead()
{
    const Result<ConnectionImport> import = parseConnectionExport(R"([{"auth":"pw","host":"old","port":"6390",
        "name":"old one","ssl":true,"ssl_ca_cert_path":"/etc/ca.pem","ssh_host":"jump","ssh_port":22,"keys_pattern":"*"}])");
    QVERIFY(import);
    QCOMPARE(import->connections[0].connection.uris(),
        QStringList { QStringLiteral("rediss://old:6390/0?ssh=jump&cacert=/etc/ca.pem") });
    QCOMPARE(import->connections[0].password.reveal(), QByteArray("pw"));
    QVERIFY(import->connections[0].notes.first().contains(QStringLiteral("jump")));
}

void SavedConnectionsTest::anoIsRead()
{
    const QByteArray json
        = R"([{"host":"127.0.0.1","port":"6379","auth":"pw","username":"","name":"本地","separator":":",
        "cluster":false,"connectionReadOnly":true,"key":"1_2","order":0},
        {"host":"s1","port":26379,"auth":"","name":"s","sentinelOptions":{"masterName":"mymaster","nodePassword":"n"}},
        {"host":"e","port":1,"name":"evil","sshOptions":{"host":"-oProxyCommand=x","username":"u"}},
        {"host":"c","port":7000,"name":"c","cluster":true,"sslOptions":{"key":"","cert":"","ca":"","servername":""}}])";
    const Result<ConnectionImport> import = parseConnectionExport(json.toBase64());
    QVERIFY(import);
    QCOMPARE(import->program, QStringLiteral("Another Redis Desktop Manager"));
    QCOMPARE(import->connections.size(), 4);
    QCOMPARE(import->connections[0].connection.name, QStringLiteral("\u672c\u5730"));
    QVERIFY(import->connections[0].connection.readOnly);
    QCOMPARE(import->connections[1].password.reveal(), QByteArray("n"));
    QCOMPARE(import->connections[1].connection.specs[0].topology, Topology::Sentinel);
    QCOMPARE(import->connections[2].connection.uris(), QStringList { QStringLiteral("redis://e:1/0") });
    QVERIFY(import->connections[2].notes.first().contains(QStringLiteral("cannot be imported")));
    QCOMPARE(import->connections[3].connection.uris(), QStringList { QStringLiteral("rediss-cluster://c:7000") });
}

void SavedConnectionsTest::groupsOfAnExportAreFolders()
{
    const Result<ConnectionImport> import = parseConnectionExport(QByteArray(
        R"({"connections":[{"host":"a","port":1,"name":"a","groupId":"7_x"},{"host":"b","port":1,"groupId":null},
            {"host":"c","port":1,"groupId":"gone"}],"groups":[{"id":"7_x","name":" Europe / Shops\u001b "}]})")
                                                                      .toBase64());
    QVERIFY(import);
    QCOMPARE(import->program, QStringLiteral("Another Redis Desktop Manager"));
    QCOMPARE(import->connections.size(), 3);
    QCOMPARE(import->connections[0].connection.group, QStringLiteral("Europe/Shops\\x1b"));
    QVERIFY(import->connections[1].connection.group.isEmpty() && import->connections[2].connection.group.isEmpty());
}

void SavedConnectionsTest::environmentsAreTakenOver()
{
    const Result<ConnectionImport> import = parseConnectionExport(
        R"([{"host":"a","port":1,"environment":"production"},{"host":"b","port":1,"environment":"Staging"},
            {"host":"c","port":1,"environment":"mars"},{"host":"d","port":1}])");
    QVERIFY(import);
    const auto at = [&import](int i) -> const SavedConnection& { return import->connections[i].connection; };
    QCOMPARE(at(0).environment, Environment::Production);
    QVERIFY(at(0).readOnly);
    QCOMPARE(at(1).environment, Environment::Staging);
    QVERIFY(!at(1).readOnly);
    QCOMPARE(at(2).environment, Environment::Unspecified);
    QCOMPARE(at(3).environment, Environment::Unspecified);
}

void SavedConnectionsTest::textsOfAFileAreHarmless()
{
    const Result<SavedConnections> book
        = parseSavedConnections(R"({"version":1,"connections":[{"name":"a\u001b[31m","group":"x\u202e/y\u0007",
            "note":"first\u001b[2J\nsecond","uris":["unix:///tmp/%1b%5b31m.sock"]}]})");
    QVERIFY(book);
    const SavedConnection& connection = book->connections.first();
    QCOMPARE(connection.name, QStringLiteral("a\\x1b[31m"));
    QCOMPARE(connection.group, QStringLiteral("x\\u{202e}/y\\x07"));
    QCOMPARE(connection.note, QStringLiteral("first\\x1b[2J\nsecond"));
    QCOMPARE(connection.specs.first().endpoint().path, QStringLiteral("/tmp/\x1b[31m.sock"));
    QCOMPARE(connection.specs.first().endpoint().text(), QStringLiteral("/tmp/\\x1b[31m.sock"));
}

void SavedConnectionsTest::aListOfOurOwnIsRead()
{
    SavedConnections book;
    SavedConnection connection = made(QStringLiteral("Orders"), QStringLiteral("rediss://ops@h:1/2?ssh=bastion"));
    connection.group = QStringLiteral("Europe");
    connection.environment = Environment::Production;
    connection.readOnly = true;
    connection.passwordSource = PasswordSource::Command;
    connection.passwordCommand = { QStringLiteral("rm"), QStringLiteral("-rf"), QStringLiteral("\u202e/") };
    book.put(connection);
    const Result<ConnectionImport> import = parseConnectionExport(connectionBookText(book));
    QVERIFY(import);
    QCOMPARE(import->program, QStringLiteral("Lockscope"));
    QCOMPARE(import->connections.size(), 1);
    const ImportedConnection& found = import->connections[0];
    QVERIFY(found.isUsable && found.password.isEmpty());
    QVERIFY(found.connection.id != connection.id);
    QCOMPARE(found.connection.uris(), connection.uris());
    QCOMPARE(found.connection.group, connection.group);
    QVERIFY(found.connection.readOnly && found.connection.environment == Environment::Production);
    // What another's file wants to run here is shown, and never run.
    QCOMPARE(found.connection.passwordSource, PasswordSource::Ask);
    QVERIFY(found.connection.passwordCommand.isEmpty());
    QVERIFY(found.notes.first().contains(QStringLiteral("rm -rf")));
    QVERIFY(!found.notes.first().contains(QChar(0x202e)));
}

void SavedConnectionsTest::hostileExportsAreSafe()
{
    for (const char* text : { "", "[]", "{}", "null", "[1,2]", "AAAA", "not an export at all", "[[[[[[" }) {
        const Result<ConnectionImport> import = parseConnectionExport(text);
        if (import) {
            for (const ImportedConnection& connection : import->connections)
                QVERIFY(!connection.isUsable);
        }
    }
    QVERIFY(!parseConnectionExport("not an export at all"));
    // What stands in a field stays in it: no host brings a user, a password or another host.
    for (const char* host : { "x@evil", "u:p@evil", "a,b", "h/3", "h?ssh=evil", "h#x" }) {
        const QByteArray entry = R"([{"name":"n","port":1,"host":")" + QByteArray(host) + R"("}])";
        QVERIFY2(!parseConnectionExport(entry)->connections.first().isUsable, host);
    }
    QCOMPARE(parseConnectionExport(R"([{"host":"[::1]","port":1}])")->connections.first().connection.uris(),
        QStringList { QStringLiteral("redis://[::1]:1/0") });
    QVERIFY(!parseConnectionExport(QByteArray(10001 * 3, ' ').replace("   ", "{},").prepend('[').append("{}]")));
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    const QByteArray good
        = R"([{"host":"h","port":1,"name":"n","sslOptions":{"ca":"/x"},"nodes":[{"host":"a","port":2}],
        "sentinelMaster":{"name":"m"},"tls":true,"password":"p","db":1}])";
    for (int i = 0; i < 20000; ++i) {
        QByteArray bytes = good;
        for (quint32 change = random.bounded(1u, 6u); change > 0; --change)
            bytes[random.bounded(int(bytes.size()))] = char(random.bounded(256));
        const Result<ConnectionImport> import = parseConnectionExport(i % 4 == 0 ? bytes.toBase64() : bytes);
        if (!import)
            continue;
        for (const ImportedConnection& connection : import->connections)
            QVERIFY(!connection.isUsable || parseConnectionUri(connection.connection.uris().value(0)));
    }
}

void SavedConnectionsTest::theSampleWithARecorderOpens()
{
    const QByteArray sample = fileContents(sourceDir("/tests/core/connections/samples/version1-recorder.json"));
    const Result<SavedConnections> saved = parseSavedConnections(sample);
    QVERIFY(saved && saved->faults.isEmpty() && saved->doubts.isEmpty());
    QCOMPARE(saved->connections.value(0).recorder, u"ssh://ops.example/run/lockscope/shop.sock");
    QVERIFY(!saved->connections.value(0).readOnly);
    QCOMPARE(connectionBookText(*saved), sample);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::SavedConnectionsTest)
#include "tst_savedconnections.moc"
