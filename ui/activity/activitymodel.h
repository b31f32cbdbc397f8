// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <QAbstractTableModel>
#include <QTimer>

#include <deque>
#include <memory>
#include <optional>

namespace lockscope {

enum class ActivityColumn : quint8 { Time, Event, Key, Token, Ttl };
inline constexpr int activityColumnCount = int(ActivityColumn::Ttl) + 1;

/// Which lock an activity list is about: the name outlives each tenant, so that hand-overs stay together.
struct ActivityFilter {
    QByteArray key;
    qint32 database = 0;
    quint16 node = 0;

    friend bool operator==(const ActivityFilter&, const ActivityFilter&) = default;
};

/// Shared by all that show them: copying tens of thousands a second would cost more than showing them.
using EventBatch = std::shared_ptr<const std::vector<LockEvent>>;

/// The newest events, newest first, in a ring of bounded size. Without a filter, the rows change at most four times a
/// second. GUI thread.
class ActivityModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    static constexpr int defaultCapacity = 5000;
    enum Role { KindRole = Qt::UserRole + 1 /**< int of LockEventKind */ };

    explicit ActivityModel(int capacity = defaultCapacity, QObject* parent = nullptr);

    /// Oldest first, as a delta carries them.
    void append(EventBatch events);
    void append(std::vector<LockEvent> events)
    {
        append(std::make_shared<const std::vector<LockEvent>>(std::move(events)));
    }
    void clear();
    /// Nothing: the events of every lock.
    void setFilter(const std::optional<ActivityFilter>& filter);
    /// Only what had happened by then, by the wall clock; 0: everything.
    void setUntil(qint64 ms);

    [[nodiscard]] const LockEvent* eventAt(int row) const; ///< null beyond the end

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    /// Events of several batches, oldest first. Of the first batch some may have been dropped.
    struct Ring {
        std::deque<EventBatch> batches;
        size_t dropped = 0;
        size_t size = 0;

        void append(EventBatch batch);
        void drop(size_t count); ///< the oldest
        template <typename Visitor> void each(const Visitor& visitor) const; ///< by reference; they stay in their place
    };

    [[nodiscard]] bool accepts(const LockEvent& event) const;
    void showWaiting();
    void refill();
    [[nodiscard]] QString textOf(const LockEvent& event, ActivityColumn column) const;
    [[nodiscard]] QString tipOf(const LockEvent& event, ActivityColumn column) const;

    const std::size_t m_capacity;
    Ring m_all; // at most m_capacity
    std::deque<const LockEvent*> m_shown; // oldest first: those of m_all that the filter accepts
    Ring m_waiting; // arrived just after others; at most m_capacity
    QTimer m_shownLately; // what arrives while it runs waits for its end
    std::optional<ActivityFilter> m_filter;
    qint64 m_untilMs = 0;
};

} // namespace lockscope
