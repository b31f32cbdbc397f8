// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablelayout.h"

#include "base/async/singleshot.h"
#include "common/savedlayout.h"
#include "common/style/characterwidth.h"
#include "common/style/themestyle.h"
#include "locktable/columncontents.h"
#include "locktable/countdowndelegate.h"
#include "locktable/familydelegate.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/lockcolumns.h"
#include "locktable/locktablemodel.h"

#include <QActionGroup>
#include <QHeaderView>
#include <QMenu>
#include <QScopedValueRollback>
#include <QTableView>

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

constexpr std::array defaultTableColumns { LockColumn::State, LockColumn::Key, LockColumn::Owner, LockColumn::Token,
    LockColumn::Held, LockColumn::Remaining, LockColumn::Family };
/// In a narrow table these are left out, in this order.
constexpr std::array dispensableColumns { LockColumn::Family, LockColumn::Held, LockColumn::Owner };
constexpr int squeezedCharacters = 8; // of key and token
constexpr int hostAndPidCharacters = 24;
constexpr int longerKeyCharacters = 8; // that Key keeps free for later keys
// Beside groups, their names and notes need the room.
constexpr int groupNoteCharacters = 24;
constexpr int groupedHolderCharacters = 18;
constexpr int groupedTokenCharacters = 16;
constexpr Milliseconds columnRetryInterval { 250 };
constexpr int extraTextCharacters = 36; // that key, holder and token need beyond their least widths

bool isDefaultColumn(LockColumn column) { return std::ranges::count(defaultTableColumns, column) > 0; }

/// The default columns, and then the hidden ones.
QList<LockColumn> defaultColumnOrder()
{
    QList<LockColumn> order(defaultTableColumns.begin(), defaultTableColumns.end());
    for (int i = 0; i < lockColumnCount; ++i) {
        if (!isDefaultColumn(LockColumn(i)))
            order.append(LockColumn(i));
    }
    return order;
}

} // namespace

LockTableLayout::LockTableLayout(QTableView* view)
    : QObject(view)
    , m_view(view)
    , m_header(view->horizontalHeader())
    , m_contents(new ColumnContents(view))
    , m_menu(new QMenu(view))
    , m_sortMenu(new QMenu(view))
{
    m_header->setSectionsMovable(true);
    m_header->setSectionResizeMode(QHeaderView::Interactive);
    m_header->setMinimumSectionSize(narrowestSection);
    m_header->setHighlightSections(false);
    m_header->setProperty(ThemeStyle::headerMargin, LockCellDelegate::margin);
    m_header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_header, &QWidget::customContextMenuRequested, m_menu,
        [this](const QPoint& at) { m_menu->popup(m_header->mapToGlobal(at)); });
    connect(m_header, &QHeaderView::sectionResized, this, &LockTableLayout::sectionResized);
    connect(m_contents, &ColumnContents::changed, this, &LockTableLayout::followContents);
    setUpSingleShot(m_retry, this, &LockTableLayout::followContents);
    connect(m_header, &QHeaderView::geometriesChanged, m_contents, &ColumnContents::measureSoon);
    buildMenu();
    buildSortMenu();
    reset();
}

void LockTableLayout::reset()
{
    {
        const QScopedValueRollback changing(m_isChanging, true);
        const QList<LockColumn> order = defaultColumnOrder();
        for (int place = 0; place < lockColumnCount; ++place) {
            const LockColumn column = order.at(place);
            m_header->setSectionHidden(int(column), !isDefaultColumn(column));
            m_header->resizeSection(int(column), charactersWide(lockColumnSpec(column).window.usual));
            m_header->moveSection(m_header->visualIndex(int(column)), place);
        }
        m_shownByItself.clear();
        m_sizedByHand.clear();
        m_dropped.clear();
        m_shownByHand.clear();
        m_isKeyFitted = true;
    }
    m_header->setSortIndicator(int(usualLockSort.column), usualLockSort.order);
    showWanted();
    fit();
}

void LockTableLayout::setWanted(LockColumn column, bool wanted)
{
    const int section = int(column);
    if (wanted == m_wanted.contains(section))
        return;
    if (wanted) {
        m_wanted.insert(section);
        if (!isGrouped() || column != LockColumn::Waiters)
            showByItself(section);
    } else {
        m_wanted.remove(section);
    }
    followContents();
}

void LockTableLayout::setFamilyRedundant(bool isRedundant)
{
    if (std::exchange(m_isFamilyRedundant, isRedundant) != isRedundant)
        followContents();
}

void LockTableLayout::setGrouping(ListGrouping grouping, int stripWidth)
{
    m_grouping = grouping;
    m_wantedStripWidth = stripWidth;
    showWanted();
    fit();
}

void LockTableLayout::showWanted()
{
    for (const int section : std::as_const(m_wanted))
        showByItself(section);

    constexpr int waiters = int(LockColumn::Waiters);
    const bool isHiddenByHand = m_shownByHand.contains(waiters) && m_header->isSectionHidden(waiters);
    if (isGrouped() && !isHiddenByHand)
        showByItself(waiters);
    if (!m_shownByItself.contains(waiters))
        return;

    const int from = m_header->visualIndex(waiters);
    const int ttl = m_header->visualIndex(int(LockColumn::Remaining));
    m_header->moveSection(from, !isGrouped() ? 1 : from < ttl ? ttl : ttl + 1);
}

int LockTableLayout::room() const { return m_view->viewport()->width() - m_stripWidth; }

void LockTableLayout::setSettled(bool isSettled)
{
    if (isSettled == m_isSettled)
        return;

    m_isSettled = false;
    if (auto* model = static_cast<LockTableModel*>(m_view->model()); !model->isStill())
        model->settle(); // the last rows of the scan may not have their places yet
    m_contents->measure();
    followContents();
    m_isSettled = isSettled;
}

void LockTableLayout::followContents()
{
    const bool isAimedAt
        = static_cast<const LockTableModel*>(m_view->model())->isStill() || (m_isSettled && m_view->underMouse());
    if (isAimedAt)
        m_retry.start(columnRetryInterval);
    else if (m_isSettled)
        growFromKey();
    else
        fit();
}

/// Shows and widens columns. Only Key becomes narrower, so the columns at its other side keep their places.
void LockTableLayout::growFromKey()
{
    const QScopedValueRollback changing(m_isChanging, true);
    for (const LockColumn column : { LockColumn::Database, LockColumn::Waiters, LockColumn::Family })
        showFromKey(int(column));
    if (!m_isKeyFitted)
        return;

    constexpr int key = int(LockColumn::Key);
    constexpr int state = int(LockColumn::State);
    if (const bool showsWords = m_header->sectionSize(state) > narrowestSection; showsWords)
        widen(state, leastWidth(state), key, charactersWide(squeezedCharacters));
    widenHolder();
    widen(int(LockColumn::Family), leastWidth(int(LockColumn::Family)), key, keptKeyWidth());
}

/// The library matters less than a whole key, so it appears only in room that Key can spare.
void LockTableLayout::showFromKey(int section)
{
    constexpr int key = int(LockColumn::Key);
    const int keyWidth = m_header->sectionSize(key) - leastWidth(section);
    const bool lacksRoom = m_isKeyFitted && section == int(LockColumn::Family) && keyWidth < keptKeyWidth();
    if (tellsNothing(section) || lacksRoom || !m_dropped.remove(section))
        return;

    m_header->setSectionHidden(section, false);
    m_header->resizeSection(section, leastWidth(section));
    if (m_isKeyFitted)
        m_header->resizeSection(key, std::max(keyWidth, charactersWide(squeezedCharacters)));
}

/// Widens `section` toward `width` with the pixels that `giver` has beyond `keptWidth`.
void LockTableLayout::widen(int section, int width, int giver, int keptWidth)
{
    const int pixels = std::min(width - m_header->sectionSize(section), m_header->sectionSize(giver) - keptWidth);
    if (pixels <= 0 || !isShown(section) || m_sizedByHand.contains(section))
        return;

    m_header->resizeSection(giver, m_header->sectionSize(giver) - pixels);
    m_header->resizeSection(section, m_header->sectionSize(section) + pixels);
}

/// The column counts as dropped until the next fit or growth shows it.
void LockTableLayout::showByItself(int section)
{
    if (!m_header->isSectionHidden(section))
        return;
    m_shownByItself.insert(section);
    m_dropped.insert(section);
    // Beside the state, where it is seen.
    m_header->moveSection(m_header->visualIndex(section), 1);
}

QByteArray LockTableLayout::save() const
{
    const int sorted = std::clamp(m_header->sortIndicatorSection(), 0, lockColumnCount - 1);
    SavedLayout layout;
    layout.sortColumn = lockColumnSpec(LockColumn(sorted)).id;
    layout.isDescending = m_header->sortIndicatorOrder() == Qt::DescendingOrder;
    layout.isKeyFitted = m_isKeyFitted;
    for (int i = 0; i < lockColumnCount; ++i) {
        const bool isHidden = (m_header->isSectionHidden(i) && !m_dropped.contains(i)) || m_shownByItself.contains(i);
        // A hidden section says 0: its width comes back by showing it, at its default.
        const int width = isHidden ? std::max(narrowestSection, m_header->defaultSectionSize())
            : i == int(LockColumn::Key) || m_sizedByHand.contains(i)
            ? m_header->sectionSize(i)
            : charactersWide(lockColumnSpec(LockColumn(i)).window.usual);
        layout.columns.append(
            SavedColumn { lockColumnSpec(LockColumn(i)).id, width, m_header->visualIndex(i), isHidden });
    }
    return savedLayoutBytes(layout);
}

bool LockTableLayout::restore(const QByteArray& saved)
{
    SavedLayout layout;
    if (!readSavedLayout(saved, layout))
        return false;
    reset();
    {
        const QScopedValueRollback changing(m_isChanging, true);
        showDropped();
        std::ranges::sort(layout.columns, {}, &SavedColumn::place);
        int place = 0;
        for (const SavedColumn& column : std::as_const(layout.columns)) {
            const int section = columnById(column.id);
            if (section < 0)
                continue;
            m_header->moveSection(m_header->visualIndex(section), std::min(place++, lockColumnCount - 1));
            m_header->setSectionHidden(section, column.isHidden && section != int(LockColumn::Key));
            m_shownByItself.remove(section);
            if (!column.isHidden && column.width > 0) {
                m_header->resizeSection(section, column.width);
                if (!isDefaultWidth(section, column.width))
                    m_sizedByHand.insert(section);
            }
        }
        m_isKeyFitted = layout.isKeyFitted;
    }
    m_header->setSortIndicator(
        columnById(layout.sortColumn), layout.isDescending ? Qt::DescendingOrder : Qt::AscendingOrder);
    showWanted();
    fit();
    return true;
}

void LockTableLayout::rankBy(int column)
{
    m_shownByItself.remove(column);
    m_shownByHand.insert(column);
    m_header->setSectionHidden(column, false);
    m_header->setSortIndicator(column, Qt::DescendingOrder);
    fit();
}

void LockTableLayout::fit()
{
    if (m_isChanging)
        return;
    const QScopedValueRollback changing(m_isChanging, true);
    dropColumns();
    if (!m_isKeyFitted)
        return;

    constexpr int key = int(LockColumn::Key);
    int others = 0;
    for (int i = 0; i < lockColumnCount; ++i)
        others += i != key && isShown(i) ? wantedWidth(i) : 0;
    const int spare = room() - others - wantedKeyWidth() - reserveOfKey();
    giveWay(std::max(0, -spare));

    // Many libraries append a thread or a counter to a UUID, so the token shares the spare room with the key.
    constexpr int token = int(LockColumn::Token);
    constexpr int longestSuffix = 16;
    if (spare > 0 && isShown(token) && !m_sizedByHand.contains(token))
        m_header->resizeSection(token, wantedWidth(token) + std::min(spare / 2, charactersWide(longestSuffix)));
    others = m_header->length() - m_header->sectionSize(key);
    if (room() - others < leastWidth(key))
        return squeeze();
    m_header->resizeSection(key, room() - others);

    // A long holder takes the room that the key does not use, and then shortens the token to its usual width.
    widenHolder();
    if (!m_sizedByHand.contains(token)) {
        widen(int(LockColumn::Owner), longestHolderWidth(), token,
            charactersWide(lockColumnSpec(LockColumn::Token).window.usual));
    }
}

void LockTableLayout::widenHolder()
{
    // The evidence of a holder is in this column, and can use any room.
    const int width = m_grouping == ListGrouping::Holder ? widestSection : longestHolderWidth();
    widen(int(LockColumn::Owner), width, int(LockColumn::Key), keptKeyWidth());
}

int LockTableLayout::longestHolderWidth() const
{
    return m_contents->textWidth(LockColumn::Owner).value_or(0) + 2 * LockCellDelegate::margin;
}

int LockTableLayout::shortage() const
{
    // From the font's size alone, because fonts of different scripts have different character widths.
    const double character = m_view->fontInfo().pixelSize() / 2.0;
    double needed = 0;
    for (int i = 0; i < lockColumnCount; ++i) {
        if (m_header->isSectionHidden(i))
            continue;
        needed += m_sizedByHand.contains(i) && i != int(LockColumn::Key)
            ? m_header->sectionSize(i)
            : character * lockColumnSpec(LockColumn(i)).window.least + 2 * LockCellDelegate::margin;
    }
    return int(needed) - room();
}

void LockTableLayout::showDropped()
{
    for (const int section : std::exchange(m_dropped, {}))
        m_header->setSectionHidden(section, false);
}

void LockTableLayout::drop(int section)
{
    m_dropped.insert(section);
    m_header->setSectionHidden(section, true);
}

void LockTableLayout::dropColumns()
{
    showDropped();
    m_stripWidth = m_wantedStripWidth;
    for (const int section : std::as_const(m_shownByItself)) {
        if (tellsNothing(section))
            drop(section);
    }
    if (!m_isKeyFitted)
        return;

    for (const LockColumn column : dispensableColumns) {
        const int section = int(column);
        // The library matters less than a readable token and holder.
        const bool isLibrary = column == LockColumn::Family;
        if (!isLibrary && shortage() > 0)
            m_stripWidth = 0;
        const int reserve = isLibrary ? extraTextCharacters * m_view->fontInfo().pixelSize() / 2 : 0;
        const bool isKept = shortage() + reserve <= 0 && !tellsNothing(section);
        if (!isKept && isShown(section) && !m_sizedByHand.contains(section) && !m_shownByHand.contains(section))
            drop(section);
    }
}

/// Key and token share what the other columns leave.
void LockTableLayout::squeeze()
{
    constexpr int key = int(LockColumn::Key);
    constexpr int state = int(LockColumn::State);
    constexpr int token = int(LockColumn::Token);
    const auto isElastic = [this](int section) { return isShown(section) && !m_sizedByHand.contains(section); };
    if (isElastic(state) && !isGrouped() && shortage() > charactersWide(squeezedCharacters))
        m_header->resizeSection(state, narrowestSection);
    const int least = charactersWide(squeezedCharacters);
    const auto roomOfKey = [this] { return room() - m_header->length() + m_header->sectionSize(key); };
    if (isElastic(token))
        m_header->resizeSection(token, std::max(least, (roomOfKey() + m_header->sectionSize(token)) * 2 / 5));
    m_header->resizeSection(key, std::max(least, roomOfKey()));
}

/// The columns with room to spare give way first, then the token, then a holder's details, then the key, and the
/// holder's name last. `missing` includes the reserve of Key, which costs no more than the middle of a long token.
void LockTableLayout::giveWay(int missing)
{
    QList<int> others;
    QList<int> token;
    QList<int> holder;
    for (int i = 0; i < lockColumnCount; ++i) {
        if (i == int(LockColumn::Key) || !isShown(i) || m_sizedByHand.contains(i))
            continue;
        (i == int(LockColumn::Token) ? token : i == int(LockColumn::Owner) ? holder : others) += i;
    }

    missing -= shrink(others, missing);
    const int tokenMiddle
        = wantedWidth(int(LockColumn::Token)) - charactersWide(lockColumnSpec(LockColumn::Token).window.usual);
    missing -= shrink(token, std::max({ std::min(missing, tokenMiddle), missing - reserveOfKey(), 0 }));
    missing -= reserveOfKey();
    const int keyRoom = wantedKeyWidth() - leastWidth(int(LockColumn::Key));
    const int holderDetails = wantedWidth(int(LockColumn::Owner)) - charactersWide(hostAndPidCharacters);
    shrink(holder, std::max({ std::min(missing, holderDetails), missing - keyRoom, 0 }));
}

/// Takes up to `pixels` from the wanted widths, in proportion to what each section can spare. Returns how many.
int LockTableLayout::shrink(const QList<int>& sections, int pixels)
{
    int spare = 0;
    for (const int section : sections)
        spare += wantedWidth(section) - leastWidth(section);

    const double share = spare > 0 ? std::min(1.0, double(pixels) / spare) : 0;
    for (const int section : sections) {
        const int give = wantedWidth(section) - leastWidth(section);
        m_header->resizeSection(section, wantedWidth(section) - int(std::ceil(share * give)));
    }
    return std::min(pixels, spare);
}

// A section that is being hidden has lost its width first.
bool LockTableLayout::isShown(int section) const
{
    return !m_header->isSectionHidden(section) && m_header->sectionSize(section) > 0;
}

bool LockTableLayout::isEmptyColumn(int section) const
{
    return section != int(LockColumn::Key) && m_contents->textWidth(LockColumn(section)) == 0;
}

bool LockTableLayout::tellsNothing(int section) const
{
    if (section == int(LockColumn::Family))
        return m_isFamilyRedundant || isGrouped();
    if (section == int(LockColumn::Waiters) && isGrouped())
        return false;

    const bool hasOnlyDashes
        = section == int(LockColumn::Waiters) && m_contents->textWidth(LockColumn::Waiters).value_or(0) == 0;
    return m_shownByItself.contains(section) && (!m_wanted.contains(section) || hasOnlyDashes);
}

/// With this width, the keys are still whole after the Waiters column has appeared.
int LockTableLayout::keptKeyWidth() const
{
    const int waiters = charactersWide(lockColumnSpec(LockColumn::Waiters).window.least);
    if (isGrouped())
        return wantedKeyWidth() + charactersWide(groupNoteCharacters);
    return wantedKeyWidth() + (isShown(int(LockColumn::Waiters)) ? 0 : waiters);
}

/// No other column can give way later, so Key needs spare room for waiters, holders and longer keys.
int LockTableLayout::reserveOfKey() const
{
    constexpr int holder = int(LockColumn::Owner);
    const bool mayGrow = isShown(holder) && !m_sizedByHand.contains(holder);
    const int forHolder = mayGrow ? std::max(charactersWide(hostAndPidCharacters) - wantedWidth(holder), 0) : 0;
    return keptKeyWidth() - wantedKeyWidth() + forHolder + charactersWide(longerKeyCharacters);
}

int LockTableLayout::wantedKeyWidth() const
{
    const std::optional<int> longest = m_contents->textWidth(LockColumn::Key);
    if (!longest)
        return charactersWide(lockColumnSpec(LockColumn::Key).window.usual);
    return std::max(leastWidth(int(LockColumn::Key)), *longest + 2 * LockCellDelegate::margin);
}

int LockTableLayout::charactersWide(int characters) const
{
    return characterWidth(m_view->fontMetrics()) * characters + 2 * LockCellDelegate::margin;
}

int LockTableLayout::leastWidth(int section) const
{
    const auto column = LockColumn(section);
    const QFontMetrics metrics = m_view->fontMetrics();
    const int duration = CountdownDelegate::labelWidth(metrics) + 2 * LockCellDelegate::margin;
    constexpr int shortestBar = 30; // with its gap
    const int label = m_contents->textWidth(column).value_or(0) + 2 * LockCellDelegate::margin;
    const int usualLeast = charactersWide(lockColumnSpec(column).window.least);

    switch (column) {
    case LockColumn::Remaining:
        return std::max(usualLeast, duration + shortestBar);
    case LockColumn::Held:
        return std::max(usualLeast, duration + metrics.horizontalAdvance(QStringLiteral("≥ ")));
    case LockColumn::State:
        return std::max(usualLeast, label + LockCellDelegate::glyphSpace);
    case LockColumn::Family:
        // The name of a later library may find no more room.
        return std::max(charactersWide(lockColumnSpec(column).window.usual), label + FamilyDelegate::iconSpace);
    default:
        break;
    }

    constexpr int sortArrowWidth = 12;
    const int title = metrics.horizontalAdvance(lockColumnTitle(column)) + 2 * LockCellDelegate::margin;
    return isEmptyColumn(section) ? std::min(usualLeast, title + sortArrowWidth) : usualLeast;
}

/// Layouts store default widths in pixels. Earlier versions derived them from the font's average character.
bool LockTableLayout::isDefaultWidth(int section, int width) const
{
    const int characters = lockColumnSpec(LockColumn(section)).window.usual;
    return width == charactersWide(characters)
        || width == m_view->fontMetrics().averageCharWidth() * characters + 2 * LockCellDelegate::margin;
}

int LockTableLayout::wantedWidth(int section) const
{
    if (isGrouped() && !m_sizedByHand.contains(section)) {
        const int characters = section == int(LockColumn::Owner) ? groupedHolderCharacters
            : section == int(LockColumn::Token)                  ? groupedTokenCharacters
                                                                 : 0;
        return std::max(leastWidth(section), charactersWide(characters));
    }
    if (section == int(LockColumn::Token) && !m_sizedByHand.contains(section)) {
        const QFontMetrics metrics(LockCellDelegate::tokenFont(m_view->font()));
        return metrics.horizontalAdvance(QStringLiteral("00000000-0000-0000-0000-0000000000000"))
            + 2 * LockCellDelegate::margin; // a UUID, and a little more
    }
    if (m_sizedByHand.contains(section))
        return m_header->sectionSize(section);
    if (isEmptyColumn(section))
        return leastWidth(section);

    const int usual = std::max(leastWidth(section), charactersWide(lockColumnSpec(LockColumn(section)).window.usual));
    const std::optional<int> longest = m_contents->textWidth(LockColumn(section));
    if (section != int(LockColumn::Owner) || !longest)
        return usual;

    // Short holders leave their room to the token.
    return std::min(usual, std::max(*longest + 2 * LockCellDelegate::margin, charactersWide(hostAndPidCharacters)));
}

void LockTableLayout::buildMenu()
{
    for (int i = 0; i < lockColumnCount; ++i) {
        QAction* action = m_menu->addAction(lockColumnTitle(LockColumn(i)));
        action->setCheckable(true);
        action->setToolTip(lockColumnTip(LockColumn(i)));
        // Without the key, nobody knows what a row is.
        action->setEnabled(i != int(LockColumn::Key));
        connect(action, &QAction::triggered, this, [this, i](bool isShown) {
            m_shownByItself.remove(i);
            m_dropped.remove(i);
            m_shownByHand.insert(i);
            m_header->setSectionHidden(i, !isShown);
            fit();
        });
    }
    m_menu->addSeparator();
    connect(m_menu->addAction(tr("Reset Columns")), &QAction::triggered, this, &LockTableLayout::reset);
    connect(m_menu, &QMenu::aboutToShow, this, &LockTableLayout::updateMenu);
    m_menu->setToolTipsVisible(true);
}

void LockTableLayout::buildSortMenu()
{
    auto* columns = new QActionGroup(this);
    for (int i = 0; i < lockColumnCount; ++i) {
        QAction* action = m_sortMenu->addAction(lockColumnTitle(LockColumn(i)));
        action->setCheckable(true);
        columns->addAction(action);
        // The order of the previous column says nothing about this one.
        const Qt::SortOrder order = LockColumn(i) == usualLockSort.column ? usualLockSort.order : Qt::AscendingOrder;
        connect(action, &QAction::triggered, this, [this, i, order] { m_header->setSortIndicator(i, order); });
    }
    m_sortMenu->addSeparator();
    QAction* descending = m_sortMenu->addAction(tr("&Descending"));
    descending->setCheckable(true);
    connect(descending, &QAction::triggered, this, [this](bool isDescending) {
        m_header->setSortIndicator(
            m_header->sortIndicatorSection(), isDescending ? Qt::DescendingOrder : Qt::AscendingOrder);
    });
    connect(m_sortMenu, &QMenu::aboutToShow, this, [this, columns, descending] {
        const int sorted = m_header->sortIndicatorSection();
        if (sorted >= 0 && sorted < lockColumnCount)
            columns->actions().at(sorted)->setChecked(true);
        descending->setChecked(m_header->sortIndicatorOrder() == Qt::DescendingOrder);
    });
}

void LockTableLayout::updateMenu()
{
    const QList<QAction*> actions = m_menu->actions();
    for (int i = 0; i < lockColumnCount; ++i)
        actions[i]->setChecked(!m_header->isSectionHidden(i));
}

void LockTableLayout::sectionResized(int section, int before, int after)
{
    if (m_isChanging)
        return;
    if (before == 0 || after == 0) { // shown or hidden
        fit();
        return;
    }
    if (section == int(LockColumn::Key))
        m_isKeyFitted = false;
    else
        m_sizedByHand.insert(section);
    fit();
}

} // namespace lockscope
