// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/filterbar.h"
#include "locktable/selectedholds.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocks.h"
#include "support/testseed.h"
#include "ui/listrows.h"
#include "ui/windowfixture.h"

#include <QAbstractItemModelTester>
#include <QHeaderView>

#include <random>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr int patience = 60'000;

using Holds = QMap<QByteArray, QByteArray>; ///< the token by nameOf()

/// An own hold and the next holder of its key are different rows, so they get different names.
QByteArray nameOf(const LockRecord& lock)
{
    return ownHoldOf(lock.id) != 0 ? QByteArray(lock.key + '#' + QByteArray::number(ownHoldOf(lock.id))) : lock.key;
}

/// A user who clicks, types, sorts and groups at random while the locks change hands, and who acquires, loses and
/// releases own locks. The user remembers which token each row showed when it became highlighted, and reads nothing but
/// the screen.
class RandomUser {
public:
    explicit RandomUser(quint32 seed)
        : m_random(seed)
    {
        m_ui.window.model()->foldBrief(false);
        for (int i = 0; i < keyCount; ++i)
            acquire(keyOf(i));
    }

    [[nodiscard]] bool waitForRows() const
    {
        return QTest::qWaitFor([this] { return m_model->rowCount() == keyCount; }, patience);
    }
    [[nodiscard]] QString log() const { return m_log.mid(m_log.size() - 12).join(u", "); }
    void step();
    /// The remembered holds of the highlighted rows whose keys are held now.
    [[nodiscard]] Holds expected() const;
    /// What the release dialog is about after Del.
    [[nodiscard]] Holds released();
    [[nodiscard]] bool hasPinnedSelection() const { return !highlightedPinned().isEmpty(); }

private:
    static constexpr int keyCount = 14;

    static QByteArray keyOf(int i) { return QByteArray("lock:") + "abc"[i % 3] + ':' + QByteArray::number(i); }
    int below(int limit) { return int(m_random() % quint32(std::max(limit, 1))); }
    void acquire(const QByteArray& key)
    {
        const QByteArray token
            = "web-" + QByteArray::number(below(3)) + ":77:f00d" + QByteArray::number(++m_tokens + 1000);
        m_ui.fake->put(key, token, 10min + below(600) * 1s);
    }

    [[nodiscard]] Holds highlighted(bool includesEnded = true) const;
    void choose(bool isNewChoice, const std::function<void()>& input);
    void click();
    void press();
    void changeView();
    void changeLocks();
    void changeOwnLocks();
    void waitForKey(const QByteArray& key);
    [[nodiscard]] QSet<LockId> highlightedPinned() const;

    WindowFixture m_ui { { .locks = 0 } };
    LockTableModel* m_model = m_ui.window.model();
    LockTableView* m_view = m_ui.window.view();
    QAbstractItemModelTester m_tester { m_model, QAbstractItemModelTester::FailureReportingMode::Fatal };
    std::mt19937 m_random;
    Holds m_chosen;
    QStringList m_log;
    int m_tokens = 0;
};

Holds RandomUser::highlighted(bool includesEnded) const
{
    Holds holds;
    for (const QItemSelection ranges = m_view->selectionModel()->selection();
         const QItemSelectionRange& range : ranges) {
        for (int row = range.top(); row <= range.bottom(); ++row) {
            // An ended hold and its successor can both have a row.
            const LockRecord* lock = m_model->recordAt(row);
            if (lock && (!m_model->isGhost(row) || (includesEnded && !holds.contains(nameOf(*lock)))))
                holds.insert(nameOf(*lock), lock->token);
        }
    }
    return holds;
}

QSet<LockId> RandomUser::highlightedPinned() const
{
    QSet<LockId> ids;
    for (int row = 0; row < m_model->rows().pinned().count(); ++row) {
        if (m_view->selectionModel()->isRowSelected(row))
            ids += m_model->recordAt(row)->id;
    }
    return ids;
}

void RandomUser::choose(bool isNewChoice, const std::function<void()>& input)
{
    const Holds heldBefore = highlighted(false);
    input();

    // The row of a group stands for its locks, whether their rows are highlighted or not.
    for (const QList<int> selected = m_view->selectedHolds().rows(); const int row : selected) {
        if (m_model->rows().groupAt(row) || m_model->rows().restAt(row))
            m_view->selectionModel()->select(
                m_model->index(row, 0), QItemSelectionModel::Deselect | QItemSelectionModel::Rows);
    }

    const Holds held = highlighted(false);
    const Holds before = std::exchange(m_chosen, highlighted());
    for (auto hold = m_chosen.begin(); hold != m_chosen.end(); ++hold) {
        const bool isNewRow = held.contains(hold.key()) && !heldBefore.contains(hold.key());
        if (!isNewChoice && !isNewRow)
            *hold = before.value(hold.key(), *hold);
    }
}

void RandomUser::click()
{
    const int row = below(m_model->rowCount());
    if (!m_model->recordAt(row) || m_model->isGhost(row))
        return;
    int column = below(lockColumnCount);
    while (m_view->isColumnHidden(column))
        column = below(lockColumnCount);
    const Qt::KeyboardModifiers modifiers = std::array<Qt::KeyboardModifiers, 4> { Qt::NoModifier, Qt::NoModifier,
        Qt::ControlModifier, Qt::ShiftModifier }[size_t(below(4))];
    m_log += u"click %1 %2"_s.arg(row).arg(modifiers.toInt(), 0, 16);

    const bool isPinned = m_model->rows().pinned().contains(row);
    const QSet<LockId> pinned = highlightedPinned();
    choose(modifiers == Qt::NoModifier || (isPinned && modifiers == Qt::ShiftModifier), [&] {
        QTest::mouseClick(m_view->viewport(), Qt::LeftButton, modifiers, cellCenter(*m_view, row, LockColumn(column)));
    });
    QVERIFY2(isPinned || pinned.contains(highlightedPinned()), qPrintable(log()));
}

void RandomUser::press()
{
    const Qt::Key key = std::array { Qt::Key_Up, Qt::Key_Down, Qt::Key_Home, Qt::Key_End, Qt::Key_A }[size_t(below(5))];
    const Qt::KeyboardModifiers modifiers = key == Qt::Key_A ? Qt::ControlModifier
        : below(2)                                           ? Qt::ShiftModifier
                                                             : Qt::NoModifier;
    m_log += QKeySequence(QKeyCombination(modifiers, key)).toString();
    const QSet<LockId> pinned = highlightedPinned();
    choose(key == Qt::Key_A, [&] { QTest::keyClick(m_view, key, modifiers); });
    QVERIFY2(modifiers == Qt::NoModifier || pinned.contains(highlightedPinned()), qPrintable(log()));
    QVERIFY2(key != Qt::Key_A || !hasPinnedSelection(), qPrintable(log()));
}

void RandomUser::changeView()
{
    const int choice = below(4);
    m_log += u"view %1"_s.arg(choice);
    if (choice == 0)
        m_view->sortByColumn(below(lockColumnCount), below(2) ? Qt::AscendingOrder : Qt::DescendingOrder);
    else if (choice == 1)
        groupList(m_ui.window, ListGrouping(below(3)));
    else if (choice == 2)
        m_ui.window.filterBar()->setText(
            std::array { u""_s, u"ttl>1s"_s, u"!lock:a"_s, u"!web-1"_s }[size_t(below(4))]);
    else if (below(2))
        pointAt(*m_view, cellCenter(*m_view, 0));
    else
        pointAway(*m_view);
}

void RandomUser::changeLocks()
{
    // The selected locks are the interesting ones.
    const QByteArray key
        = below(2) && !m_chosen.isEmpty() ? m_chosen.firstKey().split('#').constFirst() : keyOf(below(keyCount));
    const int choice = below(4);
    m_log += u"change %1 %2"_s.arg(QLatin1StringView(key)).arg(choice);
    const QSet<LockId> pinned = highlightedPinned();
    if (choice < 2 && m_ui.fake->lock(key))
        m_ui.fake->remove(key);
    if (choice > 0)
        acquire(key);
    waitForKey(key);
    QVERIFY2(highlightedPinned() == pinned, qPrintable(log()));
}

void RandomUser::changeOwnLocks()
{
    HeldLocks* own = m_ui.window.heldLocks();
    const auto held = std::ranges::find(own->locks(), HoldState::Held, &HeldLock::state);
    if (own->heldCount() > below(4)) {
        const quint64 id = held->id;
        const QByteArray key = held->grant.key;
        m_log += u"release "_s + QLatin1StringView(key);
        own->release(id);
        QVERIFY(QTest::qWaitFor([own, id] { return own->find(id)->state != HoldState::Held; }, patience));
        return waitForKey(key);
    }

    const QByteArray key = keyOf(below(keyCount));
    const QByteArray token = "me:1:" + QByteArray::number(++m_tokens);
    m_log += u"acquire "_s + QLatin1StringView(key);
    if (m_ui.fake->lock(key))
        m_ui.fake->remove(key);
    m_ui.fake->put(key, token, 1h);
    // Either the watch or the reply comes first.
    if (below(2))
        waitForKey(key);
    own->add({ .key = key, .token = token, .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
    waitForKey(key);
}

void RandomUser::waitForKey(const QByteArray& key)
{
    const auto hasArrived = [this, &key] {
        const LockRecord* held = m_ui.fake->lock(key);
        const LockRecord* listed = held ? m_model->record(held->id) : nullptr;
        return m_model->totalCount() == m_ui.fake->lockCount() && (!held || (listed && listed->token == held->token));
    };
    QVERIFY(QTest::qWaitFor(hasArrived, patience));
    if (below(2))
        m_model->settle();
}

void RandomUser::step()
{
    constexpr std::array steps { &RandomUser::click, &RandomUser::press, &RandomUser::changeView,
        &RandomUser::changeLocks, &RandomUser::changeOwnLocks };
    (this->*steps[size_t(below(int(steps.size())))])();

    // A collapsed group stands for locks that have no rows, so this user opens every group.
    for (const QList<ListSection> sections = m_model->rows().sections().sections();
         const ListSection& section : sections) {
        if (!section.isPlain && !(section.isExpanded && section.isWhole))
            m_model->listAll(section.group);
    }

    // Unless the rows are held still, each own hold has exactly one row, which is pinned.
    for (const HeldLock& own : m_ui.window.heldLocks()->locks()) {
        if (own.state != HoldState::Held || m_model->isStill())
            continue;
        m_model->settle();
        QVERIFY2(m_model->rows().pinned().contains(m_model->rowOf(pinnedIdOf(own.id))), qPrintable(log()));
        for (auto row = int(m_model->rows().pinned().count()); row < m_model->rowCount(); ++row) {
            const LockRecord* lock = m_model->isGhost(row) ? nullptr : m_model->recordAt(row);
            QVERIFY2(!lock || lock->token != own.grant.token, qPrintable(log()));
        }
    }
}

Holds RandomUser::expected() const
{
    Holds holds = highlighted(false);
    for (auto hold = holds.begin(); hold != holds.end(); ++hold)
        *hold = m_chosen.value(hold.key(), "never selected");
    return holds;
}

Holds RandomUser::released()
{
    m_ui.action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = m_ui.window.forceRelease()->dialog();
    Holds holds;
    for (qsizetype i = 0; dialog && dialog->isVisible() && i < dialog->review().count(); ++i)
        holds.insert(nameOf(dialog->review().at(i).seen), dialog->review().at(i).seen.token);
    if (dialog)
        dialog->reject();
    return holds;
}

QString holdsText(const Holds& holds)
{
    QStringList parts;
    for (auto hold = holds.cbegin(); hold != holds.cend(); ++hold)
        parts += QString::fromLatin1(hold.key() + '=' + *hold);
    return parts.join(u' ');
}

} // namespace

class ListSelectionTest final : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anActionTakesExactlyTheSelectedHolds();
    void theSuccessorNeedsANewClick();
    void aSelectionSurvivesRegrouping();
    void selectAllDropsAPinnedLockFromAnEmptyList();
    void aRangeDoesNotBringBackADeselectedPinnedLock();
    void aSearchResultGainsNoHold_data();
    void aSearchResultGainsNoHold();
};

void ListSelectionTest::anActionTakesExactlyTheSelectedHolds()
{
    RandomUser user(testSeed());
    QVERIFY(user.waitForRows());
    int releases = 0;
    int ownSelections = 0;
    for (int step = 0; step < 400 && !QTest::currentTestFailed(); ++step) {
        user.step();
        const Holds expected = user.expected();
        const Holds released = user.released();
        QVERIFY2(released == expected,
            qPrintable(u"%1\nreleased: %2\nselected: %3"_s.arg(user.log(), holdsText(released), holdsText(expected))));
        releases += released.isEmpty() ? 0 : 1;
        ownSelections += user.hasPinnedSelection() ? 1 : 0;
    }
    QVERIFY(releases > 50);
    QVERIFY(ownSelections > 0);
}

void ListSelectionTest::theSuccessorNeedsANewClick()
{
    const WindowFixture ui({ .locks = 0 });
    LockTableView* view = ui.window.view();
    const auto rowOf = [&ui] { return listRowOf(*ui.window.model(), u"lock:job"_s); };
    ui.fake->put("lock:job", "first", 1h);
    QTRY_COMPARE_WITH_TIMEOUT(rowOf(), 0, patience);

    // The watch sees either another token, or the end of the lock and a new one.
    for (const bool isReleasedFirst : { false, true }) {
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, cellCenter(*view, rowOf(), LockColumn::Remaining));
        const QByteArray selected = ui.fake->lock("lock:job")->token;
        if (isReleasedFirst)
            ui.fake->remove("lock:job");
        const LockId id = ui.fake->put("lock:job", selected + "-next", 1h);
        QTRY_VERIFY_WITH_TIMEOUT(
            view->currentLock() == id && ui.window.model()->record(id)->token != selected, patience);
        QCOMPARE(view->selectedLocks().value(0).token, selected);
    }
}

void ListSelectionTest::aSelectionSurvivesRegrouping()
{
    WindowFixture ui({ .locks = 0 });
    ui.fake->put("lock:a:1", "web-1:77:aa11aa11", 1h);
    const LockId id = ui.fake->put("lock:b:1", "web-2:77:bb22bb22", 1h);
    QTRY_VERIFY_WITH_TIMEOUT(ui.select("lock:b:1"), patience);
    ui.fake->put("lock:b:1", "web-1:77:cc33cc33", 1h);
    QTRY_COMPARE_WITH_TIMEOUT(ui.window.model()->record(id)->token, "web-1:77:cc33cc33", patience);

    for (const ListGrouping grouping : { ListGrouping::Holder, ListGrouping::LockGroup, ListGrouping::None }) {
        groupList(ui.window, grouping);
        for (const QString& filter : { u"lock:b"_s, QString() }) {
            ui.window.filterBar()->setText(filter);
            QCOMPARE(ui.window.view()->currentLock(), id);
            QCOMPARE(ui.window.view()->selectedLocks().value(0).token, "web-2:77:bb22bb22");
        }
    }
}

void ListSelectionTest::selectAllDropsAPinnedLockFromAnEmptyList()
{
    WindowFixture ui({ .locks = 0 });
    LockTableView* view = ui.window.view();
    ui.fake->put("lock:own", "me:1:1", 1h);
    const quint64 id = ui.window.heldLocks()->add(
        { .key = "lock:own", .token = "me:1:1", .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
    QVERIFY(ui.settle());
    view->selectLock(pinnedIdOf(id));
    QCOMPARE(ui.window.model()->rowCount(), 1);
    QCOMPARE(view->selectedLocks().size(), 1);

    QTest::keyClick(view, Qt::Key_A, Qt::ControlModifier);
    QVERIFY(view->selectedLocks().isEmpty());
}

void ListSelectionTest::aRangeDoesNotBringBackADeselectedPinnedLock()
{
    WindowFixture ui({ .locks = 0 });
    LockTableView* view = ui.window.view();
    ui.window.model()->foldBrief(false);
    ui.fake->put("lock:a", "web-1:77:aa11aa11", 1h);
    ui.fake->put("lock:b", "web-2:77:bb22bb22", 1h);
    ui.fake->put("lock:own", "me:1:1", 1h);
    const quint64 id = ui.window.heldLocks()->add(
        { .key = "lock:own", .token = "me:1:1", .ttl = 1h, .validUntil = steadyNow() + 1h }, false);
    QVERIFY(ui.settle());
    QCOMPARE(ui.window.model()->rowCount(), 3);
    QCOMPARE(ui.window.model()->rowOf(pinnedIdOf(id)), 0);

    QTest::mouseClick(view->viewport(), Qt::LeftButton, Qt::NoModifier, cellCenter(*view, 0));
    for (const int row : { 1, 0 })
        QTest::mouseClick(view->viewport(), Qt::LeftButton, Qt::ControlModifier, cellCenter(*view, row));
    QVERIFY(!view->selectionModel()->isRowSelected(0));

    QTest::keyClick(view, Qt::Key_End, Qt::ShiftModifier);
    QVERIFY(!view->selectionModel()->isRowSelected(0));
    QCOMPARE(view->selectedLocks().size(), 2);
}

void ListSelectionTest::aSearchResultGainsNoHold_data()
{
    QTest::addColumn<bool>("movesRows");
    QTest::newRow("in place") << false;
    QTest::newRow("rows move") << true;
}

void ListSelectionTest::aSearchResultGainsNoHold()
{
    QFETCH(const bool, movesRows);
    const WindowFixture ui({ .locks = 0 });
    LockTableModel* model = ui.window.model();
    LockTableView* view = ui.window.view();
    const auto showResults = [&](const QByteArrayList& keys) {
        QList<ExtraRow> rows;
        for (const QByteArray& key : keys) {
            rows.append({ .kind = ExtraRow::Kind::Match });
            rows.last().match.key = key;
            if (const LockRecord* lock = ui.fake->lock(key))
                rows.last().lock.last = *lock;
        }
        model->setMatches(rows);
    };
    const auto selectedTokens = [view] {
        QByteArrayList tokens;
        for (const QList<LockRecord> locks = view->selectedLocks(); const LockRecord& lock : locks)
            tokens += lock.token;
        return tokens.join(' ');
    };

    // A negated filter starts no search, which would replace these results.
    ui.window.filterBar()->setText(u"!lock"_s);
    ui.fake->put("lock:kept", "kept", 1h);
    ui.fake->put("lock:passed", "first", 1h);
    QTRY_COMPARE_WITH_TIMEOUT(model->totalCount(), 2, patience);
    QByteArrayList keys { "lock:kept", "lock:passed", "lock:free" };
    showResults(keys);
    view->selectAll();
    QCOMPARE(view->selectedHolds().rows(), QList<int>({ 0, 1, 2 }));

    ui.fake->remove("lock:passed");
    ui.fake->put("lock:passed", "second", 1h);
    const LockId acquired = ui.fake->put("lock:free", "unseen", 1h);
    QTRY_VERIFY_WITH_TIMEOUT(model->record(acquired), patience);
    if (movesRows)
        keys += "lock:other";
    showResults(keys);
    QCOMPARE(view->selectedHolds().rows(), QList<int>({ 0, 1 }));
    QCOMPARE(selectedTokens(), "kept first");

    // A later change of the selection must not adopt the new holders of the other rows.
    view->selectionModel()->select(model->index(0, 0), QItemSelectionModel::Deselect | QItemSelectionModel::Rows);
    QCOMPARE(selectedTokens(), "first");
}

} // namespace lockscope

QTEST_MAIN(lockscope::ListSelectionTest)
#include "tst_listselection.moc"
