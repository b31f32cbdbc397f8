// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keycounter.h"

#include "support/testsupport.h"
#include "watch/state/similarkeys.h"

using namespace lockscope;

/// How many keys something is true of, and what names of one form tell.
class KeyTallyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachKeyCountsOnce();
    void aPassForgetsWhatItDidNotComeUpon();
    void theNamesStandForAll();
    void namesOfOneFormBelongTogether();
};

void KeyTallyTest::eachKeyCountsOnce()
{
    KeyCounter tally;
    for (int i = 0; i < 3; ++i) {
        tally.note("a");
        tally.note("b");
    }
    QCOMPARE(tally.count(), 2ULL);
    QCOMPARE(tally.names(), (QList<QByteArray> { "a", "b" }));
    tally.forget("a");
    tally.forget("never seen");
    QCOMPARE(tally.count(), 1ULL);
    QCOMPARE(tally.names(), QList<QByteArray> { "b" });
}

void KeyTallyTest::aPassForgetsWhatItDidNotComeUpon()
{
    KeyCounter tally;
    tally.note("gone");
    tally.beginPass();
    tally.note("there");
    QCOMPARE(tally.count(), 2ULL);
    tally.endPass();
    QCOMPARE(tally.names(), QList<QByteArray> { "there" });
    // What it came upon, and did not have to read.
    tally.beginPass();
    tally.confirm("there");
    tally.confirm("never noted");
    tally.endPass();
    QCOMPARE(tally.count(), 1ULL);
    // A pass that was given up says nothing.
    tally.beginPass();
    tally.beginPass();
    tally.note("there");
    tally.endPass();
    tally.endPass();
    QCOMPARE(tally.count(), 1ULL);
}

void KeyTallyTest::theNamesStandForAll()
{
    KeyCounter tally;
    for (int i = 0; i < 20; ++i)
        tally.note("page:" + QByteArray::number(i));
    tally.note("lock:a");
    for (int i = 20; i < 40; ++i)
        tally.note("page:" + QByteArray::number(i));
    QCOMPARE(tally.names().size(), KeyCounter::mostNames);
    QVERIFY(tally.names().contains("lock:a"));
}

void KeyTallyTest::namesOfOneFormBelongTogether()
{
    SimilarKeys company;
    company.noteLongLived("basket:17");
    QVERIFY(company.isLongLived("basket:4711"));
    QVERIFY(company.isLongLived("basket:b559c12e"));
    QVERIFY(!company.isLongLived("order:17"));
    QVERIFY(!company.isLongLived("basket:17:lines"));
}

QTEST_GUILESS_MAIN(KeyTallyTest)
#include "tst_keycounter.moc"
