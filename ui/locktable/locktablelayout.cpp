// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablelayout.h"

#include "common/style/characterwidth.h"
#include "common/style/themestyle.h"
#include "locktable/columncontents.h"
#include "locktable/countdowndelegate.h"
#include "locktable/familydelegate.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/lockcolumns.h"

#include <QActionGroup>
#include <QDataStream>
#include <QHeaderView>
#include <QIODevice>
#include <QMenu>
#include <QScopedValueRollback>
#include <QTableView>

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

constexpr quint8 layoutVersion = 2;
constexpr int narrowestSection = 32;
constexpr int widestSection = 4000;
constexpr std::array defaultTableColumns { LockColumn::State, LockColumn::Key, LockColumn::Owner, LockColumn::Token,
    LockColumn::Held, LockColumn::Remaining, LockColumn::Family };
/// In a narrow table these are left out, in this order.
constexpr std::array dispensableColumns { LockColumn::Family, LockColumn::Held, LockColumn::Owner };
constexpr int squeezedCharacters = 8; // of key and token
constexpr int hostAndPidCharacters = 24;
constexpr int extraTextCharacters = 36; // that key, holder and token need beyond their least widths
/// Follows the columns since the list has replaced the tree. Earlier versions ignore it.
constexpr quint8 knowsTokenColumn = 1;

struct SavedColumn {
    QByteArray id;
    qint32 width = 0; ///< 0: the default
    qint32 place = 0;
    bool isHidden = false;
};

struct SavedLayout {
    QByteArray sortColumn;
    bool isDescending = false;
    bool isKeyFitted = true;
    QList<SavedColumn> columns;
};

int columnById(const QByteArray& id)
{
    for (int i = 0; i < lockColumnCount; ++i) {
        if (id == lockColumnSpec(LockColumn(i)).id)
            return i;
    }
    return -1;
}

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

bool isSane(const SavedLayout& layout)
{
    if (columnById(layout.sortColumn) < 0 || layout.columns.isEmpty() || layout.columns.size() > 100)
        return false;
    return std::all_of(layout.columns.begin(), layout.columns.end(), [](const SavedColumn& column) {
        return column.width >= narrowestSection && column.width <= widestSection && column.place >= 0
            && column.place < 100;
    });
}

// Version 1 was written at each end of the program, whether anything had been chosen or not.
bool isFormerDefault(const SavedLayout& layout)
{
    constexpr int shownFirst = int(LockColumn::Renewals) + 1;
    for (int i = 0; i < int(layout.columns.size()); ++i) {
        const SavedColumn& column = layout.columns[i];
        if (columnById(column.id) != i || column.place != i || column.isHidden != (i >= shownFirst))
            return false;
    }
    return layout.sortColumn == "remaining" && !layout.isDescending;
}

void takePresentDefault(SavedLayout& layout)
{
    layout.sortColumn = lockColumnSpec(usualLockSort.column).id;
    layout.isDescending = usualLockSort.order == Qt::DescendingOrder;
    layout.columns.clear();
}

// The table hid the token by default, so that was nobody's choice.
void showTokenColumn(SavedLayout& layout)
{
    const auto token = std::ranges::find(layout.columns, QByteArray("token"), &SavedColumn::id);
    const auto holder = std::ranges::find(layout.columns, QByteArray("owner"), &SavedColumn::id);
    if (token == layout.columns.end() || holder == layout.columns.end() || !token->isHidden)
        return;

    const qint32 place = holder->place + 1;
    for (SavedColumn& column : layout.columns)
        column.place += column.place >= place ? 1 : 0;
    *token = { token->id, 0, place, false };
}

bool read(const QByteArray& saved, SavedLayout& layout)
{
    QDataStream stream(saved);
    stream.setVersion(QDataStream::Qt_6_0);
    quint8 version = 0;
    quint8 count = 0;
    stream >> version;
    if (version < 1 || version > layoutVersion)
        return false;
    stream >> layout.sortColumn >> layout.isDescending >> layout.isKeyFitted >> count;
    for (int i = 0; i < count && stream.status() == QDataStream::Ok; ++i) {
        SavedColumn column;
        stream >> column.id >> column.width >> column.place >> column.isHidden;
        layout.columns.append(column);
    }
    if (stream.status() != QDataStream::Ok || !isSane(layout))
        return false;
    if (version == 1 && isFormerDefault(layout))
        takePresentDefault(layout);
    if (stream.atEnd())
        showTokenColumn(layout);
    return true;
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
    connect(m_contents, &ColumnContents::changed, this, &LockTableLayout::fit);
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
    for (const int section : std::as_const(m_wanted))
        showByItself(section);
    fit();
}

void LockTableLayout::setWanted(LockColumn column, bool wanted)
{
    const int section = int(column);
    if (wanted == m_wanted.contains(section))
        return;
    if (wanted) {
        m_wanted.insert(section);
        showByItself(section);
    } else {
        m_wanted.remove(section);
        if (m_shownByItself.remove(section)) {
            m_dropped.remove(section);
            m_header->moveSection(m_header->visualIndex(section), int(defaultColumnOrder().indexOf(column)));
            m_header->setSectionHidden(section, true);
        }
    }
    fit();
}

void LockTableLayout::setFamilyRedundant(bool isRedundant)
{
    if (std::exchange(m_isFamilyRedundant, isRedundant) != isRedundant)
        fit();
}

void LockTableLayout::showByItself(int section)
{
    if (!m_header->isSectionHidden(section))
        return;
    m_shownByItself.insert(section);
    // Beside the state, where it is seen.
    m_header->moveSection(m_header->visualIndex(section), 1);
    m_header->setSectionHidden(section, false);
}

QByteArray LockTableLayout::save() const
{
    QByteArray saved;
    QDataStream stream(&saved, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_0);
    const int sorted = std::clamp(m_header->sortIndicatorSection(), 0, lockColumnCount - 1);
    stream << layoutVersion << QByteArray(lockColumnSpec(LockColumn(sorted)).id)
           << (m_header->sortIndicatorOrder() == Qt::DescendingOrder) << m_isKeyFitted << quint8(lockColumnCount);
    for (int i = 0; i < lockColumnCount; ++i) {
        const bool isHidden = (m_header->isSectionHidden(i) && !m_dropped.contains(i)) || m_shownByItself.contains(i);
        // A hidden section says 0: its width comes back by showing it, at its default.
        const int width = isHidden ? std::max(narrowestSection, m_header->defaultSectionSize())
            : i == int(LockColumn::Key) || m_sizedByHand.contains(i)
            ? m_header->sectionSize(i)
            : charactersWide(lockColumnSpec(LockColumn(i)).window.usual);
        stream << QByteArray(lockColumnSpec(LockColumn(i)).id) << qint32(width) << qint32(m_header->visualIndex(i))
               << isHidden;
    }
    stream << knowsTokenColumn;
    return saved;
}

bool LockTableLayout::restore(const QByteArray& saved)
{
    SavedLayout layout;
    if (!read(saved, layout))
        return false;
    reset();
    {
        const QScopedValueRollback changing(m_isChanging, true);
        showDropped();
        std::sort(layout.columns.begin(), layout.columns.end(),
            [](const SavedColumn& a, const SavedColumn& b) { return a.place < b.place; });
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
    for (const int section : std::as_const(m_wanted))
        showByItself(section);
    fit();
    return true;
}

void LockTableLayout::rankBy(int column)
{
    m_shownByHand.insert(column);
    m_header->setSectionHidden(column, false);
    m_header->setSortIndicator(column, Qt::DescendingOrder);
    fit();
}

void LockTableLayout::fit()
{
    if (!m_isKeyFitted || m_isChanging)
        return;
    const QScopedValueRollback changing(m_isChanging, true);
    dropColumns();
    constexpr int key = int(LockColumn::Key);
    int others = 0;
    for (int i = 0; i < lockColumnCount; ++i)
        others += i != key && isShown(i) ? wantedWidth(i) : 0;
    const int spare = m_view->viewport()->width() - others - wantedKeyWidth();
    giveWay(std::max(0, -spare));

    // Many libraries append a thread or a counter to a UUID, so the token shares the spare room with the key.
    constexpr int token = int(LockColumn::Token);
    constexpr int longestSuffix = 16;
    if (spare > 0 && isShown(token) && !m_sizedByHand.contains(token))
        m_header->resizeSection(token, wantedWidth(token) + std::min(spare / 2, charactersWide(longestSuffix)));
    others = m_header->length() - m_header->sectionSize(key);
    if (m_view->viewport()->width() - others < leastWidth(key))
        return squeeze();
    m_header->resizeSection(key, m_view->viewport()->width() - others);
    widenHolder();
}

/// A long holder takes the room that the key does not use, and then shortens the token to its usual width.
void LockTableLayout::widenHolder()
{
    constexpr int holder = int(LockColumn::Owner);
    if (!isShown(holder) || m_sizedByHand.contains(holder))
        return;

    const auto growTo = [this](int width, int giver, int keptWidth) {
        const int pixels = std::min(width - m_header->sectionSize(holder), m_header->sectionSize(giver) - keptWidth);
        if (pixels <= 0)
            return;
        m_header->resizeSection(giver, m_header->sectionSize(giver) - pixels);
        m_header->resizeSection(holder, m_header->sectionSize(holder) + pixels);
    };

    // The status of a group begins in this column, and can use any room.
    const int needed = m_contents->textWidth(LockColumn::Owner).value_or(0) + 2 * LockCellDelegate::margin;
    growTo(m_contents->hasGroups() ? widestSection : needed, int(LockColumn::Key), wantedKeyWidth());
    if (!m_sizedByHand.contains(int(LockColumn::Token)))
        growTo(needed, int(LockColumn::Token), charactersWide(lockColumnSpec(LockColumn::Token).window.usual));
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
    return int(needed) - m_view->viewport()->width();
}

void LockTableLayout::showDropped()
{
    for (const int section : std::exchange(m_dropped, {}))
        m_header->setSectionHidden(section, false);
}

void LockTableLayout::dropColumns()
{
    showDropped();
    if (constexpr int waiters = int(LockColumn::Waiters); m_shownByItself.contains(waiters) && isEmptyColumn(waiters)) {
        m_dropped.insert(waiters);
        m_header->setSectionHidden(waiters, true);
    }

    for (const LockColumn column : dispensableColumns) {
        const int section = int(column);
        // The library matters less than a readable token and holder.
        const bool isLibrary = column == LockColumn::Family;
        const int reserve = isLibrary ? extraTextCharacters * m_view->fontInfo().pixelSize() / 2 : 0;
        const bool isKept = shortage() + reserve <= 0 && !(isLibrary && m_isFamilyRedundant);
        if (isKept || !isShown(section) || m_sizedByHand.contains(section) || m_shownByHand.contains(section))
            continue;
        m_dropped.insert(section);
        m_header->setSectionHidden(section, true);
    }
}

/// Key and token share what the other columns leave.
void LockTableLayout::squeeze()
{
    constexpr int key = int(LockColumn::Key);
    constexpr int state = int(LockColumn::State);
    constexpr int token = int(LockColumn::Token);
    const auto isElastic = [this](int section) { return isShown(section) && !m_sizedByHand.contains(section); };
    if (isElastic(state) && shortage() > charactersWide(squeezedCharacters))
        m_header->resizeSection(state, narrowestSection);
    const int least = charactersWide(squeezedCharacters);
    const auto roomOfKey
        = [this] { return m_view->viewport()->width() - m_header->length() + m_header->sectionSize(key); };
    if (isElastic(token))
        m_header->resizeSection(token, std::max(least, (roomOfKey() + m_header->sectionSize(token)) * 2 / 5));
    m_header->resizeSection(key, std::max(least, roomOfKey()));
}

/// The columns with room to spare give way first, then the token, then a holder's details, then the key, and the
/// holder's name last.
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
    missing -= shrink(token, missing);
    const int keyRoom = wantedKeyWidth() - leastWidth(int(LockColumn::Key));
    const int holderDetails = wantedWidth(int(LockColumn::Owner)) - charactersWide(hostAndPidCharacters);
    shrink(holder, std::max({ std::min(missing, holderDetails), missing - keyRoom, 0 }));
}

/// Takes up to `pixels` from the wanted widths, in proportion to what each section can spare. Returns how many.
int LockTableLayout::shrink(const QList<int>& sections, int pixels)
{
    int room = 0;
    for (const int section : sections)
        room += wantedWidth(section) - leastWidth(section);

    const double share = room > 0 ? std::min(1.0, double(pixels) / room) : 0;
    for (const int section : sections) {
        const int give = wantedWidth(section) - leastWidth(section);
        m_header->resizeSection(section, wantedWidth(section) - int(std::ceil(share * give)));
    }
    return std::min(pixels, room);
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
        return std::max(usualLeast, label + FamilyDelegate::iconSpace);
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
    if (section == int(LockColumn::Key)) {
        m_isKeyFitted = false;
        const QScopedValueRollback changing(m_isChanging, true);
        showDropped();
        return;
    }
    m_sizedByHand.insert(section);
    fit();
}

} // namespace lockscope
