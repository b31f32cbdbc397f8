// SPDX-License-Identifier: GPL-3.0-or-later

// Recall and precision of `list` on the labelled keys in tests/core/families/corpus.
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/ruleexamples.h"
#include "support/testsupport.h"

#include <QDateTime>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace lockscope;

class CliLabelledKeysTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void recallAndPrecisionHold_data();
    void recallAndPrecisionHold();
    void samplingLosesNoLock_data() { recallAndPrecisionHold_data(); }
    void samplingLosesNoLock();
    void losingItsTtlHidesNoLock_data() { recallAndPrecisionHold_data(); }
    void losingItsTtlHidesNoLock();
    void samplingLosesNoRuleExample();
    void cachedFlagsAndIdentifiersAreNotListed();
};

namespace {

QString labelledTime(const QString& form, qint64 ms)
{
    constexpr qint64 ticksBefore1970 = 621'355'968'000'000'000;
    constexpr qint64 uuidTicksBefore1970 = 0x01b21dd213814000;
    const QString uuid = QString::number(ms * 10'000 + uuidTicksBefore1970, 16);
    const QHash<QString, QString> forms { { QStringLiteral("s"), QString::number(ms / 1000) },
        { QStringLiteral("ms"), QString::number(ms) }, { QStringLiteral("ns"), QString::number(ms * 1'000'000) },
        { QStringLiteral("us"), QString::number(ms * 1000) },
        { QStringLiteral("f"), QString::number(double(ms) / 1000, 'f', 7) },
        { QStringLiteral("ticks"), QString::number(ms * 10'000 + ticksBefore1970) },
        { QStringLiteral("iso"), QDateTime::fromMSecsSinceEpoch(ms).toUTC().toString(Qt::ISODateWithMs) },
        { QStringLiteral("uuid1hex"),
            uuid.right(8) + uuid.mid(3, 4) + u'1' + uuid.left(3) + QStringLiteral("9a3c02425e3a9c11") } };
    return forms.value(form);
}

/// A string, `{"base64": …}`, or `{"time": …}` with placeholders such as `<ms+30>`, in seconds from now.
QByteArray labelledBytes(const QJsonValue& value)
{
    if (value.isString())
        return value.toString().toUtf8();
    if (value[u"base64"].isString())
        return QByteArray::fromBase64(value[u"base64"].toString().toLatin1());
    static const QRegularExpression placeholder(QStringLiteral("<([a-z0-9]+)([+-][0-9]+)(?:/[0-9a-f]{12})?>"));
    QString text = value[u"time"].toString();
    for (auto match = placeholder.match(text); match.hasMatch(); match = placeholder.match(text)) {
        const qint64 ms = QDateTime::currentMSecsSinceEpoch() + match.captured(2).toLongLong() * 1000;
        text.replace(match.capturedStart(), match.capturedLength(), labelledTime(match.captured(1), ms));
    }
    return text.toUtf8();
}

void createLabelledKey(CliFixture& cli, const QJsonObject& row)
{
    const QJsonArray setup = row[u"setup"].toArray();
    for (const auto& command : setup) {
        QByteArrayList arguments;
        const QJsonArray words = command.toArray();
        for (const auto& word : words)
            arguments.append(labelledBytes(word));
        cli.ask(arguments);
    }
    // Short TTLs must outlast the test on a loaded machine.
    const QByteArray key = labelledBytes(row[u"key"]);
    if (const qint64 ttl = cli.ask({ "TTL", key }).toLongLong(); ttl >= 0 && ttl < 100)
        cli.ask({ "EXPIRE", key, "100" });
}

QSet<QByteArray> listedLockKeys(const CliResult& result)
{
    QSet<QByteArray> keys;
    const QJsonArray locks = result.json().value(u"locks").toArray();
    for (const auto& entry : locks) {
        const QJsonObject lock = entry.toObject();
        keys.insert(lock[u"key"].isString() ? lock[u"key"].toString().toUtf8()
                                            : QByteArray::fromBase64(lock[u"key_base64"].toString().toLatin1()));
    }
    return keys;
}

void verifyFoundAmongCacheKeys(CliFixture& cli, const QSet<QByteArray>& locks)
{
    for (const char* prefix : { "cache", "user", "session" })
        cli.ask({ "DEBUG", "POPULATE", "10000", prefix, "100" });
    for (const char* policy : { "noeviction", "allkeys-lru" }) {
        cli.ask({ "CONFIG", "SET", "maxmemory-policy", policy });
        const CliResult sampled = cli.run({ QStringLiteral("list"), QStringLiteral("--json") });
        QVERIFY(sampled.json().value(u"sampled_out").toInt() > 25'000);
        // A lock with a short TTL can expire on a loaded machine.
        QSet<QByteArray> lost = locks - listedLockKeys(sampled);
        lost.removeIf([&cli](const QByteArray& key) { return cli.ask({ "EXISTS", key }).toInt() == 0; });
        QCOMPARE(lost.values(), QByteArrayList());
    }
}

} // namespace

void CliLabelledKeysTest::recallAndPrecisionHold_data()
{
    QTest::addColumn<int>("mostMissed");
    QTest::addColumn<int>("mostFalse");
    QTest::newRow("products.jsonl") << 1 << 0;
    QTest::newRow("more-products.jsonl") << 1 << 0;
    QTest::newRow("held-out.jsonl") << 1 << 0;
    QTest::newRow("popular-a.jsonl") << 2 << 1;
    QTest::newRow("popular-b.jsonl") << 1 << 0;
    QTest::newRow("popular-c.jsonl") << 2 << 1;
    QTest::newRow("popular-d.jsonl") << 1 << 0;
    QTest::newRow("popular-e.jsonl") << 3 << 1;
    QTest::newRow("popular-f.jsonl") << 3 << 0;
    QTest::newRow("popular-g.jsonl") << 5 << 1; // the raised TTL hides one lock that stores its deadline
}

void CliLabelledKeysTest::recallAndPrecisionHold()
{
    QFETCH(int, mostMissed);
    QFETCH(int, mostFalse);
    QFile file(sourceDir("/tests/core/families/corpus/") + QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(file.open(QIODevice::ReadOnly));
    CliFixture cli(cliPath());
    QList<QJsonObject> rows;
    QByteArrayList exists { "EXISTS" };
    while (!file.atEnd()) {
        rows.append(QJsonDocument::fromJson(file.readLine()).object());
        createLabelledKey(cli, rows.constLast());
        exists.append(labelledBytes(rows.constLast()[u"key"]));
    }
    QVERIFY(rows.size() > 40);
    QCOMPARE(cli.ask(exists).toLongLong(), rows.size());
    const QSet<QByteArray> listed = listedLockKeys(cli.run({ QStringLiteral("list"), QStringLiteral("--json") }));
    QByteArrayList missed;
    QByteArrayList falsePositives;
    for (const QJsonObject& row : std::as_const(rows)) {
        const QByteArray key = labelledBytes(row[u"key"]);
        const bool isLock = row[u"is_lock"].toBool();
        if (!row[u"arguable"].toBool() && isLock != listed.contains(key))
            (isLock ? missed : falsePositives).append(key);
    }
    QVERIFY2(falsePositives.size() <= mostFalse, falsePositives.join(", ").constData());
    QVERIFY2(missed.size() <= mostMissed, missed.join(", ").constData());
}

void CliLabelledKeysTest::samplingLosesNoLock()
{
    QFile file(sourceDir("/tests/core/families/corpus/") + QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(file.open(QIODevice::ReadOnly));
    CliFixture cli(cliPath());
    while (!file.atEnd())
        createLabelledKey(cli, QJsonDocument::fromJson(file.readLine()).object());
    const QSet<QByteArray> alone = listedLockKeys(cli.run({ QStringLiteral("list"), QStringLiteral("--json") }));
    QVERIFY(alone.size() > 10);
    verifyFoundAmongCacheKeys(cli, alone);
}

void CliLabelledKeysTest::samplingLosesNoRuleExample()
{
    CliFixture cli(cliPath());
    QSet<QByteArray> locks;
    for (const RuleExample& example : ruleExamples) {
        cli.ask({ "SET", example.key, example.value });
        if (example.ttlSeconds >= 0)
            cli.ask({ "EXPIRE", example.key, QByteArray::number(example.ttlSeconds) });
        if (example.verdict == Verdict::Lock)
            locks.insert(example.key);
    }
    verifyFoundAmongCacheKeys(cli, locks);
}

void CliLabelledKeysTest::cachedFlagsAndIdentifiersAreNotListed()
{
    CliFixture cli(cliPath());
    cli.ask({ "EVAL",
        "for i = 1, 200 do"
        " redis.call('SET', 'export:' .. i, '1', 'EX', 600)"
        " redis.call('SET', 'backup:' .. i, redis.sha1hex('b' .. i), 'EX', 3600)"
        " redis.call('SET', 'payment:' .. i, 'locked', 'EX', 3600)"
        " redis.call('SET', 'booth:' .. i, '{\"holder\":\"ann\"}', 'EX', 600)"
        " redis.call('SET', 'rebuild:' .. i, '1', 'EX', i < 3 and 600 or 86400)"
        " redis.call('SET', 'login_lock:' .. i, '1', 'EX', i < 3 and 200 or 3600)"
        " redis.call('SET', 'order:' .. i, redis.sha1hex('o' .. i), 'EX', 900)"
        " end",
        "0" });
    cli.ask({ "SET", "flush:orders", "1", "EX", "600" });
    for (const char* policy : { "noeviction", "allkeys-lru" }) {
        cli.ask({ "CONFIG", "SET", "maxmemory-policy", policy });
        const CliResult result = cli.run({ QStringLiteral("list"), QStringLiteral("--json") });
        QCOMPARE(listedLockKeys(result).values(), QByteArrayList { "flush:orders" });
    }
}

void CliLabelledKeysTest::losingItsTtlHidesNoLock()
{
    QFile file(sourceDir("/tests/core/families/corpus/") + QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(file.open(QIODevice::ReadOnly));
    CliFixture cli(cliPath());
    while (!file.atEnd())
        createLabelledKey(cli, QJsonDocument::fromJson(file.readLine()).object());
    QSet<QByteArray> listed = listedLockKeys(cli.run({ QStringLiteral("list"), QStringLiteral("--json") }));
    listed.removeIf([&cli](const QByteArray& key) { return cli.ask({ "PERSIST", key }) != "1"; });
    QVERIFY(listed.size() > 5);
    const CliResult after = cli.run({ QStringLiteral("list"), QStringLiteral("--json"), QStringLiteral("--possible") });
    QCOMPARE((listed - listedLockKeys(after)).values(), QByteArrayList());
}

QTEST_GUILESS_MAIN(CliLabelledKeysTest)
#include "tst_clilabelledkeys.moc"
