// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitymodel.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/style/icons.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/plaintip.h"
#include "locks/holdend.h"

#include <QFont>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int activityKeyCharacters = 200;
constexpr int activityTokenCharacters = 24;
constexpr int dotSize = 12;
/// Every new row moves all others: nobody reads more often, and painting them is most of what the window costs.
constexpr auto showInterval = std::chrono::milliseconds(250);

// A shape for the kinds that matter, besides colour and word.
QString kindIcon(LockEventKind kind)
{
    switch (kind) {
    case LockEventKind::Acquired:
        return QStringLiteral("lock");
    case LockEventKind::Renewed:
        return QStringLiteral("extend");
    case LockEventKind::HolderChanged:
    case LockEventKind::LostTtl:
    case LockEventKind::Gap:
        return QStringLiteral("warning");
    case LockEventKind::Released:
        return QStringLiteral("release");
    case LockEventKind::Expired:
        return QStringLiteral("state-due");
    case LockEventKind::Evicted:
    case LockEventKind::Forgotten:
        return QStringLiteral("danger");
    case LockEventKind::Found:
        break;
    }
    return QStringLiteral("search");
}

QString sourceText(LockEventSource source)
{
    switch (source) {
    case LockEventSource::Notification:
        return ActivityModel::tr("Reported by a keyspace notification");
    case LockEventSource::Verify:
        return ActivityModel::tr("Detected by reading the key");
    case LockEventSource::Tracking:
        return ActivityModel::tr("Reported by client tracking, then confirmed by reading the key");
    case LockEventSource::Pass:
        break;
    }
    return ActivityModel::tr("Detected by a scan; the change occurred before the time shown");
}

/// Presentation mode hides the user and host.
QString forcedByText(const LockEvent& event)
{
    return ActivityModel::tr("Force-released by %1").arg(tokenText(event.forcedBy.toUtf8(), activityKeyCharacters));
}

QString doubtText(const LockEvent& event)
{
    if (event.kind == LockEventKind::Acquired)
        return ActivityModel::tr("The lock was released or expired before its holder could be identified");
    if (isLoss(event))
        return ActivityModel::tr("Inferred from the server's state: the lock disappeared before its TTL expired");
    if (event.kind == LockEventKind::HolderChanged)
        return ActivityModel::tr(
            "The server did not report whether the previous holder released the lock or let it expire");
    return event.kind == LockEventKind::Expired
        ? ActivityModel::tr("Inferred: Lockscope checked the lock after its expiry time and found that it was gone")
        : ActivityModel::tr(
            "Inferred: the lock disappeared before it was due to expire, so it was released or evicted");
}

} // namespace

ActivityModel::ActivityModel(int capacity, QObject* parent)
    : QAbstractTableModel(parent)
    , m_capacity(std::size_t(qMax(1, capacity)))
{
    m_shownLately.setSingleShot(true);
    m_shownLately.setInterval(showInterval);
    connect(&m_shownLately, &QTimer::timeout, this, [this] {
        if (m_waiting.size == 0)
            return;
        m_shownLately.start();
        showWaiting();
    });
}

void ActivityModel::Ring::append(EventBatch batch)
{
    size += batch->size();
    batches.push_back(std::move(batch));
}

void ActivityModel::Ring::drop(size_t count)
{
    size -= count;
    dropped += count;
    while (!batches.empty() && dropped >= batches.front()->size()) {
        dropped -= batches.front()->size();
        batches.pop_front();
    }
}

template <typename Visitor> void ActivityModel::Ring::each(const Visitor& visitor) const
{
    size_t skipped = dropped;
    for (const EventBatch& batch : batches) {
        for (const LockEvent& event : *batch) {
            if (skipped > 0)
                --skipped;
            else
                visitor(event);
        }
    }
}

void ActivityModel::append(EventBatch events)
{
    if (events->empty())
        return;
    m_waiting.append(std::move(events));
    if (m_waiting.size > m_capacity)
        m_waiting.drop(m_waiting.size - m_capacity);
    // Of one lock few come, and what is said of it beside the list has to agree with it.
    if (m_shownLately.isActive() && !m_filter)
        return;
    m_shownLately.start();
    showWaiting();
}

void ActivityModel::clear()
{
    beginResetModel();
    m_shown.clear();
    m_all = {};
    m_waiting = {};
    endResetModel();
}

void ActivityModel::setFilter(const std::optional<ActivityFilter>& filter)
{
    if (filter == m_filter)
        return;
    showWaiting();
    m_filter = filter;
    refill();
}

void ActivityModel::setUntil(qint64 ms)
{
    if (ms == m_untilMs)
        return;
    m_untilMs = ms;
    refill();
}

const LockEvent* ActivityModel::eventAt(int row) const
{
    if (row < 0 || std::size_t(row) >= m_shown.size())
        return nullptr;
    return m_shown[m_shown.size() - 1 - std::size_t(row)];
}

int ActivityModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_shown.size()); }

int ActivityModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : activityColumnCount; }

QVariant ActivityModel::data(const QModelIndex& index, int role) const
{
    const LockEvent* event = index.isValid() ? eventAt(index.row()) : nullptr;
    if (!event)
        return {};
    const auto column = ActivityColumn(index.column());
    switch (role) {
    case Qt::DisplayRole:
        return textOf(*event, column);
    case Qt::ToolTipRole:
        return plainTip(tipOf(*event, column));
    case Qt::DecorationRole:
        if (column != ActivityColumn::Event)
            return {};
        return tintedPixmap(kindIcon(event->kind), currentColors().tone(lockEventTone(event->kind)), dotSize);
    case Qt::ForegroundRole:
        if (column == ActivityColumn::Event && lockEventTone(event->kind) != Tone::Neutral)
            return currentColors().tone(lockEventTone(event->kind));
        return {};
    case Qt::FontRole:
        return column == ActivityColumn::Token || column == ActivityColumn::Time ? QVariant(fixedFont()) : QVariant();
    case Qt::TextAlignmentRole:
        return int(
            column == ActivityColumn::Ttl ? Qt::AlignRight | Qt::AlignVCenter : Qt::AlignLeft | Qt::AlignVCenter);
    case KindRole:
        return int(event->kind);
    default:
        return {};
    }
}

QVariant ActivityModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (ActivityColumn(section)) {
    case ActivityColumn::Time:
        return tr("Time");
    case ActivityColumn::Event:
        return tr("Event");
    case ActivityColumn::Key:
        return tr("Key");
    case ActivityColumn::Token:
        return tr("Holder token");
    case ActivityColumn::Ttl:
        return tr("TTL");
    }
    return {};
}

bool ActivityModel::accepts(const LockEvent& event) const
{
    if (m_untilMs > 0 && event.atMs > m_untilMs)
        return false;
    if (!m_filter || event.kind == LockEventKind::Gap)
        return true;
    return event.key == m_filter->key && event.database == m_filter->database;
}

void ActivityModel::showWaiting()
{
    const Ring waiting = std::exchange(m_waiting, {});
    std::vector<const LockEvent*> fresh;
    waiting.each([&](const LockEvent& event) {
        if (accepts(event))
            fresh.push_back(&event);
    });
    // What leaves the ring is shown until its rows are gone.
    const size_t surplus = std::max(m_all.size + waiting.size, m_capacity) - m_capacity;
    size_t place = 0;
    int leaving = 0;
    if (surplus > 0)
        m_all.each([&](const LockEvent& event) { leaving += place++ < surplus && accepts(event) ? 1 : 0; });
    if (leaving > 0) {
        const int rows = int(m_shown.size());
        beginRemoveRows({}, rows - leaving, rows - 1);
        m_shown.erase(m_shown.begin(), m_shown.begin() + leaving);
        endRemoveRows();
    }
    m_all.drop(surplus);
    if (m_all.size == 0)
        m_all = waiting;
    else // less than the ring holds: all of it waits
        std::for_each(
            waiting.batches.begin(), waiting.batches.end(), [this](const EventBatch& batch) { m_all.append(batch); });
    if (!fresh.empty()) {
        beginInsertRows({}, 0, int(fresh.size()) - 1);
        m_shown.insert(m_shown.end(), fresh.begin(), fresh.end());
        endInsertRows();
    }
}

void ActivityModel::refill()
{
    beginResetModel();
    m_shown.clear();
    m_all.each([this](const LockEvent& event) {
        if (accepts(event))
            m_shown.push_back(&event);
    });
    endResetModel();
}

QString ActivityModel::textOf(const LockEvent& event, ActivityColumn column) const
{
    switch (column) {
    case ActivityColumn::Time:
        return wallTimeText(event.atMs);
    case ActivityColumn::Event:
        return event.forcedBy.isEmpty() ? lockEventTitle(event) : forcedByText(event);
    case ActivityColumn::Key:
        if (event.kind == LockEventKind::Gap)
            return tr("events that occurred after %1 may be missing; all locks were rescanned")
                .arg(wallTimeText(event.sinceMs));
        return displayText(event.key, activityKeyCharacters);
    case ActivityColumn::Token:
        return event.unread ? tr("unknown") : tokenText(event.token, activityTokenCharacters);
    case ActivityColumn::Ttl:
        return event.ttlMs < 0 ? QString() : durationText(Milliseconds(event.ttlMs));
    }
    return {};
}

QString ActivityModel::tipOf(const LockEvent& event, ActivityColumn column) const
{
    switch (column) {
    case ActivityColumn::Event:
        return (event.forcedBy.isEmpty() ? sourceText(event.source) : forcedByText(event)) + QLatin1Char('\n')
            + (event.certain ? QString() : doubtText(event) + QLatin1Char('\n')) + tipOf(event, ActivityColumn::Token);
    case ActivityColumn::Token:
        if (event.kind == LockEventKind::HolderChanged)
            return tr("%1, previously %2")
                .arg(tokenText(event.token, activityKeyCharacters),
                    tokenText(event.previousToken, activityKeyCharacters));
        return tokenText(event.token, activityKeyCharacters);
    case ActivityColumn::Time:
    case ActivityColumn::Key:
    case ActivityColumn::Ttl:
        break;
    }
    return textOf(event, column);
}

} // namespace lockscope
