// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrules.h"
#include "alerts/silencematch.h"
#include "support/awkwardbytes.h"
#include "support/testseed.h"
#include "table/filtersyntax.h"
#include "table/filterterms.h"
#include "table/lockfilter.h"

#include <QTest>

namespace lockscope {

class FilterSyntaxTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void validFilters_data();
    void validFilters();
    void invalidFilters_data();
    void invalidFilters();
    void storedFiltersKeepTheirMeaning_data();
    void storedFiltersKeepTheirMeaning();
    void generatedTermsMatchExactly();
    void anyTextParsesAndUpgrades();
    void silencesSelectOneRuleOrKey();

private:
    static constexpr SteadyTime now = SteadyTime() + std::chrono::hours(10);

    /// Held for two minutes, with ten seconds left.
    [[nodiscard]] static LockRecord lockOf(const QByteArray& key, const QByteArray& token = "web-3:41")
    {
        LockRecord lock;
        lock.key = key;
        lock.token = token;
        lock.firstSeen = now - std::chrono::minutes(2);
        lock.deadline = now + std::chrono::seconds(10);
        lock.renewals = 4;
        return lock;
    }
    [[nodiscard]] static bool matches(const QString& filter, const LockRecord& lock)
    {
        return LockFilter::parse(filter).accepts(lock, now);
    }
};

void FilterSyntaxTest::validFilters_data()
{
    QTest::addColumn<QString>("filter");
    QTest::addColumn<bool>("isMatch");
    for (const char* filter : { "held > 1m", "held >1m", "held> 1m", "HELD >= 2m", "held > 1 m", "held > 90 seconds",
             "held>1m59s", "held < 2 m 01 s", "held\u22651m", "ttl <= 10s", "!held < 1m", "lock:* and held > 1m",
             "lock:* && held>1m", "state: held", "holder : web", "holder := WEB-3:*", "holder == web-3:41",
             "key==lock:order:1", "key == \"lock:order:\"*", "key:=LOCK:order:1", "key==*order*", "renewals = 4",
             "renewals<5", "renewals >= 4", "db==0", "\"order\"", "held>1m order" })
        QTest::newRow(filter) << QString::fromUtf8(filter) << true;
    for (const char* filter :
        { "held > 3m", "held > 2 m 01 s", "ttl < 10s", "key==lock:order", "key==LOCK:order:1", "key==lock:order:?",
            "key==\"lock:*\"", "key:=order", "holder==web-3", "renewals<4", "waiters<5", "db==3", "\"held > 1m\"",
            "db:migrate", "ttl:cache:7", "host=web-1", "YWJjZA==", "Lock<Order>", "and", "OR*", "holder:{\"id\":1}" })
        QTest::newRow(filter) << QString::fromUtf8(filter) << false;
}

void FilterSyntaxTest::validFilters()
{
    QFETCH(const QString, filter);
    QFETCH(const bool, isMatch);
    QCOMPARE(LockFilter::parse(filter).errors(), QStringList());
    QCOMPARE(matches(filter, lockOf("lock:order:1")), isMatch);
    QCOMPARE(upgradedFilter(filter), filter);
}

void FilterSyntaxTest::invalidFilters_data()
{
    QTest::addColumn<QString>("filter");
    for (const char* filter : { "held>", "held > ", "held>soon", "!held>soon", "held>5x", "held>-1m", "held>>1m",
             "held=>1m", "held=1m", "held != 1m", "held:>1m", "held:5m", "helt>5m", "age > 5m", "Age>5m", "name == x",
             "renewals>many", "waiters>1.5", "state:foo", "state:", "state=held", "type:foo", "family:nosuch",
             "stuck:foo", "key:", "key=lock", "key>a", "holder=web", "holder!=web", "key==\"open", "\"open",
             "lock:*, held>1s", "lock:*,held>1s", "lock:*held>1s", "ttl<5s,held>1m", "lock:*,state:held", "a or b",
             "a || b", "a and", "and a", "not a", "! a", "a > b", "a , b", "(held>1m)", "-state:held", "> 1m" })
        QTest::newRow(filter) << QString::fromUtf8(filter);
}

void FilterSyntaxTest::invalidFilters()
{
    QFETCH(const QString, filter);
    QVERIFY(!LockFilter::parse(filter).errors().isEmpty());
    QVERIFY(!matches(filter, lockOf(filter.toUtf8()))); // not even as search text
    const AlertFileContents rules = parseAlertFile("[rule a]\nfilter = " + filter.toUtf8() + '\n');
    QCOMPARE(rules.faults.value(0).line, 2);
}

void FilterSyntaxTest::storedFiltersKeepTheirMeaning_data()
{
    QTest::addColumn<QString>("filter");
    QTest::addColumn<QByteArray>("key");
    const auto row = [](const char* filter, const char* key) {
        QTest::newRow(filter) << QString::fromUtf8(filter) << QByteArray(key);
    };
    row("ttl=5", "lock:ttl=5");
    row("key=a held>1m", "lock:key=a");
    row("lock or", "lock:order");
    row("*, job", "job:a,");
    row("key:a, job", "job:a,b");
    row("job !key=a", "job:1");
    row("job !family:removed", "job:1");
}

void FilterSyntaxTest::storedFiltersKeepTheirMeaning()
{
    QFETCH(const QString, filter);
    QFETCH(const QByteArray, key);
    const SilenceMatcher silence({ filter, 0, 1, {}, {} });
    const LockRecord lock = lockOf(key);
    const LockRecord other = lockOf("x");
    QVERIFY2(silence.covers(QStringLiteral("rule"), &lock, now), qPrintable(upgradedFilter(filter)));
    QVERIFY(!silence.covers(QStringLiteral("rule"), &other, now));
    const AlertFileContents rules = parseAlertFile("[rule a]\nfilter = " + filter.toUtf8() + '\n');
    // A rule with an invalid term is left out, so that it cannot stay silent unnoticed.
    const bool isValid = LockFilter::parse(filter).errors().isEmpty();
    QCOMPARE(rules.rejectedRules.isEmpty(), isValid);
    QVERIFY(!isValid || rules.rules.last().filter.accepts(lock, now));
}

void FilterSyntaxTest::generatedTermsMatchExactly()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 1000; ++round) {
        const QByteArray name = awkwardBytes(random);
        const QString both = exactKeyTerm(name) + u' ' + exactHolderTerm(name);
        const AlertFileContents rules = parseAlertFile("[rule a]\nfilter = " + both.toUtf8() + '\n');
        QVERIFY2(rules.faults.isEmpty(), qPrintable(both));
        QVERIFY2(rules.rules.last().filter.accepts(lockOf(name, name), now), qPrintable(both));
        const QString literal = holderPrefixTerm(name).section(QStringLiteral("=="), 1).chopped(1); // holder==LITERAL*
        QVERIFY2(matches(QStringLiteral("holder:") + literal, lockOf("k", 'x' + name + 'x')), qPrintable(both));
        const QByteArrayList others { name, name + '7', 'x' + name, name.toUpper(), name.toLower(), name.chopped(1),
            awkwardBytes(random) };
        for (const QByteArray& other : others) {
            const LockRecord lock = lockOf(other, other);
            QVERIFY2(matches(exactKeyTerm(name), lock) == (other == name), qPrintable(both));
            QVERIFY2(matches(exactHolderTerm(name), lock) == (other == name), qPrintable(both));
            QVERIFY2(matches(keyPrefixTerm(name), lock) == other.startsWith(name), qPrintable(both));
        }
        QVERIFY2(matches(keyPatternTerm(name + '*' + name), lockOf(name + "17" + name)), qPrintable(both));
    }
}

void FilterSyntaxTest::anyTextParsesAndUpgrades()
{
    const QByteArrayList pieces = awkwardPieces()
        + QByteArrayList { "key", "holder", "held", "ttl", "state", "stuck", "waiters", " and ", " not ", " ", " ",
              "1m", "9999999999999999999999", ":=", "!" };
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 5000; ++round) {
        QByteArray typed;
        for (int count = random.bounded(1, 7); count > 0; --count)
            typed += pieces[random.bounded(int(pieces.size()))];
        const QString upgraded = upgradedFilter(QString::fromUtf8(typed));
        (void)matches(QString::fromUtf8(typed), lockOf(typed));
        for (const FilterClause& clause : parseFilterClauses(upgraded))
            QVERIFY2(clause.error.isEmpty() || clause.isUnknownName, qPrintable(upgraded + u' ' + clause.error));
    }
}

void FilterSyntaxTest::silencesSelectOneRuleOrKey()
{
    const auto matcherOf = [](const char* match) {
        Silence silence { QString::fromLatin1(match), 0, 1, {}, {} };
        silence.selector = silenceSelector(silence.match, shippedAlertRules(), { "lock:order:1", "lock:*" }).value();
        return SilenceMatcher(silence);
    };
    const QString other = QStringLiteral("other");
    const LockRecord one = lockOf("lock:order:1");
    const LockRecord seventeen = lockOf("lock:order:17");
    const LockRecord namedLikeTheRule = lockOf("lock:lost-and-found");
    QVERIFY(matcherOf("lock:order:1").covers(other, &one, now));
    QVERIFY(!matcherOf("lock:order:1").covers(other, &seventeen, now));
    QVERIFY(matcherOf("lock:*").covers(other, &seventeen, now));
    QVERIFY(matcherOf("lost").covers(QStringLiteral("lost"), nullptr, now));
    QVERIFY(!matcherOf("lost").covers(other, &namedLikeTheRule, now));
    QVERIFY(!silenceSelector(QStringLiteral("held > soon"), {}, {}));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::FilterSyntaxTest)
#include "tst_filtersyntax.moc"
