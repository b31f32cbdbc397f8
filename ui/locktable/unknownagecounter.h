// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockfilter.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

class LockTableModel;

/// Counts, in the thread pool, the locks that a filter such as `held>10m` hides only because their age is unknown.
class UnknownAgeCounter final : public QObject {
    Q_OBJECT
public:
    /// `model` outlives it.
    UnknownAgeCounter(const LockTableModel& model, QObject* parent);

    void setFilter(const LockFilter& filter);

Q_SIGNALS:
    void counted(quint64 locks); ///< about once a second while the filter depends on time

private:
    void count();

    const LockTableModel& m_model;
    LockFilter m_filter;
    QTimer m_next;
    quint64 m_filters = 0; ///< a count for an earlier filter is dropped
};

} // namespace lockscope
