// SPDX-License-Identifier: GPL-3.0-or-later
#include "jump/jumpdialog.h"

#include "base/async/workerpool.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/plaintip.h"
#include "connections/locklink.h"
#include "locktable/lockcolumns.h"
#include "locktable/locktablemodel.h"
#include "operations/inspect/inspectionrecord.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

using namespace std::chrono_literals;

namespace {

constexpr int longestJumpText = 160;
constexpr size_t shownLocks = 8;
constexpr size_t shownLocksPerTab = 4;
constexpr size_t shownOwners = 3;
constexpr int exactly = 5; // nearness()
constexpr int beginsSo = 4;
constexpr int fewestCharacters = 2; // for a question to the server
constexpr auto serverPatience = 1s;
constexpr QSize jumpSize { 760, 420 };

/// How near a place is to what is typed: all words stand in it; 0: not at all.
int nearness(const JumpPlace& place, const QString& typed)
{
    if (typed.isEmpty())
        return 1;
    if (place.title.startsWith(typed, Qt::CaseInsensitive))
        return place.title.size() == typed.size() ? exactly : beginsSo;
    const QStringList words = typed.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const auto areIn = [&words](const QString& text) {
        return std::ranges::all_of(
            words, [&text](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
    };
    if (areIn(place.title))
        return place.title.contains(QLatin1Char(' ') + typed, Qt::CaseInsensitive) ? 3 : 2;
    return areIn(place.title + QLatin1Char(' ') + place.detail + QLatin1Char(' ') + place.keys) ? 1 : 0;
}

} // namespace

struct JumpDialog::Row {
    QString title;
    QString detail;
    QString keys;
    QIcon icon;
    bool isEnabled = true;
    std::function<void()> go;
};

JumpDialog::JumpDialog(const Session& session, const LockTableModel& model, QList<JumpPlace> places, QWidget* parent)
    : QDialog(parent)
    , m_session(session)
    , m_model(model)
    , m_places(std::move(places))
    , m_edit(new QLineEdit(this))
    , m_list(new QTreeWidget(this))
{
    QPixmap nothing(16, 16);
    nothing.fill(Qt::transparent);
    m_noIcon = QIcon(nothing);
    setObjectName(QStringLiteral("jumpDialog"));
    setWindowTitle(tr("Go to"));
    m_edit->setObjectName(QStringLiteral("jumpEdit"));
    m_edit->setPlaceholderText(tr("Search keys, holders, hosts, commands, connections, views and links"));
    m_edit->setAccessibleName(tr("Go to"));
    m_edit->installEventFilter(this);
    m_list->setObjectName(QStringLiteral("jumpList"));
    m_list->setAccessibleName(tr("Results"));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setColumnCount(3);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(2, QHeaderView::ResizeToContents);
    m_list->setTextElideMode(Qt::ElideMiddle); // keys differ at both ends
    addParts(new QVBoxLayout(this), { m_edit, { m_list, 1 } });
    resize(jumpSize.boundedTo(parent ? parent->window()->size() : jumpSize));
    m_serverDelay.setSingleShot(true);
    m_serverDelay.setInterval(150ms);
    connect(&m_serverDelay, &QTimer::timeout, this, &JumpDialog::askServer);
    connect(m_edit, &QLineEdit::textChanged, this, &JumpDialog::search);
    connect(m_edit, &QLineEdit::returnPressed, this, &JumpDialog::go);
    connect(m_list, &QTreeWidget::itemClicked, this, &JumpDialog::go);
    connect(&session, &Session::deploymentChanged, this, &QDialog::reject);
    connect(&session, &Session::statusChanged, this, &JumpDialog::followServer);
    m_isAnswering = isAnswering();
    showRows();
}

JumpDialog::~JumpDialog()
{
    if (m_searching)
        *m_searching = true;
    if (m_tabSearchCancelled)
        *m_tabSearchCancelled = true;
}

// The keyboard stays in the line, whatever moves the choice.
bool JumpDialog::eventFilter(QObject* watched, QEvent* event)
{
    if (watched != m_edit || event->type() != QEvent::KeyPress)
        return QDialog::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Up && key != Qt::Key_Down && key != Qt::Key_PageUp && key != Qt::Key_PageDown)
        return QDialog::eventFilter(watched, event);
    const int page = std::max(1, m_list->viewport()->height() / std::max(1, m_list->sizeHintForRow(0)) - 1);
    const int step = key == Qt::Key_PageUp || key == Qt::Key_PageDown ? page : 1;
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem())
        + (key == Qt::Key_Up || key == Qt::Key_PageUp ? -step : step);
    m_list->setCurrentItem(m_list->topLevelItem(std::clamp(row, 0, std::max(0, m_list->topLevelItemCount() - 1))));
    return true;
}

void JumpDialog::search()
{
    m_goesSoon = false;
    m_heard.clear();
    m_isHeldThere = m_isAsking = false;
    m_serverDelay.stop();
    m_found = {};
    if (const auto before = std::exchange(m_searching, nullptr))
        before->store(true);
    const QString typed = m_edit->text().trimmed();
    if (!typed.isEmpty() && !isLockLink(typed)) {
        LockSearch job = m_model.search(typed);
        m_searching = job.cancelled;
        runInPool<LockSearch>(this, std::move(job), searchLocks, [this](LockSearch done) {
            if (done.cancelled != m_searching)
                return;
            m_searching.reset();
            m_found = std::move(done);
            showRows();
            if (m_goesSoon)
                go();
        });
        m_serverDelay.start();
    }
    searchOtherTabs(isLockLink(typed) ? QString() : typed);
    // What was found for the text before is no answer to this one; the rest is there at once.
    showRows();
}

void JumpDialog::searchOtherTabs(const QString& typed)
{
    if (const auto before = std::exchange(m_tabSearchCancelled, std::make_shared<std::atomic_bool>(false)))
        before->store(true);
    m_foundInTabs.assign(size_t(m_tabs.size()), {});
    m_tabsSearching = 0;
    for (qsizetype i = 0; i < m_tabs.size() && !typed.isEmpty(); ++i) {
        if (!m_tabs.at(i).tab)
            continue;
        LockSearch job = m_tabs.at(i).model->search(typed);
        job.limit = shownLocksPerTab;
        job.cancelled = m_tabSearchCancelled;
        ++m_tabsSearching;
        runInPool<LockSearch>(this, std::move(job), searchLocks, [this, i](LockSearch done) {
            if (done.cancelled != m_tabSearchCancelled)
                return;
            --m_tabsSearching;
            m_foundInTabs[size_t(i)] = std::move(done.locks);
            showRows();
            if (m_goesSoon)
                go();
        });
    }
}

/// What was found before the server fell silent, or while it was, is no answer any more.
void JumpDialog::followServer()
{
    if (std::exchange(m_isAnswering, isAnswering()) == m_isAnswering)
        return;
    const bool goesSoon = m_goesSoon;
    search();
    m_goesSoon = goesSoon;
}

bool JumpDialog::isAnswering() const
{
    const WatchStatus& status = m_session.status();
    return m_session.deployment() && status.link == LinkState::Ready && !status.silentSince;
}

/// The very key, as typed: it may stand in no list.
void JumpDialog::askServer()
{
    const QString typed = m_edit->text().trimmed();
    const QByteArrayList readings = readingsOf(typed.toUtf8());
    if (!isAnswering() || typed.size() < fewestCharacters || readings.size() > 1)
        return;
    m_isAsking = true;
    onFinished(
        m_session.deployment()->inspect({ readings.first() }), this, [this, typed](const Result<LockInspection>& seen) {
            if (typed != m_edit->text().trimmed())
                return;
            m_isAsking = false;
            m_isHeldThere = seen && seen->exists && seen->held;
            if (!seen)
                m_heard = tr("the server is not responding");
            else if (!m_isHeldThere)
                m_heard = tr("not held");
            else
                m_heard = lockCellText(recordOf(*seen), LockColumn::Owner, m_model.now());
            showRows();
            if (m_goesSoon)
                go();
        });
}

void JumpDialog::showRows()
{
    const QString before = m_list->currentItem() ? m_list->currentItem()->text(0) : QString();
    const bool wasMoved = m_list->indexOfTopLevelItem(m_list->currentItem()) > 0;
    m_rows.clear();
    m_list->clear();
    const QString typed = m_edit->text().trimmed();
    if (isLockLink(typed)) {
        add({ tr("Open this link"), {}, {}, themedIcon(QStringLiteral("connect")), true,
            [this, typed] { Q_EMIT linkChosen(typed); } });
    } else {
        const bool isThere = !m_found.locks.empty() && readingsOf(typed.toUtf8()).contains(m_found.locks.front()->key);
        if (!isThere && m_isHeldThere)
            addKey(typed);
        // A command that begins so is meant rather than a key that has it somewhere.
        if (!isThere)
            addPlaces(typed, beginsSo, exactly);
        addLocks(typed);
        addLocksOfOtherTabs();
        addPlaces(typed, 1, isThere ? exactly : beginsSo - 1);
        if (!isThere && !m_isHeldThere)
            addKey(typed);
    }
    QTreeWidgetItem* current = m_list->topLevelItem(0);
    const QList<QTreeWidgetItem*> same = m_list->findItems(before, Qt::MatchExactly);
    if (wasMoved && !same.isEmpty())
        current = same.first();
    m_list->setCurrentItem(current);
}

/// In the colour of its state, but where that would be lost on the row that is chosen.
QIcon JumpDialog::standingIcon(const LockStanding& standing) const
{
    QIcon icon(tintedPixmap(standing.icon, currentColors().tone(standing.tone), 16, devicePixelRatioF()));
    icon.addPixmap(tintedPixmap(standing.icon, palette().color(QPalette::HighlightedText), 16, devicePixelRatioF()),
        QIcon::Selected);
    return icon;
}

void JumpDialog::addLocks(const QString& typed)
{
    for (size_t i = 0; i < std::min(m_found.locks.size(), shownLocks); ++i) {
        const SharedLock lock = m_found.locks[i];
        const LockStanding standing = lockStanding(*lock);
        add({ displayText(lock->key, longestJumpText), lockCellText(*lock, LockColumn::Owner, m_model.now()),
            standing.word, standingIcon(standing), true, [this, lock] { Q_EMIT lockChosen(lock); } });
    }
    if (Presentation::isOn())
        return;
    for (size_t i = 0; i < std::min(m_found.holders.size(), shownOwners); ++i) {
        const FoundHolder holder = m_found.holders[i];
        add({ holder.owner.left(longestJumpText), tr("holds %Ln locks", nullptr, int(holder.locks)), {},
            themedIcon(QStringLiteral("holder")), true, [this, holder] { Q_EMIT ownerChosen(holder.owner, false); } });
    }
    if (m_found.holders.size() > shownOwners)
        add({ typed, tr("all locks whose holder name contains this text"), {}, themedIcon(QStringLiteral("holder")),
            true, [this, typed] { Q_EMIT ownerChosen(typed, true); } });
}

void JumpDialog::addLocksOfOtherTabs()
{
    for (size_t i = 0; i < m_foundInTabs.size(); ++i) {
        const JumpTab& other = m_tabs.at(qsizetype(i));
        for (const SharedLock& lock : m_foundInTabs[i]) {
            const LockStanding standing = lockStanding(*lock);
            add({ displayText(lock->key, longestJumpText), tr("in %1", "a tab").arg(other.name), standing.word,
                standingIcon(standing), true, [other, id = lock->id] {
                    if (other.tab)
                        other.showLock(id);
                } });
        }
    }
}

void JumpDialog::addPlaces(const QString& typed, int fromNearness, int toNearness)
{
    std::vector<std::pair<int, const JumpPlace*>> near;
    for (const JumpPlace& place : m_places) {
        if (const int how = nearness(place, typed); how >= fromNearness && how <= toNearness)
            near.emplace_back(how, &place);
    }
    std::ranges::stable_sort(near, [](const auto& one, const auto& other) { return one.first > other.first; });
    for (const auto& [how, place] : near)
        add({ place->title, place->detail, place->keys, place->icon, place->isEnabled, place->go });
}

void JumpDialog::addKey(const QString& typed)
{
    if (typed.isEmpty() || !m_session.deployment())
        return;
    add({ displayText(typed.toUtf8(), longestJumpText),
        !m_heard.isEmpty()  ? tr("exact key: %1").arg(m_heard)
            : m_isAnswering ? tr("look up this exact key on the server")
                            : tr("look up this exact key when the server responds"),
        {}, themedIcon(QStringLiteral("search")), true, [this, typed] { Q_EMIT keyChosen(typed); } });
}

void JumpDialog::add(Row row)
{
    auto* item = new QTreeWidgetItem(m_list, { row.title, row.detail, row.keys });
    item->setIcon(0, row.icon.isNull() ? m_noIcon : row.icon);
    item->setToolTip(0, plainTip(row.title));
    item->setToolTip(1, plainTip(row.detail));
    for (const int column : { 1, 2 })
        item->setForeground(column, currentColors().muted);
    if (!row.isEnabled)
        item->setForeground(0, currentColors().muted);
    m_rows.push_back(std::move(row));
}

void JumpDialog::go()
{
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    if (m_serverDelay.isActive()) {
        m_serverDelay.stop();
        askServer();
    }
    // Who types faster than others look must not land at the first thing that fits; who has chosen has seen it.
    m_goesSoon = row <= 0 && (m_searching || m_tabsSearching > 0 || m_isAsking);
    if (m_goesSoon) {
        // A server that stands still holds nobody up.
        QTimer::singleShot(serverPatience, this, [this] {
            m_isAsking = false;
            if (m_goesSoon)
                go();
        });
        return;
    }
    if (row < 0 || !m_rows[size_t(row)].isEnabled)
        return;
    const std::function<void()> go = m_rows[size_t(row)].go;
    accept();
    go();
}

} // namespace lockscope
