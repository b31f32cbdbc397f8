// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/listrows.h"

#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "support/randomlocks.h"
#include "support/testseed.h"
#include "table/distincttext.h"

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

} // namespace

class ListRowsTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void groupsFollowRandomChanges_data();
    void groupsFollowRandomChanges();
    void groupsWithProblemsComeFirst();
    void aSearchedKeyKeepsOneRow();
    void aHolderIsAProcess();
    void aHolderHasItsWorstLockAndItsTracedName();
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
            rows.sections().setExpanded(section.group, true);
        rows.update();
        if (step == 0)
            continue;

        QList<ListSection> sections = rows.sections().sections();
        QCOMPARE(
            rows.count() - std::ranges::count(sections, false, &ListSection::isPlain), qsizetype(traffic.all().size()));
        if (sort == LockSort { isByHolder ? LockColumn::Owner : LockColumn::Key, Qt::DescendingOrder })
            std::ranges::reverse(sections);
        const bool hasProblemsFirst = isByHolder && sort.column == LockColumn::State;
        QVERIFY(hasProblemsFirst
            || std::ranges::adjacent_find(sections, std::not_fn(isListedBefore), &ListSection::group)
                == sections.end());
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

void ListRowsTest::aHolderHasItsWorstLockAndItsTracedName()
{
    const auto lockOf = [](quint32 slot, const QByteArray& client) {
        LockRecord lock = lockInSlot(slot, "lock:" + QByteArray::number(slot));
        lock.family = FamilyRegistry::instance().byName("redisson");
        lock.type = KeyType::Hash;
        lock.token = client + "-1c2d-4e5f-8a9b-0c1d2e3f4a5b:57";
        lock.confidence = 1;
        lock.deadline = SteadyTime() + std::chrono::seconds(30);
        return lock;
    };
    LockRecord stuck = lockOf(2, "f4d3b46a");
    stuck.deadline = noDeadline;
    stuck.state = LockState::NoTtl;
    LockRecord traced = lockOf(1, "f4d3b46a");
    HoldEvidence evidence;
    evidence.holders.emplace_back().client.name = "transfer-b";
    traced.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));

    for (const LockColumn column : { LockColumn::State, LockColumn::Key }) {
        LockView view;
        ListRows rows(view);
        change(view, { lockOf(0, "04d3b46a"), lockOf(3, "04d3b46a"), traced, stuck });
        LockArrangement job = view.beginArrangement({}, { column, Qt::DescendingOrder }, {}, ListGrouping::Holder);
        arrange(job);
        view.carryOut(view.adopt(std::move(job), {}));
        rows.update();

        QCOMPARE(rows.count(), 2);
        const int row = column == LockColumn::State ? 0 : 1;
        QVERIFY(rows.groupAt(row)->worst && rows.groupAt(row)->worst->id == stuck.id);
        QVERIFY(rows.groupAt(row)->tracedName.contains(u"transfer-b"));
        QVERIFY(!rows.groupAt(1 - row)->worst && rows.groupAt(1 - row)->tracedName.isEmpty());

        change(view, {}, { stuck.id });
        (void)rows.countWaiting({});
        QVERIFY(!rows.groupAt(row)->worst);
    }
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
