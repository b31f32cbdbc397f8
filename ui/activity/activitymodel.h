// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <QAbstractTableModel>

#include <deque>
#include <functional>
#include <memory>
#include <optional>

namespace lockscope {

enum class ActivityColumn : quint8 { Time, Event };

/// Which lock an activity list is about: the name outlives each tenant, so that hand-overs stay together.
struct ActivityFilter {
    QByteArray key;
    qint32 database = 0;

    friend bool operator==(const ActivityFilter&, const ActivityFilter&) = default;
};

/// Shared by all that show them: copying tens of thousands a second would cost more than showing them.
using EventBatch = std::shared_ptr<const std::vector<LockEvent>>;

/// The recent events of one lock, newest first. It also keeps the latest events of all locks, so that another lock has
/// its events at once. GUI thread.
class ActivityModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    static constexpr int defaultCapacity = 5000;

    explicit ActivityModel(int capacity = defaultCapacity, QObject* parent = nullptr);

    /// Oldest first, as a delta carries them.
    void append(EventBatch events);
    void clear();
    void setFilter(const ActivityFilter& filter);
    /// Only what had happened by then, by the wall clock; 0: everything.
    void setUntil(qint64 ms);

    [[nodiscard]] const LockEvent* eventAt(int row) const; ///< null beyond the end

    /// The latest endings of any locks that `isWanted`, the newest first, as far as their events are still kept.
    [[nodiscard]] QList<LockEvent> latestEndings(
        const std::function<bool(const LockEvent&)>& isWanted, qsizetype most) const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    [[nodiscard]] bool accepts(const LockEvent& event) const;
    void refill();

    const std::size_t m_capacity;
    std::deque<EventBatch> m_all; // oldest first; only the first one has events beyond m_capacity
    std::size_t m_count = 0; // of the events in m_all
    std::deque<LockEvent> m_shown; // newest first; at most m_capacity
    std::optional<ActivityFilter> m_filter;
    qint64 m_untilMs = 0;
};

} // namespace lockscope
