// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/historymodel.h"

#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/theme.h"
#include "common/widgets/plaintip.h"
#include "locks/lockage.h"
#include "past/pasttext.h"
#include "recording/historytext.h"
#include "reports/diagnosis/holdchart.h"

#include <algorithm>
#include <numeric>

namespace lockscope {

namespace {

constexpr int longestHistoryKey = 200;

/// The server counts subscribed processes, and no client that polls.
QString waitersText(qint32 waiters)
{
    return waiters <= 0 ? unknownFigure() : QStringLiteral("\u2265 %1").arg(waiters);
}

QVariant holdEndColor(const HeldInterval& held)
{
    if (held.ended == HoldEnd::Forced || held.ended == HoldEnd::Evicted || held.ended == HoldEnd::Lost)
        return currentColors().danger;
    return held.ended == HoldEnd::Expired && !held.wasShortened ? currentColors().warning : QVariant();
}

/// Sorts by a value, the same ones as they were.
template <typename Items, typename Value> void sortBy(Items& items, Qt::SortOrder order, const Value& value)
{
    std::stable_sort(items.begin(), items.end(), [&](const auto& one, const auto& other) {
        return order == Qt::AscendingOrder ? value(one) < value(other) : value(other) < value(one);
    });
}

QString boundedHeldText(qint64 ms, bool isLowerBound, bool isUncertain = false)
{
    if (isUncertain)
        return HistoryModel::tr("about %1").arg(measuredLengthText(ms));
    return isLowerBound ? HistoryModel::tr("at least %1").arg(measuredLengthText(ms)) : measuredLengthText(ms);
}

} // namespace

HistoryModel::HistoryModel(QObject* parent)
    : QAbstractTableModel(parent)
    , m_arranging(this, &HistoryModel::arrange, [this](Rows rows) {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
        Q_EMIT arranged();
    })
{
}

void HistoryModel::setHistory(const SharedHistory& history, const SelectedPeriod& period)
{
    m_period = period;
    m_history = history;
    begin();
}

void HistoryModel::setForm(Form form)
{
    m_form = form;
    m_column = form == Form::Holds ? int(From) : int(InAll);
    m_order = Qt::DescendingOrder;
    begin();
}

void HistoryModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || (column == m_column && order == m_order))
        return;
    m_column = column;
    m_order = order;
    begin();
}

void HistoryModel::begin() { m_arranging.start({ m_history, m_form, m_column, m_order, {}, {}, m_period }); }

void HistoryModel::arrange(Rows& rows)
{
    if (!rows.history)
        return;
    if (rows.period.isSet()) {
        const ChartPeriod period { rows.period.fromMs, rows.period.untilMs };
        LockHistory part = *rows.history;
        std::erase_if(part.intervals, [&period](const HeldInterval& held) { return !period.contains(held); });
        rows.history = shareHistory(std::move(part));
    }

    if (rows.form == Form::Holds) {
        rows.parties.addPlaces(*rows.history);
        return sortHolds(rows);
    }
    rows.sums = statisticsOf(*rows.history,
        rows.form == Form::ByLock         ? HistoryGrouping::Lock
            : rows.form == Form::ByPrefix ? HistoryGrouping::Prefix
                                          : HistoryGrouping::Holder);
    sortSums(rows);
}

void HistoryModel::sortHolds(Rows& rows)
{
    const LockHistory& history = *rows.history;
    rows.sorted.resize(history.intervals.size());
    std::iota(rows.sorted.begin(), rows.sorted.end(), 0);
    const auto by = [&](const auto& value) {
        sortBy(rows.sorted, rows.order, [&](quint32 index) { return value(history.intervals[index]); });
    };
    switch (HoldColumn(rows.column)) {
    case HeldFor:
        return by([](const HeldInterval& held) { return held.lengthMs(); });
    case Key:
        return by([&](const HeldInterval& held) { return QByteArrayView(history.locks[held.lock].key); });
    case Holder:
    case Token:
        return by([](const HeldInterval& held) { return held.holder; });
    case Ended:
        return by([](const HeldInterval& held) { return held.ended; });
    case Renewals:
        return by([](const HeldInterval& held) { return held.renewals; });
    case Waiters:
        return by([](const HeldInterval& held) { return held.waitersMax; });
    case From:
    case Events:
    case holdColumnCount:
        break;
    }
    by([](const HeldInterval& held) { return held.fromMs; });
}

void HistoryModel::sortSums(Rows& rows)
{
    rows.sorted.resize(rows.sums.size());
    std::iota(rows.sorted.begin(), rows.sorted.end(), 0);
    const auto by = [&](const auto& value) {
        sortBy(rows.sorted, rows.order, [&](quint32 index) { return value(rows.sums[index]); });
    };
    switch (SumColumn(rows.column)) {
    case Name:
        return by([](const HoldStatistics& sum) { return std::pair(QByteArrayView(sum.name), sum.holder); });
    case Holds:
        return by([](const HoldStatistics& sum) { return sum.holds; });
    case Longest:
        return by([](const HoldStatistics& sum) { return sum.longestMs; });
    case MostWaiters:
        return by([](const HoldStatistics& sum) { return sum.waitersMax; });
    case Expired:
        return by([](const HoldStatistics& sum) { return sum.expiries; });
    case Forced:
        return by([](const HoldStatistics& sum) { return sum.forced; });
    case Lost:
        return by([](const HoldStatistics& sum) { return sum.lost; });
    case InAll:
    case sumColumnCount:
        break;
    }
    by([](const HoldStatistics& sum) { return sum.heldMs; });
}

const HeldInterval* HistoryModel::holdAt(int row) const
{
    const bool isHold = m_rows.form == Form::Holds && row >= 0 && row < rowCount();
    return isHold ? &m_rows.history->intervals[m_rows.sorted[size_t(row)]] : nullptr;
}

int HistoryModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_rows.sorted.size()); }

int HistoryModel::columnCount(const QModelIndex& parent) const
{
    if (parent.isValid())
        return 0;
    return m_rows.form == Form::Holds ? int(holdColumnCount) : int(sumColumnCount);
}

QVariant HistoryModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount())
        return {};
    const HeldInterval* held = holdAt(index.row());
    const int column = index.column();
    if (role == Qt::TextAlignmentRole)
        return headerData(column, Qt::Horizontal, role);
    if (role == Qt::ForegroundRole && held && column == Ended)
        return holdEndColor(*held);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    if (m_rows.form == Form::ByHolder && column == Name && Presentation::isOn())
        return Presentation::word();
    if (m_rows.form == Form::ByHolder && column == Name
        && m_rows.sums[m_rows.sorted[size_t(index.row())]].shownName().isEmpty())
        return tr("unknown");
    if (held && column == Holder && role == Qt::ToolTipRole) {
        if (const QString tip = recordedHolderTip(m_rows.history->holderOf(*held)); !tip.isEmpty())
            return plainTip(tip);
    }
    const QString text = held ? holdCell(*held, HoldColumn(column))
                              : sumCell(m_rows.sums[m_rows.sorted[size_t(index.row())]], SumColumn(column));
    return role == Qt::ToolTipRole ? plainTip(text) : text;
}

QString HistoryModel::holdCell(const HeldInterval& held, HoldColumn column) const
{
    const LockHistory& history = *m_rows.history;
    switch (column) {
    case From:
        return held.isFromKnown ? wallTimeText(held.fromMs) : tr("before %1").arg(wallTimeText(held.fromMs));
    case HeldFor:
        return boundedHeldText(held.lengthMs(), !held.isFromKnown,
            held.isLengthEstimated || (held.isFromKnown && held.isPartlyUnobserved() && !held.isUnread));
    case Key:
        return displayText(history.locks[held.lock].key, longestHistoryKey);
    case Holder: {
        // A client has the name of its lane. The tooltip has the thread and the port.
        const HistoryHolder recorded = history.holderOf(held);
        const StoryParty party = m_rows.parties.ofHolder(recorded.owner);
        const QString holder = presentable(party.kind == StoryParty::Kind::Client ? party.name : holderText(recorded));
        return held.isUnread ? tr("unknown") : holder.isEmpty() ? unknownFigure() : holder;
    }
    case Token:
        return holderFingerprint(history.holderOf(held)).isEmpty()
            ? tr("unknown")
            : presentable(QString::fromLatin1(shownPrint(held.holder)));
    case Ended:
        return shownEndText(history, held);
    case Renewals:
        return QString::number(held.renewals);
    case Waiters:
        return waitersText(held.waitersMax);
    case Events:
        return m_events.value({ history.locks[held.lock].key, held.fromMs });
    case holdColumnCount:
        break;
    }
    return {};
}

QString HistoryModel::sumCell(const HoldStatistics& sum, SumColumn column)
{
    switch (column) {
    case Name:
        return displayText(sum.shownName(), longestHistoryKey);
    case Holds:
        return QString::number(sum.holds);
    case InAll:
        return boundedHeldText(sum.heldMs, sum.isLowerBound, sum.isUncertain);
    case Longest:
        return boundedHeldText(sum.longestMs, sum.isLowerBound, sum.isUncertain);
    case MostWaiters:
        return waitersText(sum.waitersMax);
    case Expired:
        return QString::number(sum.expiries);
    case Forced:
        return QString::number(sum.forced);
    case Lost:
        return QString::number(sum.lost);
    case sumColumnCount:
        break;
    }
    return {};
}

QVariant HistoryModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
        return {};
    if (role == Qt::TextAlignmentRole) {
        // Right-aligned, a duration would touch the key in the next column.
        const bool isFigure
            = m_rows.form == Form::Holds ? section == Renewals || section == Waiters : section != int(Name);
        return int(Qt::AlignVCenter | (isFigure ? Qt::AlignRight : Qt::AlignLeft));
    }
    if (role != Qt::DisplayRole)
        return {};
    if (m_rows.form == Form::Holds)
        return QStringList { tr("Held since"), tr("Held for"), tr("Key"), tr("Holder"), tr("Token fingerprint"),
            tr("Ended"), tr("Renewals"), tr("Waiters"), tr("Events") }
            .at(section);
    return QStringList { tr("Name"), tr("Holds"), tr("Total"), tr("Longest"), tr("Waiters"), tr("Expired"),
        tr("Forced"), tr("Lost") }
        .at(section);
}

} // namespace lockscope
