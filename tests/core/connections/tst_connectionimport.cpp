// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionimport.h"

#include "base/files/unzip.h"
#include "connections/plainyaml.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"

#include <QStringEncoder>
#include <QTest>

namespace lockscope {

/// Exports as people have them: edited by hand, saved by another program, made by a script.
class ConnectionImportTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void switchesAreReadHoweverTheyAreWritten_data();
    void switchesAreReadHoweverTheyAreWritten();
    void whatIsNotUnderstoodIsHeldToTheSafeSide();
    void aProductionTagIsKept();
    void theMasterKeepsItsUser();
    void aCertificateMeansTls();
    void databasesAreNumbers_data();
    void databasesAreNumbers();
    void groupsHoldConnections();
    void tinyRdmIsRead();
    void zippedListsAreRead_data();
    void zippedListsAreRead();
    void unreadableArchivesAreExplained();
    void yamlIsReadWithinLimits();
    void ownListsAreRead();
    void encodingsOfText();
    void namesAndUsersAreAsTheyWereMeant();
    void mistakesAreNamedByLine();
};

static ConnectionImport imported(const QByteArray& text)
{
    const Result<ConnectionImport> import = parseConnectionExport(text);
    if (!import)
        qFatal("%s", qPrintable(import.error().detail));
    return *import;
}

/// One entry of RedisInsight with these fields too.
static ImportedConnection entry(const QByteArray& fields)
{
    return imported(R"([{"host":"orders.example.net","port":6380,"name":"Orders","password":"s3cret",)" + fields + "}]")
        .connections.first();
}

void ConnectionImportTest::switchesAreReadHoweverTheyAreWritten_data()
{
    QTest::addColumn<QByteArray>("word");
    QTest::addColumn<bool>("isOn");
    for (const char* word : { "true", "1", "\"true\"", "\"TRUE\"", "\"True\"", "\"yes\"", "\"1\"", "\" on \"" })
        QTest::newRow(word) << QByteArray(word) << true;
    for (const char* word : { "false", "0", "\"FALSE\"", "\"no\"", "\"0\"", "\"\"", "null" })
        QTest::newRow(word) << QByteArray(word) << false;
}

void ConnectionImportTest::switchesAreReadHoweverTheyAreWritten()
{
    QFETCH(QByteArray, word);
    QFETCH(bool, isOn);
    const ImportedConnection found = entry("\"tls\":" + word + ",\"connectionReadOnly\":" + word);
    QVERIFY(found.isUsable && found.notes.isEmpty());
    QCOMPARE(found.connection.specs.first().link, isOn ? LinkKind::Tls : LinkKind::Tcp);
    QCOMPARE(found.connection.readOnly, isOn);
    const ImportedConnection unchecked = entry("\"tls\":true,\"ssl_ignore_all_errors\":" + word);
    QCOMPARE(unchecked.notes.size(), isOn ? 1 : 0);
    QVERIFY(!unchecked.connection.specs.first().tls.insecure);
}

void ConnectionImportTest::whatIsNotUnderstoodIsHeldToTheSafeSide()
{
    const ImportedConnection tls = entry(R"("tls":"perhaps")");
    QVERIFY(!tls.isUsable);
    QVERIFY2(tls.notes.join(u' ').contains(QStringLiteral("tls: perhaps")), qPrintable(tls.notes.join(u' ')));
    const ImportedConnection port = imported(R"([{"host":"h","port":"63 80"}])").connections.first();
    QVERIFY(!port.isUsable);
    QVERIFY(port.notes.join(u' ').contains(QStringLiteral("port: 63 80")));
    for (const char* fields : { R"("connectionReadOnly":"maybe")", R"("environment":"mars")", R"("db":"n/a")" }) {
        const ImportedConnection guarded = entry(fields);
        QVERIFY2(guarded.isUsable && guarded.connection.readOnly, fields);
        QCOMPARE(guarded.notes.size(), 1);
        QVERIFY(guarded.connection.note.contains(guarded.notes.first()));
    }
    const ImportedConnection production = entry(R"("environment":"PROD")");
    QCOMPARE(production.connection.environment, Environment::Production);
    QVERIFY(production.connection.readOnly && production.notes.isEmpty());
}

void ConnectionImportTest::aProductionTagIsKept()
{
    for (const char* fields : { R"("tags":[{"key":"team","value":"shop"},{"key":"environment","value":"production"}])",
             R"("environment":"development","tags":[{"key":"Env","value":"PROD"}])" }) {
        const SavedConnection tagged = entry(fields).connection;
        QVERIFY2(tagged.environment == Environment::Production && tagged.readOnly, fields);
    }
    const SavedConnection staging = entry(R"("tags":[{"key":"environment","value":"staging"}])").connection;
    QVERIFY(staging.environment == Environment::Staging && !staging.readOnly);
    const SavedConnection other = entry(R"("tags":[{"key":"team","value":"production"}])").connection;
    QVERIFY(other.environment == Environment::Unspecified && !other.readOnly);
}

void ConnectionImportTest::theMasterKeepsItsUser()
{
    const ImportedConnection one
        = entry(R"("username":"app","sentinelOptions":{"masterName":"main","nodePassword":"second"})");
    QCOMPARE(one.connection.specs.first().user, QStringLiteral("app"));
    QCOMPARE(one.connection.specs.first().sentinelUser, QString());
    QCOMPARE(one.password.reveal(), QByteArray("second"));
    QCOMPARE(one.sentinelPassword.reveal(), QByteArray("s3cret"));

    // RedisInsight has a user for each.
    const ImportedConnection two
        = entry(R"("username":"watch","sentinelMaster":{"name":"main","username":"app","password":"second"})");
    QCOMPARE(two.connection.specs.first().user, QStringLiteral("app"));
    QCOMPARE(two.connection.specs.first().sentinelUser, QStringLiteral("watch"));
}

void ConnectionImportTest::aCertificateMeansTls()
{
    const ImportedConnection found = entry(
        R"("caCert":{"name":"ca","certificate":"-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"})");
    QCOMPARE(found.connection.uris(), QStringList { QStringLiteral("rediss://orders.example.net:6380/0") });
    QVERIFY(found.notes.first().contains(QStringLiteral("CA certificate")));
    QCOMPARE(entry(R"("ssl_ca_cert_path":"/ca.pem")").connection.specs.first().tls.caCertificateFile,
        QStringLiteral("/ca.pem"));
    QCOMPARE(entry(R"("tls":false,"ssl_ca_cert_path":"/ca.pem")").connection.specs.first().link, LinkKind::Tcp);
}

void ConnectionImportTest::databasesAreNumbers_data()
{
    QTest::addColumn<QByteArray>("word");
    QTest::addColumn<int>("database");
    QTest::newRow("number") << QByteArray("2") << 2;
    QTest::newRow("text") << QByteArray("\"2\"") << 2;
    QTest::newRow("spreadsheet") << QByteArray("\"2.0\"") << 2;
    QTest::newRow("null") << QByteArray("null") << 0;
}

void ConnectionImportTest::databasesAreNumbers()
{
    QFETCH(QByteArray, word);
    QFETCH(int, database);
    const ImportedConnection found = entry("\"db\":" + word);
    QCOMPARE(found.connection.specs.first().database, database);
    QVERIFY(found.notes.isEmpty() && !found.connection.readOnly);
}

void ConnectionImportTest::groupsHoldConnections()
{
    const ConnectionImport import = imported(R"([
        {"type":"group","name":"Production","connections":[
            {"name":"Orders","host":"orders","port":6380,"auth":"s3cret","ssl":true,"ssh_port":22,"timeout_connect":60000},
            {"type":"group","name":"Asia","connections":[{"name":"Carts","host":"carts","port":1,"ssh_host":"jump"}]},
            {"type":"group","name":"Empty","connections":[]}]},
        {"name":"Local","host":"127.0.0.1","port":6379,"auth":"","ssh_port":22}])");
    QCOMPARE(import.program, QStringLiteral("RESP.app"));
    QCOMPARE(import.connections.size(), 3);
    const auto at = [&import](int i) -> const SavedConnection& { return import.connections[i].connection; };
    QCOMPARE(at(0).group, QStringLiteral("Production"));
    QCOMPARE(at(0).uris(), QStringList { QStringLiteral("rediss://orders:6380/0") });
    QCOMPARE(import.connections[0].password, Secret("s3cret"));
    QCOMPARE(at(1).group, QStringLiteral("Production/Asia"));
    QCOMPARE(at(1).uris(), QStringList { QStringLiteral("redis://carts:1/0?ssh=jump") });
    QVERIFY(at(2).group.isEmpty() && import.connections[2].notes.isEmpty());
    QVERIFY(!parseConnectionExport(R"([{"type":"group","name":"Empty","connections":[]}])"));
}

void ConnectionImportTest::tinyRdmIsRead()
{
    const QByteArray list = R"(# written by the program
- name: Production
  last_db: 0
  type: group
  connections:
    - name: "Orders: main"
      addr: orders.example.net
      port: 6380
      username: ops
      password: 's3''cret #1'
      db_filter_list: []
      ssl:
        enable: true
        caFile: /etc/ca.pem
      ssh:
        port: 22
        login_type: pwd
      sentinel:
        master: mymaster
- name: Watched
  addr: s1
  port: 26379
  last_db: 3
  sentinel:
    enable: true
    master: mymaster
    username: u
    password: node-pw
  ssh:
    enable: true
    addr: jump
    port: 2222
    login_type: pwd
    username: ops
- name: Socket
  network: unix
  sock: /run/redis.sock
- name: Sharded
  addr: c1
  port: 7000
  cluster:
    enable: true
)";
    const ConnectionImport import = imported(list);
    QCOMPARE(import.program, QStringLiteral("Tiny RDM"));
    QCOMPARE(import.connections.size(), 4);
    const auto uri = [&import](int i) { return import.connections[i].connection.uris().join(u' '); };
    QCOMPARE(import.connections[0].connection.name, QStringLiteral("Orders: main"));
    QCOMPARE(import.connections[0].connection.group, QStringLiteral("Production"));
    QCOMPARE(import.connections[0].password, Secret("s3'cret #1"));
    QCOMPARE(uri(0), QStringLiteral("rediss://ops@orders.example.net:6380/0?cacert=/etc/ca.pem"));
    QVERIFY(import.connections[0].notes.isEmpty());
    QCOMPARE(uri(1), QStringLiteral("redis-sentinel://u@s1:26379/3?master=mymaster&ssh=ops@jump:2222"));
    QCOMPARE(import.connections[1].password, Secret("node-pw"));
    QCOMPARE(uri(2), QStringLiteral("unix:///run/redis.sock"));
    QCOMPARE(uri(3), QStringLiteral("redis-cluster://c1:7000"));
    QVERIFY(!imported("- name: a\n  addr: h\n  port: [1, 2]\n").connections.value(0).isUsable);
}

// Made by Python's zipfile.
void ConnectionImportTest::zippedListsAreRead_data()
{
    QTest::addColumn<QByteArray>("encoded");
    QTest::addColumn<int>("connections");
    QTest::newRow("stored") << QByteArray(
        "UEsDBBQAAAAAAAAAIVyrF52cTwAAAE8AAAAQAAAAY29ubmVjdGlvbnMueWFtbC0gbmFtZTogT3JkZXJzCiAgYWRkcjogb3JkZXJzLmV4YW1wbG"
        "UubmV0CiAgcG9ydDogNjM4MAogIHNzbDoKICAgIGVuYWJsZTogdHJ1ZQpQSwECFAMUAAAAAAAAACFcqxednE8AAABPAAAAEAAAAAAAAAAAAAAA"
        "gAEAAAAAY29ubmVjdGlvbnMueWFtbFBLBQYAAAAAAQABAD4AAAB9AAAAAAA=")
                            << 1;
    QTest::newRow("deflated") << QByteArray(
        "UEsDBBQAAAAIAAAAIVxBBpBLXgAAAFgMAAAQAAAAY29ubmVjdGlvbnMueWFtbO3MywmAQAyE4btVpIFdBEEkTVhDZHPbF9kVLN9gG85p+"
        "Bn4AlUpynRaUhsLkaRkTO3LqI+"
        "UnjVWnX71ZpNp347VY4zMPkRa5couTLt1CeDAgQMHDhw4cODAgfsf9wJQSwECFAMUAAAACAAAACFcQQaQS14AAABYDAAAEAAAAAAAAAAAAAAAg"
        "AEAAAAAY29ubmVjdGlvbnMueWFtbFBLBQYAAAAAAQABAD4AAACMAAAAAAA=")
                              << 40;
}

void ConnectionImportTest::zippedListsAreRead()
{
    QFETCH(QByteArray, encoded);
    QFETCH(int, connections);
    const QByteArray zip = QByteArray::fromBase64(encoded);
    const ConnectionImport import = imported(zip);
    QCOMPARE(import.program, QStringLiteral("Tiny RDM"));
    QCOMPARE(import.connections.size(), connections);
    QCOMPARE(import.connections.last().connection.uris(),
        QStringList { QStringLiteral("rediss://orders.example.net:6380/0") });
    // Cut or changed anywhere, it is refused or read, and does no harm.
    for (qsizetype i = 0; i < zip.size(); ++i) {
        QByteArray changed = zip;
        changed[i] = char(changed[i] ^ 0x55);
        for (const QByteArray& damaged : { changed, zip.first(i) }) {
            const Result<ConnectionImport> read = parseConnectionExport(damaged);
            QVERIFY(read || !read.error().detail.isEmpty());
        }
    }
}

void ConnectionImportTest::unreadableArchivesAreExplained()
{
    // The archive has one file of 1 MiB, `connections.yaml`.
    const QByteArray zip = fileContents(sourceDir("/tests/fuzz/corpus/connectionexport/long-comment.zip"));
    constexpr qsizetype size = 1024 * 1024;
    QCOMPARE(imported(zip).connections.size(), 1);
    QCOMPARE(fileInZip(zip, ".yaml", size).value_or(QByteArray()).size(), size);

    const qsizetype directory = zip.lastIndexOf("PK\x01\x02");
    const auto patched
        = [&zip](qsizetype at, const QByteArray& bytes) { return QByteArray(zip).replace(at, bytes.size(), bytes); };
    const QByteArray understated = patched(directory + 24, QByteArray("\x10\0\0\0", 4));
    for (const QByteArray& large : { zip, understated }) {
        const Result<QByteArray> read = fileInZip(large, ".yaml", size / 2);
        QVERIFY(!read);
        QVERIFY2(read.error().detail.contains(u"ZIP archive"), qPrintable(read.error().detail));
    }
    QVERIFY(fileInZip(zip, ".yaml", size / 2).error().detail.contains(u"larger than 512 KiB"));

    const std::pair<QByteArray, const char*> archives[] = { { zip.chopped(30), "damaged" },
        { patched(directory + 16, "sum!"), "damaged" }, { patched(directory + 8, "\x01"), "encrypted" },
        { QByteArray(zip).replace(".yaml", ".html"), "no .yaml file" },
        { zip + QByteArray(32 * size, ' '), "larger than 32768 KiB" } };
    for (const auto& [bytes, cause] : archives) {
        const Result<ConnectionImport> read = parseConnectionExport(bytes);
        QVERIFY2(!read && read.error().kind == ErrorKind::Usage, cause);
        QVERIFY2(read.error().detail.contains(QLatin1StringView(cause)), qPrintable(read.error().detail));
    }
}

void ConnectionImportTest::yamlIsReadWithinLimits()
{
    const std::pair<const char*, const char*> passwords[] = { { "007", "007" }, { "no", "no" }, { "'null'", "null" },
        { "null", "" }, { R"("a\x41\tb")", "aA\tb" }, { "|-\n    a: b", "a: b" } };
    for (const auto& [written, password] : passwords) {
        const QByteArray list = "---\n- addr: h\n  password: " + QByteArray(written) + "\n---\n";
        QCOMPARE(imported(list).connections.value(0).password.reveal(), QByteArray(password));
    }

    const auto nested = [](int levels) -> QByteArray { return QByteArray(levels, '[') + QByteArray(levels, ']'); };
    QVERIFY(parsePlainYaml(nested(33)));
    QVERIFY(!parsePlainYaml(nested(34)));
    QVERIFY(!parsePlainYaml(nested(100'000)));
    QVERIFY(!parsePlainYaml(QByteArray("- ").repeated(100'000)));

    for (const char* second :
        { "  user: *host", "  password: !!binary /w==", "  password: k\xFCx", "  password: 'open", "--- other" }) {
        const Result<ConnectionImport> read = parseConnectionExport("- addr: &host h\n" + QByteArray(second) + '\n');
        QVERIFY2(!read, second);
        QVERIFY2(read.error().detail.startsWith(u"line 2 "), qPrintable(read.error().detail));
    }
}

void ConnectionImportTest::ownListsAreRead()
{
    const ConnectionImport import = imported(R"({"connections":[
        {"environment":"production","id":"a1","name":"Orders","password":"ask","read_only":true,"group":"Shops",
         "uris":["rediss://orders.example.net:6380/0"]},
        {"id":"a2","name":"Quorum","password":"none","read_only":false,"uris":["redis://a:1/0","redis://b:1/0"]},
        {"id":"a3","name":"Wrong","uris":["gopher://x"]}]})");
    QCOMPARE(import.program, QStringLiteral("Lockscope"));
    QCOMPARE(import.connections.size(), 3);
    QCOMPARE(import.connections[0].connection.group, QStringLiteral("Shops"));
    QVERIFY(import.connections[0].connection.readOnly);
    QCOMPARE(import.connections[0].connection.environment, Environment::Production);
    QCOMPARE(
        import.connections[0].connection.uris(), QStringList { QStringLiteral("rediss://orders.example.net:6380/0") });
    QCOMPARE(import.connections[1].connection.specs.size(), 2);
    QVERIFY(!import.connections[2].isUsable && !import.connections[2].notes.isEmpty());
}

void ConnectionImportTest::encodingsOfText()
{
    const QString list = QStringLiteral(R"([{"host":"h","port":6380,"name":"K\u00fcche","tls":true}])");
    for (const QStringConverter::Encoding encoding :
        { QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE }) {
        QStringEncoder encoder(encoding, QStringConverter::Flag::WriteBom);
        const QByteArray bytes = encoder(list);
        const ConnectionImport import = imported(bytes);
        QCOMPARE(import.connections.first().connection.name, QStringLiteral("K\u00fcche"));
        QCOMPARE(import.connections.first().connection.uris(), QStringList { QStringLiteral("rediss://h:6380/0") });
    }
}

void ConnectionImportTest::namesAndUsersAreAsTheyWereMeant()
{
    const ImportedConnection found
        = imported("[{\"host\":\"h\",\"name\":\"\u0645\u06cc\u200c\u062e\u0648 \u202e\",\"username\":\" ops \"}]")
              .connections.first();
    QCOMPARE(found.connection.name, QStringLiteral("\u0645\u06cc\u200c\u062e\u0648 \\u{202e}"));
    QCOMPARE(found.connection.specs.first().user, QStringLiteral("ops"));
}

void ConnectionImportTest::mistakesAreNamedByLine()
{
    const Result<ConnectionImport> comma = parseConnectionExport("[\n {\n  \"host\": \"h\"\n },\n]\n");
    QVERIFY(!comma);
    QVERIFY2(comma.error().detail.startsWith(u"line 5, column 1: "), qPrintable(comma.error().detail));
    const std::pair<QByteArray, const char*> mistakes[] = { { "// ours\n[{\"host\": \"h\"}]\n", "line 1, column 1" },
        { "```json\n[{\"host\": \"h\"}]\n```\n", "line 1, column 1" }, { " \n", "the file is empty" },
        { "- name: orders\n  addr: h\n\tport: 6379\n", "line 3" }, { "- name: orders\n  : h\n", "line 2" } };
    const ConnectionImport pasted = imported("- name:\u00a0orders\n  addr: h\n");
    QCOMPARE(pasted.connections.first().connection.name, QStringLiteral("orders"));
    for (const auto& [text, cause] : mistakes) {
        const Result<ConnectionImport> wrong = parseConnectionExport(text);
        QVERIFY2(!wrong, text.constData());
        QVERIFY2(wrong.error().detail.contains(QLatin1StringView(cause)), qPrintable(wrong.error().detail));
    }
    const Result<ConnectionImport> nothing = parseConnectionExport("dear colleague, here they are");
    QVERIFY(nothing.error().detail.contains(QStringLiteral("Tiny RDM")));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ConnectionImportTest)
#include "tst_connectionimport.moc"
