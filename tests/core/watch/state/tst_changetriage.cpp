// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/changetriage.h"

#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

using Priority = VerifyQueue::Priority;
using Content = ChangeTriage::Content;

constexpr size_t backlogLimit = 100'000;

/// A different word of small letters for each number.
QByteArray wordOf(int number)
{
    QByteArray word = "w";
    for (int letter = 0; letter < 5; ++letter, number /= 26)
        word += char('a' + number % 26);
    return word;
}

/// `#` stands for the number, and `@` for its word.
QByteArray nameOf(QByteArray form, int number)
{
    return form.replace("#", QByteArray::number(number)).replace("@", wordOf(number));
}

/// Separators always belong to the form.
QByteArray distinctFormOf(int number)
{
    QByteArray key = QByteArray::number(number, 8);
    for (char& digit : key)
        digit = ":;!$%&(|"[digit - '0'];
    return key;
}

/// A triage on a virtual clock, with a queue that never sends.
struct Triage {
    SteppedClock clock;
    ScriptedServer server;
    Connection connection { server.spec(), openGate(true) };
    LoadBudget budget { clock, {} };
    VerifyQueue queue { connection, clock, budget, [](const KeyReading&, const ChangeHints&) {} };
    ChangeTriage triage { clock };
    const ChangeTriage::Room room { queue, budget, backlogLimit };
    int dropped = 0;

    std::optional<Priority> change(const QByteArray& key, WrittenType written = WrittenType::Unknown)
    {
        const std::optional<Priority> priority = triage.admit(key, written, false, room);
        dropped += priority ? 0 : 1;
        if (priority)
            queue.request(key, *priority, { .byEvent = true });
        return priority;
    }

    /// One second of 10,000 writes. Reads find no lock in the keys that were admitted, and the flood stays queued.
    void flood(const QByteArray& form, WrittenType written = WrittenType::Unknown)
    {
        for (int write = 0; write < 10'000; ++write) {
            const QByteArray key = nameOf(form, ++m_writes);
            if (change(key, written) == Priority::Changed) {
                triage.noteRead(key, written, KeyType::String, Content::NoLock);
                queue.cancel(key);
            }
            clock.advance(100us);
        }
    }

private:
    int m_writes = 0;
};

} // namespace

/// Which changed keys are read first, and which are left to a scan.
class ChangeTriageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void otherFormsGoAheadOfACache_data();
    void otherFormsGoAheadOfACache();
    void aStructureStandsOutAmongStrings();
    void aHashWithATtlStandsOutAmongOthers();
    void distinctHashesLeaveRoomForOtherForms();
    void aFormWithLocksOutlastsDistinctForms();
    void aQuietFormOfDataStaysAhead();
    void oneLockDoesNotPromoteACache();
    void aCacheThatCalmsDownIsReadAgain();
    void onlyLearnedFormsMayPostponeAScan();
    void distinctFormsTakeBoundedMemoryAndLeaveRoomForLocks();
    void distinctFormsDoNotDisplaceTheFormOfALock();
    void typesAreLearned();
};

void ChangeTriageTest::otherFormsGoAheadOfACache_data()
{
    QTest::addColumn<QByteArray>("form");
    QTest::addColumn<bool>("isStructure");
    for (const char* form : { "product:#:price", "page:@", "@", "@:@/#" })
        QTest::newRow(form) << QByteArray(form) << false;
    QTest::newRow("hashes") << QByteArray("user:#") << true;
}

void ChangeTriageTest::otherFormsGoAheadOfACache()
{
    QFETCH(const QByteArray, form);
    QFETCH(const bool, isStructure);
    const WrittenType written = isStructure ? WrittenType::Structure : WrittenType::Unknown;
    Triage cache;
    cache.flood(form, written);
    cache.queue.clear();
    cache.flood(form, written);

    QCOMPARE_LE(cache.queue.waiting(Priority::Flood), size_t(usualVerifyRate) + 1);
    QCOMPARE(cache.change(nameOf(form, 900'000), written), std::nullopt);
    QCOMPARE(cache.change("settlement-eu", written), Priority::Changed);
    QVERIFY(cache.dropped > 0);
    QCOMPARE(cache.triage.takeLeftToScan(), LeftToScan::CacheTraffic);
}

void ChangeTriageTest::aStructureStandsOutAmongStrings()
{
    Triage cache;
    cache.flood("product:#", WrittenType::String);

    QCOMPARE(cache.change("product:0", WrittenType::String), std::nullopt);
    QCOMPARE(cache.change("product:0", WrittenType::Structure), Priority::Changed);
}

void ChangeTriageTest::aHashWithATtlStandsOutAmongOthers()
{
    Triage cache;
    cache.triage.noteRead("item:0", WrittenType::Structure, KeyType::Hash, Content::Lock);
    cache.flood("item:#", WrittenType::Element);

    QVERIFY(cache.triage.storesData("item:0", WrittenType::Element));
    QCOMPARE(cache.change("item:0", WrittenType::Structure), Priority::Normal);
}

void ChangeTriageTest::distinctHashesLeaveRoomForOtherForms()
{
    Triage cache;
    for (int write = 0; write < 10'000; ++write)
        cache.change(distinctFormOf(write), WrittenType::Element);

    QCOMPARE(cache.change("order:1", WrittenType::String), Priority::Changed);
}

void ChangeTriageTest::aFormWithLocksOutlastsDistinctForms()
{
    Triage cache;
    cache.triage.noteRead("order:1", WrittenType::Unknown, KeyType::String, Content::Lock);
    for (int write = 0; write < 3 * ChangeTriage::mostForms; ++write)
        cache.change(distinctFormOf(write));

    for (int hold = 0; hold < 50; ++hold)
        QCOMPARE(cache.change(nameOf("order:#", hold)), Priority::Normal);
}

void ChangeTriageTest::aQuietFormOfDataStaysAhead()
{
    Triage cache;
    for (int read = 0; read < 100; ++read)
        cache.triage.noteRead(nameOf("order:#", read), WrittenType::Unknown, KeyType::String, Content::NoLock);
    cache.flood("product:#");

    QVERIFY(cache.triage.storesData("order:1000", WrittenType::Unknown));
    QCOMPARE(cache.change("order:1000"), Priority::Changed);
}

void ChangeTriageTest::oneLockDoesNotPromoteACache()
{
    Triage cache;
    cache.flood("product:#");

    cache.triage.noteRead("product:0", WrittenType::Unknown, KeyType::Hash, Content::Lock);
    QVERIFY(cache.triage.storesData("product:1", WrittenType::Unknown));
    cache.triage.noteRead("product:1", WrittenType::Unknown, KeyType::Hash, Content::Lock);
    QVERIFY(!cache.triage.storesData("product:2", WrittenType::Unknown));
}

void ChangeTriageTest::aCacheThatCalmsDownIsReadAgain()
{
    Triage cache;
    cache.flood("product:#");

    cache.clock.advance(2s);
    QCOMPARE(cache.change("product:0"), Priority::Changed);
}

void ChangeTriageTest::onlyLearnedFormsMayPostponeAScan()
{
    Triage cache;
    QCOMPARE(cache.triage.takeLeftToScan(), LeftToScan::Nothing);

    cache.flood("product:#");
    for (int write = 0; write < 5000; ++write)
        cache.change(nameOf("unread:#", write));
    cache.change("product:0");
    QCOMPARE(cache.triage.takeLeftToScan(), LeftToScan::PossibleLocks);
    QCOMPARE(cache.triage.takeLeftToScan(), LeftToScan::Nothing);
}

void ChangeTriageTest::distinctFormsTakeBoundedMemoryAndLeaveRoomForLocks()
{
    Triage cache;
    for (int write = 0; write < int(backlogLimit) + 1000; ++write) {
        cache.change(distinctFormOf(write));
        QCOMPARE_LE(cache.triage.formCount(), ChangeTriage::mostForms);
    }

    QCOMPARE_LE(cache.queue.backlog(), 2 * (size_t(usualVerifyRate) + 1));
    QCOMPARE(cache.triage.admit("lock:order:1", WrittenType::Unknown, true, cache.room), Priority::Normal);
    QCOMPARE(cache.triage.takeLeftToScan(), LeftToScan::PossibleLocks);
}

void ChangeTriageTest::distinctFormsDoNotDisplaceTheFormOfALock()
{
    const auto family = FamilyId(7);
    const SteppedClock clock;
    ChangeTriage forms(clock);
    QCOMPARE(forms.noteHashLock("seat:1", family), 0U);

    for (int write = 0; write < 100'000; ++write)
        forms.noteOutrun(wordOf(write));
    QCOMPARE(forms.familyOf("seat:2"), family);
}

void ChangeTriageTest::typesAreLearned()
{
    Triage forms;
    ChangeTriage& triage = forms.triage;
    const auto expected = [&triage](QByteArrayView key) { return triage.expectedTypeOf(key, WrittenType::Unknown); };
    QCOMPARE(expected("lock:order:1"), KeyType::String);
    QCOMPARE(triage.expectedTypeOf("lock:order:1", WrittenType::Structure), KeyType::Other);

    triage.noteRead("lock:order:1", WrittenType::Unknown, KeyType::Hash, Content::Lock);
    triage.noteRead("permits:1", WrittenType::Unknown, KeyType::SortedSet, Content::Lock);
    triage.noteRead("user:1", WrittenType::Unknown, KeyType::Hash, Content::NoLock);
    QCOMPARE(expected("lock:order:2"), KeyType::Hash);
    QCOMPARE(expected("permits:2"), KeyType::SortedSet);
    QCOMPARE(expected("user:2"), KeyType::Other);
    QCOMPARE(triage.expectedTypeOf("lock:order:2", WrittenType::String), KeyType::String);

    triage.noteRead("lock:order:2", WrittenType::Unknown, KeyType::String, Content::Lock);
    triage.noteRead("lock:order:3", WrittenType::Unknown, KeyType::Hash, Content::Lock);
    QCOMPARE(expected("lock:order:4"), KeyType::String);
}

QTEST_GUILESS_MAIN(ChangeTriageTest)
#include "tst_changetriage.moc"
