// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/listrows.h"

#include "assessment/assessmenttext.h"
#include "assessment/holderidentity.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "locks/verdict.h"
#include "operations/release/holdercensus.h"
#include "support/randomlocks.h"
#include "support/testseed.h"
#include "table/distincttext.h"
#include "table/holdermatch.h"
#include "trends/grouppasts.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace lockscope {

constexpr auto plainFamily = FamilyId(1);

namespace {

LockRecord lockInSlot(quint32 slot, const QByteArray& key)
{
    LockRecord lock;
    lock.id = { slot, 1 };
    lock.key = key;
    lock.token = "token-" + QByteArray::number(slot);
    return lock;
}

void change(LockView& view, std::vector<SharedLock> changed, std::vector<LockId> removed = {})
{
    LockDelta delta;
    delta.changed = std::move(changed);
    delta.removed = std::move(removed);
    (void)view.absorb(std::move(delta), {});
}

/// A list in the usual order, whose locks are healthy.
struct GroupedList {
    explicit GroupedList(ListGrouping grouping = ListGrouping::LockGroup)
    {
        LockArrangement job = view.beginArrangement({}, usualLockSort, {}, grouping);
        arrange(job);
        view.carryOut(view.adopt(std::move(job), {}));
    }

    LockRecord& add(const QByteArray& key)
    {
        LockRecord& lock = locks[key] = lockInSlot(nextSlot++, key);
        lock.family = plainFamily;
        lock.confidence = 1;
        lock.lease = std::chrono::minutes(10);
        lock.firstSeen = lock.acquiredAt = lock.verifiedAt = steadyNow();
        lock.deadline = lock.firstSeen + std::chrono::minutes(10);
        return lock;
    }
    void add(const QByteArray& prefix, int count)
    {
        for (int i = 1; i <= count; ++i)
            add(prefix + QByteArray::number(i));
    }
    void remove(const QByteArray& key) { change(view, {}, { locks.take(key).id }); }

    /// Updates the rows. A group is `name=held`, and its rest is `+count`.
    QByteArray shown()
    {
        change(view, std::vector<SharedLock>(locks.cbegin(), locks.cend()));
        view.carryOut(view.plan({}));
        rows.update();

        QByteArrayList texts;
        for (qsizetype row = 0; row < rows.count(); ++row) {
            if (const ListSection* group = rows.groupAt(row))
                texts += group->group.name + '=' + QByteArray::number(group->held);
            else if (const ListSection* rest = rows.restAt(row))
                texts += '+' + QByteArray::number(rows.sections().restOf(*rest));
            else
                texts += rows.recordAt(row)->key;
        }
        return texts.join(' ');
    }

    LockView view;
    ListRows rows { view };
    QMap<QByteArray, LockRecord> locks;
    quint32 nextSlot = 0;
};

ListGroup groupNamed(const QByteArray& pattern) { return { ListGroup::Kind::Pattern, pattern }; }

void nameByTrace(LockRecord& lock, const QByteArray& address, TraceCertainty certainty = TraceCertainty::Observed)
{
    HoldEvidence evidence;
    evidence.holders.emplace_back().client.address = address;
    evidence.holders.first().certainty = certainty;
    lock.extras.set(&LockExtras::owner, tracedOwnerText(evidence.holders.first(), {}));
    lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
}

} // namespace

class ListRowsTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void groupsFollowRandomChanges_data();
    void groupsFollowRandomChanges();
    void groupsWithProblemsComeFirst();
    void aSearchedKeyKeepsOneRow();
    void aHolderIsAProcess();
    void aHolderIsNeverASocket();
    void aHolderHasARowForEachState();
    void aLongGroupListsItsMostNotableLocks();
    void aGroupWithBriefHoldsStartsFolded();
    void groupsFoldUntilAllOfThemFit();
    void aDeadlockComesFirstAndIsCounted();
    void recentGroupsStayWhileTheyAreFree();
    void atMostTwentyFreeLocksStay();
    void problemsComeBeforeWaitersAndNotes();
    void aFoldedPossibleLockIsNotSelected();
    void groupsAreBounded();
    void shortenedTextsStayDistinct_data();
    void shortenedTextsStayDistinct();
};

void ListRowsTest::groupsFollowRandomChanges_data()
{
    QTest::addColumn<bool>("isByHolder");
    QTest::addColumn<int>("column");
    for (const LockColumn column : { LockColumn::State, LockColumn::Key, LockColumn::Remaining, LockColumn::Token }) {
        QTest::addRow("lock group, %d", int(column)) << false << int(column);
        QTest::addRow("holder, %d", int(column)) << true << int(column);
    }
}

void ListRowsTest::groupsFollowRandomChanges()
{
    QFETCH(const bool, isByHolder);
    QFETCH(const int, column);
    const ListGrouping grouping = isByHolder ? ListGrouping::Holder : ListGrouping::LockGroup;
    const LockSort sort { LockColumn(column), column % 2 == 0 ? Qt::DescendingOrder : Qt::AscendingOrder };
    RandomLocks traffic(testSeed());
    LockView view;
    ListRows rows(view);

    for (int step = 0; step < 30; ++step) {
        LockDelta delta = traffic.next(step % 5 == 0 ? 300 : 5);
        for (SharedLock& changed : delta.changed) {
            LockRecord lock = *changed;
            lock.family = plainFamily;
            lock.key.prepend(char('a' + lock.id.slot % 7) + QByteArray(":"));
            lock.token = "web-" + QByteArray::number(qHash(lock.token) % 5) + ":77:" + lock.token.toHex();
            changed = lock;
        }
        (void)view.absorb(std::move(delta), {});
        if (step % 10 == 1) {
            LockArrangement job = view.beginArrangement({}, sort, {}, grouping);
            arrange(job);
            view.carryOut(view.adopt(std::move(job), {}));
        }
        view.carryOut(view.plan({}));
        rows.update();
        for (const QList<ListSection> all = rows.sections().sections(); const ListSection& section : all)
            rows.sections().listAll(section.group);
        rows.update();
        if (step == 0)
            continue;

        const QList<ListSection> sections = rows.sections().sections();
        QCOMPARE(rows.count() - std::ranges::count(sections, true, &ListSection::hasOwnRow),
            qsizetype(traffic.all().size()));
        const auto isOutOfOrder = [&](const ListSection& one, const ListSection& next) {
            const LockRecord& first = *view.recordAt(one.firstLock);
            return sort.column == LockColumn::Key
                ? !isListedBefore(one.group, next.group)
                : std::is_gt(LockOrder(sort).compareColumn(first, *view.recordAt(next.firstLock)));
        };
        QVERIFY(
            sort.column == LockColumn::State || std::ranges::adjacent_find(sections, isOutOfOrder) == sections.end());
        for (qsizetype row = 0; row < rows.count(); ++row) {
            const LockRecord* lock = rows.recordAt(row);
            QVERIFY(lock ? rows.rowOf(lock->id) == row : rows.groupAt(row)->held > 0);
            QVERIFY(!lock || listGroupOf(*lock, grouping) == rows.sections().sectionAt(row)->group);
            const bool startsGroup = row <= rows.sections().sectionAt(row)->firstLockRow();
            QVERIFY(startsGroup || LockOrder(sort, &view.rows()->prominence()).less(*rows.recordAt(row - 1), *lock));
        }
    }
}

void ListRowsTest::groupsWithProblemsComeFirst()
{
    LockView view;
    ListRows rows(view);
    change(view, { lockInSlot(0, "a:1"), lockInSlot(1, "b:1"), lockInSlot(2, "c:1"), lockInSlot(3, "d:1") });
    const auto groupOf = [](const QByteArray& key) { return listGroupOf(lockInSlot(0, key), ListGrouping::LockGroup); };
    rows.sections().setProblemRanks({ { groupOf("b:1"), 1 }, { groupOf("d:1"), 2 } });

    const auto initialsBy = [&](LockSort sort) {
        LockArrangement job = view.beginArrangement({}, sort, {}, ListGrouping::LockGroup);
        arrange(job);
        view.carryOut(view.adopt(std::move(job), {}));
        rows.update();
        QByteArray initials;
        for (const ListSection& section : rows.sections().sections())
            initials += section.group.name.front();
        return initials;
    };
    QCOMPARE(initialsBy({ LockColumn::State, Qt::AscendingOrder }), "dbac");
    QCOMPARE(initialsBy({ LockColumn::Key, Qt::AscendingOrder }), "abcd");
    QCOMPARE(initialsBy({ LockColumn::Key, Qt::DescendingOrder }), "dcba");
}

void ListRowsTest::aSearchedKeyKeepsOneRow()
{
    LockView view;
    ListRows rows(view);
    view.setSearching(true);
    ExtraRow result { .kind = ExtraRow::Kind::Match };
    result.match.key = "lock:shipment";
    const auto rowsAt = [&](SteadyTime now) {
        view.expireGhosts(now);
        view.carryOut(view.plan(now));
        rows.update();
        rows.setExtras(ExtraRow::Kind::Match, rows.withoutListedKeys({ result }));
        return rows.count();
    };

    for (quint32 slot = 0; slot < 100; slot += 2) {
        change(view, { lockInSlot(slot, result.match.key) });
        QCOMPARE(rowsAt({}), 1);
        QVERIFY(rows.recordAt(0) && !rows.isGhost(0));

        // The second of these holds ends before it gets a row.
        change(view, { lockInSlot(slot + 1, result.match.key) }, { { slot, 1 } });
        change(view, {}, { { slot + 1, 1 } });
        QCOMPARE(rowsAt({}), 1);
        QVERIFY(rows.isGhost(0));
    }

    QCOMPARE(rowsAt(SteadyTime() + std::chrono::minutes(1)), 1);
    QVERIFY(rows.extraAt(0));
}

void ListRowsTest::aHolderIsAProcess()
{
    const auto groupOf = [](const QByteArray& token) {
        LockRecord lock;
        lock.token = token;
        lock.family = plainFamily;
        return listGroupOf(lock, ListGrouping::Holder);
    };
    for (const char* random : { "0a1b2c3d", "deadbeef", "12345678", "00000a", "Zk3pQ9xTb1", "7f9c2ba4e88f827d" }) {
        QCOMPARE(groupOf(QByteArray("render-3:4121:").append(random)).name, "process/render-3:4121");
        QCOMPARE(
            ownerText(ownerHintsByShape(QByteArray("render-3:4121:").append(random))), u"render-3 \u00b7 pid 4121"_s);
    }
    for (const char* thread : { "main", "Thread-12", "worker3", "31", "140230471186240" }) {
        QCOMPARE(groupOf(QByteArray("render-3:4121:").append(thread)).name, "process/render-3:4121");
        QVERIFY(ownerText(ownerHintsByShape(QByteArray("render-3:4121:").append(thread)))
                    .endsWith(QLatin1StringView(thread)));
    }
    QVERIFY(groupOf("render-3:4122:0a1b2c3d") != groupOf("render-3:4121:0a1b2c3d"));
    QCOMPARE(groupOf("c0e7e536-4886-4a7e-9d2b-5f1c0a9e7b31").kind, ListGroup::Kind::UnknownHolder);
}

void ListRowsTest::aHolderIsNeverASocket()
{
    for (const TraceCertainty certainty : { TraceCertainty::Observed, TraceCertainty::Probable }) {
        GroupedList list(ListGrouping::Holder);
        nameByTrace(list.add("job:1"), "10.0.4.35:5001", certainty);
        nameByTrace(list.add("job:2"), "10.0.4.35:5002", certainty);
        nameByTrace(list.add("job:3"), "10.0.4.3:5001", certainty);
        const QByteArray prefix = certainty == TraceCertainty::Probable ? "probably " : "";
        QCOMPARE(list.shown(), QByteArray(prefix + "10.0.4.35=2 " + prefix + "10.0.4.3=1"));

        const LockRecord& lock = list.locks["job:1"];
        QCOMPARE(lockCell(lock, LockColumn::Owner, { .longestHolder = 64 }, {}, {}).toUtf8(),
            QByteArray(prefix + "10.0.4.35"));
        const LockFilter filter = LockFilter::parse(sameHolderTerm(lock));
        QVERIFY(filter.accepts(lock, {}) && filter.accepts(list.locks["job:2"], {}));
        QVERIFY(!filter.accepts(list.locks["job:3"], {}) && dependsOnHolder(filter, lock, {}));

        // The trace has not seen another holder of the same lock.
        QVERIFY(!filter.accepts(withOnlyHolder(lock, { "another-token", -1, 1, lock.mode }), {}));
    }
}

void ListRowsTest::aHolderHasARowForEachState()
{
    GroupedList list(ListGrouping::Holder);
    for (const char* key : { "job:1", "job:2", "job:3" })
        list.add(key).token = QByteArray("web-1:77:0badcafe").append(key[4]);
    QCOMPARE(list.shown(), "process/web-1:77=3");

    HolderCensus census { list.view.rows() };
    assessHolders(census);
    QCOMPARE(census.result->rows.size(), 1);
    QCOMPARE(census.result->members.size(), 3);

    // A stopped holder comes first, and its locks move with the next plan.
    HolderRows divided = *census.result;
    HolderRows::Member& stopped = divided.members[list.locks["job:2"].id];
    stopped.row.state = Liveness::Gone;
    divided.rows.insert(stopped.row, { u"web-1"_s, u"Disconnected"_s });
    list.view.setHolderRows(std::make_shared<const HolderRows>(divided));
    QCOMPARE(list.shown(), "process/web-1:77=1 process/web-1:77=2");
    const auto [state, row] = list.rows.sections().holderOf(*list.rows.groupAt(0));
    QVERIFY(state == Liveness::Gone && row.evidence == u"Disconnected");
    QCOMPARE(list.rows.locksOf(*list.rows.groupAt(0)).value(0)->key, "job:2");

    // The next holder of that lock has not stopped.
    list.locks["job:2"].token = "web-2:78:0badcafe";
    QCOMPARE(list.shown(), "process/web-1:77=2 process/web-2:78=1");
}

void ListRowsTest::aLongGroupListsItsMostNotableLocks()
{
    GroupedList list;
    list.add("job:", 4);
    list.add("scheduler");
    QCOMPARE(list.shown(), "job:*=4 job:1 job:2 job:3 job:4 scheduler");
    list.add("job:5");
    QCOMPARE(list.shown(), "job:*=5 job:1 job:2 job:3 +2 scheduler");
    list.add("job:6").extras.set(&LockExtras::waiters, 1);
    QCOMPARE(list.shown(), "job:*=6 job:6 job:1 job:2 +3 scheduler");
    QCOMPARE(list.rows.locksOf(*list.rows.groupAt(0)).size(), 6);

    QVERIFY(list.rows.sections().reveal({ list.locks["job:5"].id }));
    QCOMPARE(list.shown(), "job:*=6 job:6 job:1 job:2 job:5 +2 scheduler");
    list.rows.sections().listAll(groupNamed("job:*"));
    QCOMPARE(list.shown(), "job:*=6 job:6 job:1 job:2 job:3 job:4 job:5 scheduler");
}

void ListRowsTest::groupsFoldUntilAllOfThemFit()
{
    GroupedList list;
    for (const char* prefix : { "cart:", "mail:", "shard:" })
        list.add(prefix, 9);
    const auto expanded = [&list] {
        (void)list.shown();
        QByteArray initials;
        for (const ListSection& section : list.rows.sections().sections()) {
            if (section.isExpanded && !section.isPlain)
                initials += section.group.name.front();
        }
        return initials;
    };
    list.rows.sections().setRoom(11);
    QCOMPARE(expanded(), "cm");
    QCOMPARE(list.rows.count(), 11);

    // A lock that comes and goes folds a group only once.
    list.add("leader");
    QCOMPARE(expanded(), "c");
    list.remove("leader");
    list.view.expireGhosts(SteadyTime() + std::chrono::minutes(1));
    QCOMPARE(expanded(), "c");

    list.rows.sections().setExpanded(groupNamed("shard:*"), true);
    QCOMPARE(expanded(), "cs");
    list.rows.sections().setRoom(16);
    QCOMPARE(expanded(), "cms");
}

void ListRowsTest::aDeadlockComesFirstAndIsCounted()
{
    HoldEvidence evidence;
    TraceFinding& cycle = evidence.findings.emplace_back();
    cycle.kind = TraceFinding::Kind::Deadlock;
    cycle.severity = TraceSeverity::Critical;
    cycle.certainty = TraceCertainty::Observed;
    const auto fill = [&evidence](GroupedList& list) {
        list.add("job:1").token = "web-1:77:0badcafe1";
        list.add("job:2").token = "web-1:77:0badcafe2";
        LockRecord& deadlocked = list.add("job:3");
        deadlocked.token = "web-2:78:0badcafe";
        deadlocked.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    };

    GroupedList holders(ListGrouping::Holder);
    fill(holders);
    QCOMPARE(holders.shown(), "process/web-2:78=1 process/web-1:77=2");

    GroupedList groups;
    fill(groups);
    QCOMPARE(groups.shown(), "job:*=3 job:3 job:1 job:2");
    QCOMPARE(groups.rows.sections().figuresOf(*groups.rows.groupAt(0)).likeWorst, 1);
}

void ListRowsTest::aGroupWithBriefHoldsStartsFolded()
{
    const auto pastsWith = [](qint64 holdMs, qint64 heldMs) {
        ActivityTable table;
        ActivityRow& row = table.rows.emplace_back();
        row.group = { .place = { 0, "job:*" }, .firstKey = "job:1", .hasOtherKeys = true };
        row.total.acquisitions = row.total.endings = 10;
        row.total.heldMs = heldMs;
        row.total.lengths.add(holdMs);
        return groupPastsOf(table);
    };
    GroupedList list;
    list.add("job:", 2);
    list.rows.sections().setPasts(pastsWith(2000, 20'000));
    QCOMPARE(list.shown(), "job:*=2 job:1 job:2");
    list.rows.sections().setPasts(pastsWith(40, 240'000)); // most of its holds have not ended
    QCOMPARE(list.shown(), "job:*=2 job:1 job:2");
    QVERIFY(list.rows.sections().setPasts(pastsWith(40, 400)));
    QCOMPARE(list.shown(), "job:*=2");

    QVERIFY(!list.rows.sections().setPasts(pastsWith(2000, 20'000)));
    list.rows.sections().setExpanded(groupNamed("job:*"), true);
    QCOMPARE(list.shown(), "job:*=2 job:1 job:2");
}

void ListRowsTest::recentGroupsStayWhileTheyAreFree()
{
    GroupedList list;
    list.rows.sections().setPasts({ { .group = groupNamed("cart:*"), .acquisitions = 1, .hasOtherKeys = true },
        { .group = groupNamed("export"), .acquisitions = 2 }, { .group = groupNamed("once"), .acquisitions = 1 } });
    QCOMPARE(list.shown(), "cart:*=0 export=0");
    list.add("export");
    list.add("once");
    QCOMPARE(list.shown(), "cart:*=0 export once");
    list.remove("export");
    list.remove("once");
    QCOMPARE(list.shown(), "cart:*=0 export=0");

    // The user has selected the free lock, and not its next hold.
    list.rows.sections().setSelectedGroups({ groupNamed("export") });
    list.add("export");
    QCOMPARE(list.shown(), "cart:*=0 export=1");
    list.remove("export");

    list.rows.sections().setPasts({});
    QCOMPARE(list.shown(), "");
}

void ListRowsTest::atMostTwentyFreeLocksStay()
{
    QList<GroupPast> pasts;
    for (char letter = 'a'; letter <= 'z'; ++letter)
        pasts.append({ .group = groupNamed(QByteArray(1, letter)), .acquisitions = 200 - letter });
    GroupedList list;
    list.rows.sections().setPasts(pasts);
    const QByteArray busiest = list.shown();
    QVERIFY(list.rows.count() == 20 && busiest.startsWith("a=0") && busiest.endsWith("t=0"));

    pasts.last().acquisitions = 1000;
    QVERIFY(!list.rows.sections().setPasts(pasts));
    QCOMPARE(list.shown(), busiest);
}

void ListRowsTest::problemsComeBeforeWaitersAndNotes()
{
    GroupedList list;
    for (const char* key : { "alpha", "busy", "noted", "stuck", "wanted" })
        list.add(key);
    QCOMPARE(list.shown(), "alpha busy noted stuck wanted");

    list.locks["wanted"].extras.set(&LockExtras::waiters, 1);
    list.rows.sections().setProblemRanks({ { groupNamed("stuck"), 1 } });
    list.rows.sections().setPasts({ { .group = groupNamed("noted"), .acquisitions = 1, .hasNote = true },
        { .group = groupNamed("busy"), .acquisitions = 500 } });
    QCOMPARE(list.shown(), "stuck wanted noted alpha busy");
}

void ListRowsTest::aFoldedPossibleLockIsNotSelected()
{
    GroupedList list;
    list.add("job:", 6);
    list.locks["job:6"].confidence = 0.4F;
    QVERIFY(isPossible(list.locks["job:6"]));
    QCOMPARE(list.shown(), "job:*=6 job:1 job:2 job:3 +3");
    QCOMPARE(list.rows.locksOf(*list.rows.groupAt(0)).size(), 5);
}

void ListRowsTest::groupsAreBounded()
{
    LockGrouper grouper(ListGrouping::Holder);
    const auto numberOf = [&grouper](qsizetype pid) {
        LockRecord lock;
        lock.family = plainFamily;
        lock.token = "web-1:" + QByteArray::number(pid + 1);
        return grouper.numberOf(lock);
    };
    for (qsizetype pid = 0; pid < LockGrouper::mostGroups; ++pid)
        QCOMPARE(numberOf(pid), pid + 1);
    QVERIFY(grouper.isFull());
    QCOMPARE(grouper.group(numberOf(LockGrouper::mostGroups)).kind, ListGroup::Kind::Others);
    QCOMPARE(numberOf(7), 8);
}

void ListRowsTest::shortenedTextsStayDistinct_data()
{
    QTest::addColumn<QStringList>("texts");
    QTest::addColumn<QString>("kept");
    QTest::newRow("at the end") << QStringList { u"job-lock:default:courseCleanup"_s,
        u"job-lock:default:courseReconcile"_s }
                                << u"Clean"_s;
    QTest::newRow("in the middle") << QStringList { u"ADDED:2026-12-30T13:45:01.120Z@course-5ead6b3cb-9bde8"_s,
        u"ADDED:2026-12-30T13:52:17.480Z@course-5ead6b3cb-9bde8"_s }
                                   << u"45:01"_s;
    QTest::newRow("in two places") << QStringList { u"app:prod:tenant:acme:orders:settlement:7:exclusive:lock"_s,
        u"app:prod:tenant:acme:orders:settlement:8:exclusive:lock"_s,
        u"app:prod:tenant:bolt:orders:settlement:7:exclusive:lock"_s }
                                   << u"acme"_s;
    QTest::newRow("a prefix") << QStringList { u"reports:nightly:consolidation:a"_s,
        u"reports:nightly:consolidation:ab"_s }
                              << u":a"_s;
    QTest::newRow("emoji") << QStringList { u"lock:very:long:name:\U0001F600:with:a:long:tail"_s,
        u"lock:very:long:name:\U0001F601:with:a:long:tail"_s }
                           << u"\U0001F600"_s;
}

void ListRowsTest::shortenedTextsStayDistinct()
{
    QFETCH(const QStringList, texts);
    QFETCH(const QString, kept);
    for (qsizetype width = 8; width < 60; ++width) {
        QStringList shown;
        for (const QString& text : texts) {
            shown += shortenedAround(
                text, differingPositions(text, texts), [width](const QString& form) { return form.size() <= width; });
            QVERIFY(shown.constLast().size() <= width && shown.constLast().isValidUtf16());
            QVERIFY(text.size() > width || shown.constLast() == text);
        }
        QVERIFY2(width < 22 || shown.constFirst().contains(kept), qPrintable(shown.join(u' ')));
        QVERIFY2(shown.removeDuplicates() == 0, qPrintable(shown.join(u' ')));
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ListRowsTest)
#include "tst_listrows.moc"
