// SPDX-License-Identifier: GPL-3.0-or-later

// Short cuts on the way to a verdict change none.
#include "families/declared/declaredfamily.h"
#include "families/declared/familyfile.h"
#include "families/declared/nameindex.h"
#include "families/familyregistry.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QRandomGenerator>

#include <deque>

using namespace lockscope;

class RecognitionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theIndexFindsWhatMatches();
    void tokensBeginAsTheirExpressionSays();
    void theOperatorsWordIsWeighedApart();
    void losingItsTtlNeverHidesALock();
    void defaultTokensAreAtLeastPossibleLocks();
};

namespace {

/// Some of these, one behind the other.
QByteArray pieced(QRandomGenerator& random, const QList<QByteArray>& pieces, int most)
{
    QByteArray text;
    for (int i = random.bounded(most + 1); i > 0; --i)
        text += pieces[random.bounded(int(pieces.size()))];
    return text;
}

QByteArray randomTextOf(QRandomGenerator& random, QByteArrayView alphabet, int size)
{
    QByteArray text;
    while (text.size() < size)
        text += alphabet[random.bounded(int(alphabet.size()))];
    return text;
}

} // namespace

void RecognitionTest::theIndexFindsWhatMatches()
{
    QRandomGenerator random(5);
    const QList<QByteArray> parts { "a", "b", "lock", ":", "*", "?", "[ab]", "<x>", "\\*", "\xc3" };
    std::deque<NamePattern> patterns;
    NameIndex index;
    while (patterns.size() < 200) {
        QString fault;
        const auto pattern = NamePattern::parse(pieced(random, parts, 5), fault);
        if (!pattern)
            continue;
        patterns.push_back(*pattern);
        index.add(quint8(patterns.size() - 1), patterns.back());
    }
    const QList<QByteArray> pieces { "a", "b", "lock", ":", "*", "\xc3", QByteArray(1, '\0') };
    for (int i = 0; i < 3000; ++i) {
        const QByteArray name = pieced(random, pieces, 5);
        const NameIndex::Owners owners = index.ownersOf(name);
        for (size_t owner = 0; owner < patterns.size(); ++owner)
            QCOMPARE(owners.test(owner), patterns[owner].matches(name));
        QVERIFY(!owners.test(patterns.size()));
    }
}

void RecognitionTest::tokensBeginAsTheirExpressionSays()
{
    const QList<QByteArray> expressions { "ADDED:.+", "\\d+:0", "[ab]?c*", "(?i)x|yz", "a\\B.b", "\\ba+",
        "(?=..)[a-c]+", ".*z", "(a|)b", "\\x00.", "[^a]{2}" };
    const QList<QByteArray> pieces { "a", "b", "c", "x", "X", "y", "z", "ADDED:", "0", "7:", ":0",
        QByteArray(1, '\0') };
    QRandomGenerator random(6);
    int tokens = 0;
    for (const QByteArray& expression : expressions) {
        const FamilyFileContents file = parseFamilyFile(
            "[family f]\nkey = k*\ntoken = /" + expression + "/\nlength = 0-100\n", QStringLiteral("f"));
        QCOMPARE(file.families.size(), size_t(1));
        const FamilyDeclaration& family = file.families.front();
        const DeclaredFamily declared(family);
        for (int i = 0; i < 500; ++i) {
            const QByteArray token = pieced(random, pieces, 4);
            const bool matches = family.token.expression->match(QString::fromLatin1(token)).hasMatch();
            const QByteArray about = expression + " and " + token.toHex();
            QVERIFY2((declared.recognise({ "k1", token, 1000 }).confidence > 0) == matches, about.constData());
            tokens += matches ? 1 : 0;
        }
    }
    QVERIFY(tokens > 100);
}

void RecognitionTest::theOperatorsWordIsWeighedApart()
{
    const QList<QByteArray> names { "lock", ":", "order", "7", "mutex", "session", "count", "redlock", "_lock",
        "semaphore", "{", "}", "timeout" };
    const QList<QByteArray> values { "", "1", "-3", "5000000000", "f47ac10b-58cc-4372-a567-000000000012", "host:4711",
        "{\"a\":1}", "\"abcdefghijklmnop\"", "\"7\"", "abcdefghijklmnopqrst", "false",
        "0123456789abcdef0123456789abcdef", "some words here" };
    const FamilyRegistry& registry = FamilyRegistry::builtIn();
    QRandomGenerator random(8);
    int changed = 0;
    for (int i = 0; i < 5000; ++i) {
        KeySample sample { pieced(random, names, 5), values[random.bounded(int(values.size()))],
            random.bounded(3) == 0 ? -1 : 30'000 };
        const Verdict own = registry.recognise(sample).own;
        sample.explicitMatch = true;
        const FamilyMatch named = registry.recognise(sample);
        QCOMPARE(named.own, named.id == FamilyId::None ? Verdict::None : own);
        changed += verdictAt(named.recognition.confidence) != own ? 1 : 0;
    }
    QVERIFY(changed > 100);
}

void RecognitionTest::losingItsTtlNeverHidesALock()
{
    const QList<QByteArray> names { "lock", ":", ":", "_", "order", "7", "mutex", "config", "state", "metrics", "cron",
        "running", "flush", "leader", "session", "cache", "login", "owner", "bull:q:1:lock", "l:", "arq:in-progress:" };
    const QList<QByteArray> values { "", "1", "true", "locked", "running", "913544", "1798000060000", "1798000900",
        "f47ac10b-58cc-4372-a567-000000000012", "web-1:4711", "worker-3", "{\"locked_by\":\"ann\"}",
        "\"f47ac10b-58cc-4372-a567-000000000012\"", "0123456789abcdef0123456789abcdef", "held by ann", "dcxlxoeb1ie" };
    const QList<qint64> ttls { 500, 30'000, 60'000, 290'000, 900'000, 7'000'000, 86'400'000 };
    const FamilyRegistry& registry = FamilyRegistry::builtIn();
    QRandomGenerator random(testSeed());
    int listed = 0;
    for (int i = 0; i < 5000; ++i) {
        KeySample sample { pieced(random, names, 5), values[random.bounded(int(values.size()))],
            ttls[random.bounded(int(ttls.size()))] };
        sample.serverMs = 1'798'000'000'000;
        if (verdictAt(registry.recognise(sample).recognition.confidence) != Verdict::Lock)
            continue;
        ++listed;
        const QByteArray about = sample.key + " = " + sample.value + ", " + QByteArray::number(sample.ttlMs);
        sample.ttlMs = -1;
        QVERIFY2(registry.recognise(sample).id != FamilyId::None
                || registry.recogniseWithLostTtl(sample).own == Verdict::Possible,
            about.constData());
    }
    QVERIFY(listed > 500);
}

void RecognitionTest::defaultTokensAreAtLeastPossibleLocks()
{
    const QByteArray digits = "0123456789";
    const QByteArray small = "abcdefghijklmnopqrstuvwxyz";
    const QByteArray letters = small + small.toUpper();
    struct Format {
        QByteArray alphabet;
        int size;
    };
    // Verrou, go-zero, Laravel, redis-plus-plus, nanoid, bsm/redislock, and hexadecimal tokens.
    const QList<Format> formats { { digits + small, 10 }, { digits + small, 11 }, { digits + small, 12 },
        { letters, 16 }, { digits + letters, 16 }, { digits + letters, 20 }, { digits + letters + "-_", 21 },
        { digits + letters + "-_", 22 }, { digits + "abcdef", 32 }, { digits + "abcdef", 40 } };
    const QList<QByteArray> names { "send-newsletter", "account.alice", "order.processing.42", "volume-7", "payouts" };
    QRandomGenerator random(testSeed());
    for (int i = 0; i < 5000; ++i) {
        const Format& format = formats[random.bounded(int(formats.size()))];
        const KeySample sample { names[random.bounded(int(names.size()))],
            randomTextOf(random, format.alphabet, format.size), 1 + random.bounded(30'000) };
        bool isNumber = false;
        (void)sample.value.toLongLong(&isNumber); // a few in a million are digits only
        QVERIFY2(isNumber || FamilyRegistry::builtIn().recognise(sample).own != Verdict::None,
            QByteArray(sample.key + " = " + sample.value).constData());
    }
}

QTEST_GUILESS_MAIN(RecognitionTest)
#include "tst_recognition.moc"
