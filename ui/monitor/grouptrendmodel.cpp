// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/grouptrendmodel.h"

#include "assessment/assessmenttext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/urgencytone.h"
#include "common/widgets/plaintip.h"
#include "monitor/trendpaint.h"

#include <QLocale>

namespace lockscope {

namespace {

constexpr int longestTrendName = 120;

QString trendRoleText(const GroupTrend& group)
{
    switch (group.role) {
    case LockRole::Leader:
        return leaderText(group.holds.waiters == 0 && !group.holds.isWaiterCountExact ? -1 : group.holds.waiters);
    case LockRole::Schedule:
        return GroupTrendModel::tr("schedule");
    case LockRole::QueuedJob:
        return GroupTrendModel::tr("queued job");
    case LockRole::Throttle:
        return GroupTrendModel::tr("throttle");
    case LockRole::None:
        return GroupTrendModel::tr("not a lock");
    case LockRole::Mutex:
        break;
    }
    return group.holds.isSemaphore ? GroupTrendModel::tr("semaphore") : GroupTrendModel::tr("mutex");
}

QString trendStatusText(const GroupTrend& group)
{
    if (group.problem && group.urgency > Urgency::WorthChecking)
        return problemTitle(*group.problem, group.urgency);
    if (const qint64 since = group.activity.quietSinceMs(); since != 0)
        return GroupTrendModel::tr("Quiet since %1").arg(wallSecondText(since));
    return urgencyText(group.urgency);
}

QString trendWaitersText(const GroupTrend& group)
{
    const GroupHolds& holds = group.holds;
    // Other roles refuse clients by design, and the role of a leader already names its standbys.
    if ((holds.waiters == 0 && (holds.isWaiterCountExact || group.urgency != Urgency::Blocking))
        || (group.role != LockRole::Mutex && group.urgency == Urgency::None))
        return unknownFigure();
    return waiterCountNumber(std::max<qint64>(holds.waiters, 1), holds.isWaiterCountExact);
}

Tone trendStatusTone(const GroupTrend& group)
{
    const Tone tone = urgencyTone(group.urgency);
    return tone == Tone::Neutral && group.activity.quietSinceMs() != 0 ? Tone::Warning : tone;
}

Qt::Alignment trendAlignment(int column)
{
    using Model = GroupTrendModel;
    const bool isNumber
        = column == Model::Held || column == Model::Rate || column == Model::UsualHold || column == Model::Waiting;
    if (column == Model::Trend || column == Model::Timeline)
        return Qt::AlignCenter;
    return (isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter;
}

} // namespace

GroupTrendModel::GroupTrendModel(const LockTrends& trends, QObject* parent)
    : QAbstractTableModel(parent)
    , m_trends(trends)
{
}

void GroupTrendModel::refresh()
{
    const std::vector<GroupTrend>& groups = m_trends.groups();
    for (int row = 0; row < m_rows.size();) {
        if (size_t(row) < groups.size() && groups[size_t(row)].place == m_rows.at(row)) {
            ++row;
            continue;
        }
        beginRemoveRows({}, row, row);
        m_rows.remove(row);
        endRemoveRows();
    }
    if (size_t(m_rows.size()) < groups.size()) {
        beginInsertRows({}, rowCount(), int(groups.size()) - 1);
        while (size_t(m_rows.size()) < groups.size())
            m_rows += groups[size_t(m_rows.size())].place;
        endInsertRows();
    }
    if (!m_rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    Q_EMIT headerDataChanged(Qt::Horizontal, Timeline, Timeline);
}

void GroupTrendModel::setPeriod(const SelectedPeriod& period)
{
    m_period = period;
    refresh();
}

const GroupTrend* GroupTrendModel::groupAt(int row) const
{
    return row >= 0 && size_t(row) < m_trends.groups().size() ? &m_trends.groups()[size_t(row)] : nullptr;
}

int GroupTrendModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_rows.size()); }

int GroupTrendModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : ColumnCount; }

std::optional<double> GroupTrendModel::rateOf(const GroupTrend& group) const
{
    if (!m_period.isSet())
        return group.activity.currentRate();
    return group.activity.rate(std::max<qint64>((m_period.untilMs - m_period.fromMs) / 1000, 1),
        std::max<qint64>((m_trends.endMs() - m_period.untilMs) / 1000, 0));
}

QString GroupTrendModel::cellText(const GroupTrend& group, Column column) const
{
    const bool isObserved = !group.activity.seconds().empty() && group.activity.seconds().back().isObserved;
    switch (column) {
    case Group: {
        const QString name
            = group.name().isEmpty() ? tr("(other groups)") : displayText(group.name(), longestTrendName);
        return group.place.first == 0 ? name : tr("%1 (db %2)").arg(name, QString::number(group.place.first));
    }
    case Role:
        return trendRoleText(group);
    case Status:
        return isObserved ? trendStatusText(group) : tr("Not observed");
    case Held:
        return isObserved ? QLocale().toString(group.holds.held) : unknownFigure();
    case Rate:
        return acquisitionRateText(rateOf(group));
    case UsualHold:
        return group.usualHoldMs < 0   ? unknownFigure()
            : group.usualHoldMs < 1000 ? tr("%1 ms").arg(group.usualHoldMs)
                                       : durationText(Milliseconds(group.usualHoldMs));
    case Waiting:
        return isObserved ? trendWaitersText(group) : unknownFigure();
    default:
        return {};
    }
}

QString GroupTrendModel::timelineText(const GroupTrend& group) const
{
    qint64 active = 0;
    qint64 troubled = 0;
    qint64 unobserved = 0;
    qsizetype known = 0;
    for (; known < m_trends.span() && group.activity.secondAgo(known); ++known) {
        const ActivitySecond& second = *group.activity.secondAgo(known);
        active += second.isHeld || second.acquisitions > 0 ? 1 : 0;
        troubled += second.urgency > Urgency::WorthChecking ? 1 : 0;
        unobserved += second.isObserved ? 0 : 1;
    }
    const auto time = [](qint64 seconds) { return wholeSecondsText(Milliseconds(seconds * 1000)); };
    return tr("In the last %1: in use for %2, a problem for %3, not observed for %4.")
        .arg(time(known), time(active), time(troubled), time(unobserved));
}

QVariant GroupTrendModel::data(const QModelIndex& index, int role) const
{
    const GroupTrend* group = groupAt(index.row());
    const auto column = Column(index.column());
    if (!group)
        return {};
    switch (role) {
    case Qt::DisplayRole:
        return cellText(*group, column);
    case Qt::AccessibleTextRole:
        return column == Timeline ? timelineText(*group) : cellText(*group, column == Trend ? Rate : column);
    case Qt::ToolTipRole:
        return plainTip(column == Timeline ? timelineText(*group) : cellText(*group, column));
    case Qt::TextAlignmentRole:
        return int(trendAlignment(column));
    case Qt::ForegroundRole:
        if (column == Status || column == Role)
            return currentColors().tone(column == Status ? trendStatusTone(*group) : Tone::Neutral);
        return {};
    case Qt::BackgroundRole:
        if (const Tone tone = trendStatusTone(*group); column == Status && tone != Tone::Neutral)
            return currentColors().ground(tone);
        return {};
    default:
        return {};
    }
}

QVariant GroupTrendModel::headerData(int section, Qt::Orientation, int role) const
{
    if (role == Qt::TextAlignmentRole)
        return int(trendAlignment(section));
    if (role == Qt::ToolTipRole && section == Timeline) {
        return tr("Blue: in use. Gray: worth checking. Amber: a problem. Red: clients were blocked. Hatched: not "
                  "observed. Drag across a timeline to select a period.");
    }
    if (role != Qt::DisplayRole)
        return {};
    const qsizetype minutes = m_trends.span() / 60;
    const QString timeline = m_period.isSet() ? m_period.text()
        : minutes < 60                        ? tr("Last %1 min").arg(minutes)
                                              : tr("Last %1 h").arg(minutes / 60);
    const QStringList titles { tr("Group"), tr("Role"), tr("Status"), tr("Held"), tr("Rate"), tr("Trend"),
        tr("Usual hold"), tr("Waiting"), timeline };
    return titles.value(section);
}

} // namespace lockscope
