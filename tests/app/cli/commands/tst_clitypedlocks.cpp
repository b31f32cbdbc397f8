// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QFile>
#include <QJsonArray>
#include <QTest>

namespace lockscope {

/// What the program shows of a key or a token can be typed back.
class CliTypedLocksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysInEveryForm();
    void aHeldKeyIsNotTakenUnderAnotherSpelling();
    void shortenedKeysAreFound();
    void patternsAsTheyAreShown();
    void tokensInEveryForm();
    void tokensOfFiles_data();
    void tokensOfFiles();
    void aTokenThatFitsNobodyIsRefused();

private:
    CliFixture m_cli { cliPath() };

    CliResult run(const QStringList& arguments)
    {
        return m_cli.run(QStringList { QStringLiteral("--uri"), m_cli.uri() } + arguments);
    }
    /// The one lock of `list --json`.
    QJsonObject listed()
    {
        return run({ QStringLiteral("list"), QStringLiteral("--json") })
            .json()
            .value(QStringLiteral("locks"))
            .toArray()
            .first()
            .toObject();
    }
};

static const QByteArray uuid = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

void CliTypedLocksTest::keysInEveryForm()
{
    m_cli.ask({ "FLUSHALL" });
    const QByteArray key = "lock:\xff\x01 caf\xC3\xA9";
    m_cli.ask({ "SET", key, uuid, "PX", "600000" });
    const QStringList forms { displayText(key), redisCliQuoted(key),
        listed().value(QStringLiteral("key_base64")).toString() };
    for (const QString& form : forms) {
        const CliResult shown = run({ QStringLiteral("show"), form });
        QVERIFY2(shown.status == 0 && shown.out.contains(uuid), qPrintable(form + QString::fromUtf8(shown.err)));
        const CliResult extended = run({ QStringLiteral("extend"), form, QStringLiteral("--token"),
            QString::fromLatin1(uuid), QStringLiteral("--ttl"), QStringLiteral("500s") });
        QVERIFY2(extended.status == 0, extended.err.constData());
        const CliResult planned = run({ QStringLiteral("force-release"), form, QStringLiteral("--any-token"),
            QStringLiteral("--dry-run"), QStringLiteral("--json") });
        QVERIFY2(planned.out.contains("would_release"), planned.out.constData());
    }
    QCOMPARE(
        run({ QStringLiteral("release"), forms.first(), QStringLiteral("--token"), QString::fromLatin1(uuid) }).status,
        0);
    QCOMPARE(m_cli.ask({ "DBSIZE" }), QByteArray("0"));
}

void CliTypedLocksTest::aHeldKeyIsNotTakenUnderAnotherSpelling()
{
    m_cli.ask({ "FLUSHALL" });
    m_cli.ask({ "SET", "lock:\x01", uuid, "PX", "600000" });
    QCOMPARE(run({ QStringLiteral("acquire"), QStringLiteral("lock:\\x01") }).status, 1);
    QCOMPARE(m_cli.ask({ "DBSIZE" }), QByteArray("1"));
    // Exact bytes win: a lock that is really called so is another one.
    m_cli.ask({ "SET", "lock:\\x01", "other", "PX", "600000" });
    const CliResult shown = run({ QStringLiteral("show"), QStringLiteral("lock:\\x01") });
    QVERIFY2(shown.out.contains("other"), shown.out.constData());
}

void CliTypedLocksTest::shortenedKeysAreFound()
{
    m_cli.ask({ "FLUSHALL" });
    const QByteArray key = "lock:" + QByteArray(150, 'a') + ":[7]";
    m_cli.ask({ "SET", key, uuid, "PX", "600000" });
    const CliResult list = run({ QStringLiteral("list") });
    const QByteArray form = list.out.split('\n').value(1).simplified().split(' ').value(1);
    QVERIFY2(form.contains("\xE2\x80\xA6"), list.out.constData());
    QVERIFY2(list.err.contains("\xE2\x80\xA6") && list.err.contains("show KEY"), list.err.constData());
    const CliResult shown = run({ QStringLiteral("show"), QString::fromUtf8(form) });
    QVERIFY2(shown.status == 0 && shown.out.contains(key), shown.err.constData());
    m_cli.ask({ "SET", "lock:" + QByteArray(160, 'a') + ":[7]", uuid, "PX", "600000" });
    const CliResult two = run({ QStringLiteral("show"), QString::fromUtf8(form) });
    QVERIFY2(two.status == 2 && two.err.contains("list --json"), two.err.constData());
}

void CliTypedLocksTest::patternsAsTheyAreShown()
{
    m_cli.ask({ "FLUSHALL" });
    m_cli.ask({ "SET", "lock:\xff:1", uuid, "PX", "600000" });
    for (const char* pattern : { "lock:\\xff:*", "\"lock:\\xff:*\"" }) {
        const CliResult listed
            = run({ QStringLiteral("list"), QStringLiteral("--match"), QString::fromLatin1(pattern) });
        QVERIFY2(listed.out.contains(uuid.first(8)), listed.out.constData());
    }
}

void CliTypedLocksTest::tokensInEveryForm()
{
    const QByteArray token = "ADDED:2018-10-26T06:00:00.012Z@billing-7d9c5b-xk2p1\x01";
    const QStringList forms { displayText(token), redisCliQuoted(token), QLatin1Char('#') + tokenFingerprint(token),
        displayText(token, 44) };
    for (const QString& form : forms) {
        m_cli.ask({ "SET", "lock:a", token, "PX", "600000" });
        const CliResult extended = run({ QStringLiteral("extend"), QStringLiteral("lock:a"), QStringLiteral("--token"),
            form, QStringLiteral("--ttl"), QStringLiteral("700s") });
        QVERIFY2(extended.status == 0, qPrintable(form + QString::fromUtf8(extended.err)));
        QCOMPARE(
            run({ QStringLiteral("release"), QStringLiteral("lock:a"), QStringLiteral("--token"), form }).status, 0);
        m_cli.ask({ "SET", "lock:a", token, "PX", "600000" });
        const CliResult forced = run({ QStringLiteral("force-release"), QStringLiteral("lock:a"),
            QStringLiteral("--expect-token"), form, QStringLiteral("--reason"), QStringLiteral("pod gone"),
            QStringLiteral("--yes"), QStringLiteral("--watch-after"), QStringLiteral("0") });
        QVERIFY2(forced.status == 0, forced.out.constData());
        QCOMPARE(m_cli.ask({ "EXISTS", "lock:a" }), QByteArray("0"));
    }
}

void CliTypedLocksTest::tokensOfFiles_data()
{
    QTest::addColumn<QStringList>("options");
    QTest::newRow("text") << QStringList();
    QTest::newRow("JSON") << QStringList { QStringLiteral("--json") };
}

/// `acquire KEY > FILE`, and FILE given back.
void CliTypedLocksTest::tokensOfFiles()
{
    QFETCH(QStringList, options);
    m_cli.ask({ "FLUSHALL" });
    const QString path = m_cli.path(QStringLiteral("token"));
    const CliResult taken = run(QStringList { QStringLiteral("acquire"), QStringLiteral("lock:a") } + options);
    QCOMPARE(taken.status, 0);
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    file.write(taken.out);
    file.close();
    const QStringList given { QStringLiteral("lock:a"), QStringLiteral("--token-file"), path };
    QCOMPARE(
        run(QStringList { QStringLiteral("extend"), QStringLiteral("--ttl"), QStringLiteral("900s") } + given).status,
        0);
    QCOMPARE(run(QStringList { QStringLiteral("release") } + given).status, 0);
    // It can also be taken again with it.
    QCOMPARE(run(QStringList { QStringLiteral("acquire") } + given).status, 0);
    QCOMPARE(run(QStringList { QStringLiteral("release") } + given).status, 0);
    // Without a byte-order mark, the bytes are the token's own, even if they resemble UTF-16.
    const QByteArray wide("w\0o\0r\0k\0e\0r\0", 12);
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    file.write(wide);
    file.close();
    m_cli.ask({ "SET", "lock:a", wide, "PX", "600000" });
    QCOMPARE(run(QStringList { QStringLiteral("release") } + given).status, 0);
    // A blank behind it was typed there by somebody.
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    file.write(uuid + " \n");
    file.close();
    m_cli.ask({ "SET", "lock:a", uuid, "PX", "600000" });
    QCOMPARE(run(QStringList { QStringLiteral("release") } + given).status, 0);
    const CliResult told = run(QStringList { QStringLiteral("acquire") } + given);
    QVERIFY2(told.err.contains("a space"), told.err.constData());
}

void CliTypedLocksTest::aTokenThatFitsNobodyIsRefused()
{
    m_cli.ask({ "FLUSHALL" });
    m_cli.ask({ "SET", "lock:a", uuid, "PX", "600000" });
    for (const char* wrong : { "other", "#00000000", "#7c9", "7c9e6679\xE2\x80\xA6nothing" })
        QCOMPARE(run({ QStringLiteral("release"), QStringLiteral("lock:a"), QStringLiteral("--token"),
                         QString::fromUtf8(wrong) })
                     .status,
            1);
    QCOMPARE(m_cli.ask({ "EXISTS", "lock:a" }), QByteArray("1"));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliTypedLocksTest)
#include "tst_clitypedlocks.moc"
