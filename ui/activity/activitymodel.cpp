// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitymodel.h"

#include "base/durationtext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/widgets/plaintip.h"
#include "locks/holdend.h"
#include "table/secretpossible.h"

#include <QFont>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int activityKeyCharacters = 200;
constexpr int dotSize = 12;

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

QString eventTip(const LockEvent& event)
{
    QStringList lines { event.forcedBy.isEmpty() ? sourceText(event.source) : forcedByText(event) };
    if (!event.certain)
        lines += doubtText(event);
    const auto shown = [&event](const QByteArray& value) {
        return mayStoreSecret(event) && !value.isEmpty() ? Presentation::word()
                                                         : tokenText(value, activityKeyCharacters);
    };
    const QString token = shown(event.token);
    if (event.kind == LockEventKind::Gap)
        lines += ActivityModel::tr("events that occurred after %1 may be missing; all locks were rescanned")
                     .arg(wallTimeText(event.sinceMs));
    else if (event.kind == LockEventKind::HolderChanged)
        lines += ActivityModel::tr("%1, previously %2").arg(token, shown(event.previousToken));
    else
        lines += token;
    return lines.join(u'\n');
}

} // namespace

ActivityModel::ActivityModel(int capacity, QObject* parent)
    : QAbstractTableModel(parent)
    , m_capacity(std::size_t(qMax(1, capacity)))
{
}

void ActivityModel::append(EventBatch events)
{
    if (events->empty())
        return;
    std::vector<LockEvent> fresh;
    for (size_t i = 0; m_filter && i < events->size(); ++i) {
        if (accepts((*events)[i]))
            fresh.push_back((*events)[i]);
    }
    m_count += m_all.emplace_back(std::move(events))->size();
    for (; m_count - m_all.front()->size() >= m_capacity; m_all.pop_front())
        m_count -= m_all.front()->size();
    if (fresh.empty())
        return;
    beginInsertRows({}, 0, int(fresh.size()) - 1);
    std::ranges::move(fresh, std::front_inserter(m_shown));
    endInsertRows();
    if (m_shown.size() > m_capacity) {
        beginRemoveRows({}, int(m_capacity), int(m_shown.size()) - 1);
        m_shown.resize(m_capacity);
        endRemoveRows();
    }
}

void ActivityModel::clear()
{
    m_all.clear();
    m_count = 0;
    refill();
}

void ActivityModel::setFilter(const ActivityFilter& filter)
{
    if (std::exchange(m_filter, filter) != filter)
        refill();
}

void ActivityModel::setUntil(qint64 ms)
{
    if (std::exchange(m_untilMs, ms) != ms)
        refill();
}

const LockEvent* ActivityModel::eventAt(int row) const
{
    return row < 0 || std::size_t(row) >= m_shown.size() ? nullptr : &m_shown[std::size_t(row)];
}

QList<LockEvent> ActivityModel::latestEndings(
    const std::function<bool(const LockEvent&)>& isWanted, qsizetype most) const
{
    QList<LockEvent> endings;
    std::size_t read = 0;
    for (auto batch = m_all.crbegin(); batch != m_all.crend(); ++batch) {
        for (auto event = (*batch)->crbegin(); event != (*batch)->crend(); ++event) {
            if (endings.size() >= most || ++read > m_capacity)
                return endings;
            if ((m_untilMs == 0 || event->atMs <= m_untilMs) && holdEndOf(*event) && isWanted(*event))
                endings += *event;
        }
    }
    return endings;
}

int ActivityModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_shown.size()); }

int ActivityModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : 2; }

QVariant ActivityModel::data(const QModelIndex& index, int role) const
{
    const LockEvent* event = index.isValid() ? eventAt(index.row()) : nullptr;
    if (!event)
        return {};
    if (ActivityColumn(index.column()) == ActivityColumn::Time)
        return role == Qt::DisplayRole ? QVariant(wallTimeText(event->atMs)) : QVariant();
    const Tone tone = lockEventTone(event->kind);
    switch (role) {
    case Qt::DisplayRole:
        return event->forcedBy.isEmpty() ? lockEventTitle(*event) : forcedByText(*event);
    case Qt::ToolTipRole:
        return plainTip(eventTip(*event));
    case Qt::DecorationRole:
        return tintedPixmap(kindIcon(event->kind), currentColors().tone(tone), dotSize);
    case Qt::ForegroundRole:
        return tone == Tone::Neutral ? QVariant() : QVariant(currentColors().tone(tone));
    default:
        return {};
    }
}

bool ActivityModel::accepts(const LockEvent& event) const
{
    return m_filter && (m_untilMs <= 0 || event.atMs <= m_untilMs)
        && (event.kind == LockEventKind::Gap || (event.key == m_filter->key && event.database == m_filter->database));
}

void ActivityModel::refill()
{
    beginResetModel();
    m_shown.clear();
    for (const EventBatch& batch : m_all)
        std::ranges::copy_if(
            *batch, std::front_inserter(m_shown), [this](const LockEvent& event) { return accepts(event); });
    m_shown.resize(std::min(m_shown.size(), m_capacity));
    endResetModel();
}

} // namespace lockscope
