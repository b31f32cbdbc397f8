// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/tokenmap.h"
#include "support/testseed.h"

#include <QHash>
#include <QRandomGenerator>
#include <QTest>

using namespace lockscope;

class TokenMapTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void agreesWithQHash();
    void aCopyIsIndependent();
    void equalHashesKeepTheirPositions();
};

void TokenMapTest::agreesWithQHash()
{
    constexpr quint32 tokens = 5000;
    QRandomGenerator random(testSeed());
    QHash<TokenPrint, int> expected;
    TokenMap<int> first;
    TokenMap<int> second;
    for (int i = 1; i <= 6000; ++i) {
        const TokenPrint token = random.bounded(tokens);
        expected.insert(token, i);
        (i <= 3000 ? first : second).insert(token, i);
    }

    first.insert(second);
    QCOMPARE(first.size(), expected.size());
    for (TokenPrint token = 0; token < tokens; ++token)
        QCOMPARE(first.value(token), expected.value(token));
}

void TokenMapTest::aCopyIsIndependent()
{
    TokenMap<int> original;
    QVERIFY(!original.find(1));
    original.insert(1, 10);

    TokenMap<int> copy = original;
    copy.insert(1, 11);
    copy.insert(2, 20);

    QCOMPARE(original.value(1), 10);
    QVERIFY(!original.find(2));
    QCOMPARE(copy.value(2), 20);
}

void TokenMapTest::equalHashesKeepTheirPositions()
{
    PositionIndex index;
    for (quint32 i = 0; i < 100; ++i)
        QCOMPARE(index.append(7), i);

    for (quint32 i = 0; i <= 100; ++i)
        QCOMPARE(index.find(7, [i](quint32 position) { return position == i; }), i < 100 ? i : PositionIndex::none);
}

QTEST_GUILESS_MAIN(TokenMapTest)
#include "tst_tokenmap.moc"
