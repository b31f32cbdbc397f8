// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/search/querymatcher.h"
#include "base/text/globpattern.h"
#include "recording/search/recordingsearch.h"
#include "support/testseed.h"
#include "support/writtenrecording.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;

namespace {

LockMatch searchedLock(const QueryMatcher& matcher, const QByteArray& key, bool isLock = true)
{
    return { .key = key, .fit = matcher.query().fit(key), .isLock = isLock };
}

QByteArray searchedKeys(const QList<LockMatch>& matches)
{
    QByteArrayList keys;
    for (const LockMatch& match : matches)
        keys += match.key;
    const auto repeated = std::unique(keys.begin(), keys.end());
    keys.resize(repeated - keys.begin());
    return keys.join(' ');
}

} // namespace

/// The search for a key, a pattern or a name, without a server.
class NameSearchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNameFitsWordsBeforeSubstrings_data();
    void aNameFitsWordsBeforeSubstrings();
    void everySpellingFindsEveryOther();
    void substringsCountOnlyWithoutWords();
    void aKeyThatIsSeenIsNoName();
    void aHashFieldIsAName();
    void manyMatchesDisplaceNoHeldLock();
    void theWholeRecordingIsSearched();
};

void NameSearchTest::aNameFitsWordsBeforeSubstrings_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<int>("fit");
    const auto row = [](const char* name, const char* key, NameFit fit) {
        QTest::addRow("%s in %s", name, key) << QByteArray(name) << QByteArray(key) << int(fit);
    };
    row("weekly-invoice", "job-lock:default:weeklyInvoice", NameFit::Words);
    row("weeklyinvoice", "WEEKLY_INVOICE_7", NameFit::Words);
    row("SyncAccount", "overlap:App\\Jobs\\SyncAccount:42", NameFit::Words);
    row("server", "HTTPServerLock", NameFit::Words);
    row("order", "order42", NameFit::Words);
    row("日报", "lock:日报:1", NameFit::Words);
    row("192.0.2.17", "limit:192.0.2.17", NameFit::Words);
    row("192.0.2.17", "limit:192.0.21.7", NameFit::None);
    row("192.0.2.17", "limit:192.0.2.170", NameFit::Substring);
    row("invoice", "lock:invoices", NameFit::Substring);
    row("invoice", "invoices:invoice", NameFit::Words);
    row("guidebook", "_lockguidebook:detail", NameFit::Substring);
    row("invoice-weekly", "weekly-invoice", NameFit::None);
    row("::", "a::b", NameFit::None);
}

void NameSearchTest::aNameFitsWordsBeforeSubstrings()
{
    QFETCH(const QByteArray, name);
    QFETCH(const QByteArray, key);
    QFETCH(const int, fit);
    QCOMPARE(int(NameQuery(name).fit(key)), fit);
    QVERIFY(fit == int(NameFit::None) || globMatches(NameQuery(name).serverGlob(), key));
}

void NameSearchTest::everySpellingFindsEveryOther()
{
    QRandomGenerator random(testSeed());
    const auto spelled = [&random](const QByteArrayList& words) {
        const QByteArray separator = QByteArrayList { "", "-", "_", ":", ".", " " }.at(random.bounded(6));
        QByteArrayList parts;
        for (const QByteArray& word : words) {
            parts += separator.isEmpty() ? QByteArray(word.left(1).toUpper() + word.mid(1))
                : random.bounded(2) == 0 ? word
                                         : word.toUpper();
        }
        return parts.join(separator);
    };
    for (int round = 0; round < 2000; ++round) {
        QByteArrayList words(random.bounded(1, 4));
        for (QByteArray& word : words) {
            for (int letters = random.bounded(2, 9); letters > 0; --letters)
                word += char('a' + random.bounded(26));
        }
        const QByteArray name = spelled(words);
        const QByteArray key = "lock:" + spelled(words) + ":7";
        QVERIFY2(NameQuery(name).fit(key) == NameFit::Words && globMatches(NameQuery(name).serverGlob(), key),
            QByteArray(name + " in " + key).constData());
        QByteArray noise(random.bounded(12), 0);
        std::ranges::generate(noise, [&random] { return char(random.bounded(256)); });
        QCOMPARE(NameQuery(noise).fit(noise), NameQuery(noise).isEmpty() ? NameFit::None : NameFit::Words);
    }
}

void NameSearchTest::substringsCountOnlyWithoutWords()
{
    QueryMatcher matcher(LockQuery::ofArgument("invoice"));
    QCOMPARE(matcher.matchedAs(), MatchedAs::Nothing);
    matcher.add(searchedLock(matcher, "lock:invoices"));
    matcher.add(searchedLock(matcher, "cache:invoice:1", false));
    QCOMPARE(matcher.matchedAs(), MatchedAs::Name);
    QCOMPARE(searchedKeys(matcher.matches()), "lock:invoices cache:invoice:1");
    matcher.add(searchedLock(matcher, "lock:invoice:7"));
    QCOMPARE(searchedKeys(matcher.matches()), "lock:invoice:7 cache:invoice:1");
    QVERIFY(!matcher.concerns(0, "lock:invoices"));
    QVERIFY(matcher.concernsGroup(0, "lock:invoice:*"));
}

void NameSearchTest::aKeyThatIsSeenIsNoName()
{
    for (const LockQuery::Kind kind : { LockQuery::Kind::KeyOrName, LockQuery::Kind::Name }) {
        QueryMatcher matcher({ "import", kind });
        matcher.take(LockDelta());
        matcher.add(searchedLock(matcher, "lock:import"));
        matcher.add({ .database = 3, .key = "import", .fit = NameFit::Words });
        QCOMPARE(matcher.matchedAs(), MatchedAs::Name);
        matcher.add(searchedLock(matcher, "import"));
        QCOMPARE(matcher.matchedAs(), kind == LockQuery::Kind::Name ? MatchedAs::Name : MatchedAs::Key);
        QCOMPARE(matcher.concerns(0, "lock:import"), kind == LockQuery::Kind::Name);
    }
}

void NameSearchTest::aHashFieldIsAName()
{
    LockRecord lock;
    lock.key = "huey.results.shop";
    lock.type = KeyType::Hash;
    lock.family = FamilyRegistry::instance().byName("huey");
    lock.token = "shop.lock.sync-invoices";
    lock.confidence = 1.0F;
    QueryMatcher matcher(LockQuery::ofArgument("syncInvoices"));
    matcher.takeHeld(lock, 1);
    QCOMPARE(matcher.matches().value(0).storedName, u"sync-invoices");
    QVERIFY(matcher.concerns(0, lock.key));
    QVERIFY(!QueryMatcher(LockQuery::ofArgument("refresh-prices")).concerns(lock));
}

void NameSearchTest::manyMatchesDisplaceNoHeldLock()
{
    QueryMatcher matcher(LockQuery::ofArgument("order"));
    matcher.add({ .key = "lock:order:held", .fit = NameFit::Words, .isLock = true, .isHeld = true });
    for (int i = 0; i < 5000; ++i)
        matcher.add(searchedLock(matcher, "order:" + QByteArray::number(i), i % 2 == 0));
    QCOMPARE(matcher.matches().size(), QueryMatcher::mostMatches);
    QCOMPARE(matcher.matches().constFirst().key, "lock:order:held");
    QVERIFY(matcher.concerns(0, "order:3999"));
}

void NameSearchTest::theWholeRecordingIsSearched()
{
    constexpr qint64 hourMs = 3'600'000;
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("week.lockrec"));
    qint64 lastHeldMs = 0;
    {
        WrittenRecording written(file, 1'700'000'000'000);
        written.hold("job-lock:weeklyInvoice", 5000, LockEventKind::Expired);
        written.hold("job-lock:weeklyInvoice", 30 * hourMs);
        lastHeldMs = written.nowMs();
        for (int hour = 0; hour < 100; ++hour) {
            written.hold("lock:biweekly-invoices", 1000);
            written.wait(hourMs);
        }
    }
    Recording recording = std::move(*Recording::open(file));
    const RecordedMatches found = searchRecording(recording, LockQuery::ofArgument("weekly-invoice"));
    QVERIFY(found.isComplete);
    QCOMPARE(found.matches.value(0).key, "job-lock:weeklyInvoice");
    QCOMPARE(found.matches.value(0).lastHeldMs, lastHeldMs);
    QStringList steps;
    for (const StoryEvent& event : found.story)
        steps += storyStepName(event.step);
    QCOMPARE(steps.join(u' '), u"acquired expired acquired released");
    QCOMPARE(
        searchedKeys(searchRecording(recording, LockQuery::ofArgument("biweek")).matches), "lock:biweekly-invoices");
    QVERIFY(searchRecording(recording, { "weekly-invoice", LockQuery::Kind::Key }).matches.isEmpty());
}

QTEST_GUILESS_MAIN(NameSearchTest)
#include "tst_namesearch.moc"
