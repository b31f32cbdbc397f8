// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/locklink.h"

#include "base/text/shortkey.h"
#include "connections/savedconnections.h"

#include <QTest>

namespace lockscope {

class LockLinkTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keepsTheBytesOfAnyKey();
    void carriesNoSecret();
    void carriesAllMasters();
    void takesNothingButAddresses();
    void refusesWhatIsDamaged_data();
    void refusesWhatIsDamaged();
    void findsTheSavedConnection();
    void knowsEverySpellingOfAnIpAddress();
};

namespace {

QList<ConnectionSpec> specsOf(const QString& text) { return *parseConnectionUris(text); }

} // namespace

void LockLinkTest::keepsTheBytesOfAnyKey()
{
    QByteArray all;
    for (int byte = 0; byte < 256; ++byte)
        all += char(byte);
    for (const QByteArray& key : { QByteArray("orders:42"), QByteArray("a&key=b?#%41"), QByteArray(" "),
             QByteArray("锁:1"), QByteArray("a\0\xff", 3), all }) {
        const QString text = lockLink(specsOf(QStringLiteral("redis://h:7000/2")), 3, key).text();
        const Result<LockLink> read = parseLockLink(text);
        QVERIFY2(read, qPrintable(text));
        QVERIFY2(key == all ? isShortKeyOf(read->key, key) : read->key == key, qPrintable(text));
        QCOMPARE(read->database, 3);
        QCOMPARE(read->servers.first().endpoint().text(), QStringLiteral("h:7000"));
    }
}

void LockLinkTest::carriesNoSecret()
{
    for (const char* uri : { "redis://ops:hunter2@h", "redis://hunter2@h", "redis://:hunter2@h/1",
             "rediss://ops:hunter2@h?key=/home/hunter2/key.pem&cert=/home/hunter2/c.pem",
             "redis-sentinel://ops:hunter2@h?master=main" }) {
        const QString text = lockLink(specsOf(QString::fromLatin1(uri)), 0, "k").text();
        QVERIFY2(!text.contains(QStringLiteral("hunter2")), qPrintable(text));
        QVERIFY2(!text.contains(QStringLiteral("ops")), qPrintable(text));
        QVERIFY(parseLockLink(text));
    }
}

void LockLinkTest::carriesAllMasters()
{
    const QList<ConnectionSpec> masters = specsOf(QStringLiteral("redis://a redis://b redis://c"));
    const Result<LockLink> read = parseLockLink(lockLink(masters, 0, "k").text());
    QVERIFY(read);
    QVERIFY(leadsTo(*read, masters));
    QVERIFY(!leadsTo(*read, masters.first(2)));
}

// What somebody else has written decides neither who we are, nor which files are read, nor what TLS is worth.
void LockLinkTest::takesNothingButAddresses()
{
    const Result<LockLink> read = parseLockLink(QStringLiteral(
        "lockscope://open/?uri=rediss%3A%2F%2Fops%3Asecret%40evil%3A1%2F0%3Finsecure%3Dtrue%26key%3D%2Fetc"
        "%2Fshadow%26cert%3D%2Fetc%2Fpasswd&key=k&run=reboot&uri2=x"));
    QVERIFY(read);
    const ConnectionSpec& server = read->servers.first();
    QVERIFY(server.user.isEmpty() && server.password.isEmpty());
    QCOMPARE(server.tls, TlsOptions());
    QCOMPARE(server.link, LinkKind::Tls);
    QCOMPARE(read->serversText(), QStringLiteral("evil:1"));
}

void LockLinkTest::refusesWhatIsDamaged_data()
{
    QTest::addColumn<QString>("text");
    for (const char* text : { "", "lockscope:", "lockscope://", "lockscope://open?key=k",
             "lockscope://open?uri=", "lockscope://open?uri=sandbox%3A", "lockscope://open?uri=http%3A%2F%2Fx%2F",
             "lockscope://open?uri=redis%3A%2F%2Fh&db=-1", "lockscope://open?uri=redis%3A%2F%2Fh&db=x",
             "lockscope://open?uri=redis%3A%2F%2Fh&key=%4", "lockscope://open?uri=redis%3A%2F%2Fh&key=%zz",
             "http://lockscope://open?uri=redis%3A%2F%2Fh", "--uri=redis://h" })
        QTest::newRow(text) << QString::fromLatin1(text);
    QTest::newRow("endless") << QStringLiteral("lockscope://open?uri=redis%3A%2F%2Fh&key=") + QString(100'000, u'a');
    QTest::newRow("many servers") << QStringLiteral("lockscope://open?")
            + QStringLiteral("uri=redis%3A%2F%2Fh&").repeated(50);
}

void LockLinkTest::refusesWhatIsDamaged()
{
    QFETCH(const QString, text);
    const Result<LockLink> read = parseLockLink(text);
    QVERIFY(!read);
    QCOMPARE(read.error().kind, ErrorKind::Usage);
}

void LockLinkTest::knowsEverySpellingOfAnIpAddress()
{
    const auto isSame = [](const char* one, const char* other) {
        const QString uri = QStringLiteral("redis://%1:7000");
        return shareServer(specsOf(uri.arg(QLatin1StringView(one))), specsOf(uri.arg(QLatin1StringView(other))));
    };
    QVERIFY(isSame("127.0.0.1", "[::ffff:127.0.0.1]"));
    QVERIFY(isSame("[::ffff:7f00:1]", "localhost"));
    QVERIFY(isSame("[0:0:0:0:0:0:0:1]", "[::1]"));
    QVERIFY(!isSame("127.0.0.1", "[::ffff:127.0.0.2]"));
}

void LockLinkTest::findsTheSavedConnection()
{
    SavedConnections book;
    SavedConnection saved;
    saved.id = QStringLiteral("1");
    saved.name = QStringLiteral("shop");
    saved.specs = specsOf(QStringLiteral("redis://ops@shop:7000/4"));
    book.put(saved);
    const LockLink link = lockLink(specsOf(QStringLiteral("redis://shop:7000/1")), 1, "k");
    QVERIFY(savedFor(link, book));
    QCOMPARE(savedFor(link, book)->name, QStringLiteral("shop"));
    // Another port, or the same address without TLS, is another server.
    QVERIFY(!savedFor(lockLink(specsOf(QStringLiteral("redis://shop:7001")), 0, {}), book));
    QVERIFY(!savedFor(lockLink(specsOf(QStringLiteral("rediss://shop:7000")), 0, {}), book));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockLinkTest)
#include "tst_locklink.moc"
