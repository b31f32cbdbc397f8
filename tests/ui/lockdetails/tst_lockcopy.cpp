// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "lockdetails/lockcopy.h"

#include <QTest>

using namespace lockscope;

/// The commands that are copied for a shell fit the key.
class LockCopyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachTypeIsReadAsWhatItIs_data();
    void eachTypeIsReadAsWhatItIs();
    void releasedAsItsLibraryWould_data();
    void releasedAsItsLibraryWould();
    void whatNoLibraryKnowsIsOnlyRead();
    void aSharedLockIsOnlyRead();
};

void LockCopyTest::eachTypeIsReadAsWhatItIs_data()
{
    QTest::addColumn<KeyType>("type");
    QTest::addColumn<QString>("command");
    QTest::newRow("string") << KeyType::String << QStringLiteral("GET k");
    QTest::newRow("hash") << KeyType::Hash << QStringLiteral("HGETALL k");
    QTest::newRow("list") << KeyType::List << QStringLiteral("LRANGE k 0 -1");
    QTest::newRow("set") << KeyType::Set << QStringLiteral("SMEMBERS k");
    QTest::newRow("sorted set") << KeyType::SortedSet << QStringLiteral("ZRANGE k 0 -1 WITHSCORES");
    QTest::newRow("other") << KeyType::Other << QStringLiteral("TYPE k");
}

void LockCopyTest::eachTypeIsReadAsWhatItIs()
{
    QFETCH(KeyType, type);
    QFETCH(QString, command);
    LockRecord record;
    record.key = "k";
    record.type = type;
    const QStringList lines = lockRedisCliText(record, {}).split(QLatin1Char('\n'));
    QCOMPARE(lines.at(0), QStringLiteral("redis-cli -n 0 ") + command);
    QCOMPARE(lines.at(1), QStringLiteral("redis-cli -n 0 PTTL k"));
}

void LockCopyTest::releasedAsItsLibraryWould_data()
{
    QTest::addColumn<QByteArray>("family");
    QTest::addColumn<KeyType>("type");
    QTest::newRow("plain") << QByteArray("plain") << KeyType::String;
    QTest::newRow("a string that no library knows") << QByteArray() << KeyType::String;
    QTest::newRow("redisson") << QByteArray("redisson") << KeyType::Hash;
}

void LockCopyTest::releasedAsItsLibraryWould()
{
    QFETCH(QByteArray, family);
    QFETCH(KeyType, type);
    const FamilyRegistry& registry = FamilyRegistry::instance();
    LockRecord record;
    record.key = "k";
    record.token = "the-token";
    record.type = type;
    record.family = family.isEmpty() ? FamilyId::None : registry.byName(family);
    const LockFamily& library = registry.family(registry.byName(family.isEmpty() ? QByteArray("plain") : family));
    const QString text = lockRedisCliText(record, {});
    QString script = QString::fromUtf8(library.releaseRecipe().luaSource);
    script.replace(QLatin1Char('\''), QStringLiteral("'\\''"));
    const QString start
        = QStringLiteral("EVAL '%1' %2 k ").arg(script, QString::number(library.releaseKeys("k").size()));
    QVERIFY2(text.contains(start), qPrintable(text));
    QVERIFY(text.contains(QStringLiteral(" the-token 0")));
}

void LockCopyTest::whatNoLibraryKnowsIsOnlyRead()
{
    LockRecord record;
    record.key = "k";
    record.token = "the-token";
    record.type = KeyType::Hash;
    QVERIFY(!lockRedisCliText(record, {}).contains(QStringLiteral("EVAL")));
}

void LockCopyTest::aSharedLockIsOnlyRead()
{
    LockRecord record;
    record.key = "k";
    record.token = "a";
    record.type = KeyType::SortedSet;
    record.family = FamilyRegistry::instance().byName("symfony");
    QVERIFY(lockRedisCliText(record, {}).contains(QStringLiteral("EVAL")));
    const std::vector<LockHolder> holders { { "a" }, { "b" } };
    record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(holders));
    QVERIFY(!lockRedisCliText(record, {}).contains(QStringLiteral("EVAL")));
}

QTEST_GUILESS_MAIN(LockCopyTest)
#include "tst_lockcopy.moc"
