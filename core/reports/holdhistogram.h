// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"
#include "reports/metricswriter.h"

#include <QHash>
#include <QMap>

#include <array>

namespace lockscope {

/// The metric `lockscope_hold_seconds`: the lengths of the holds whose start and end were observed. One thread.
class HoldHistogram {
public:
    static constexpr int mostLabeledGroups = 200;

    /// Gives so many lock groups a `group` label of their own; 0: there is no label. Call it before count().
    void setLabeledGroups(int count) { m_labels = count; }
    void count(const LockEvent& event);
    /// Free labels go to the groups with the most holds since the last call, and are never taken back.
    void write(MetricsWriter& writer);

private:
    /// In milliseconds.
    static constexpr std::array<qint64, 13> bounds { 10, 50, 100, 250, 500, 1000, 2500, 5000, 10'000, 30'000, 60'000,
        300'000, 3'600'000 };

    struct Series {
        std::array<quint64, bounds.size() + 1> buckets {}; ///< not cumulative
        quint64 count = 0;
        qint64 sumMs = 0;

        void add(const Series& more);
    };

    void assignLabels();
    static void writeSeries(MetricsWriter& writer, const Series& series, QList<MetricsWriter::Label> labels);

    int m_labels = 0;
    Series m_other;
    QMap<QByteArray, Series> m_labeled; // by label
    QHash<QByteArray, QByteArray> m_labelOf; // by pattern
    QHash<QByteArray, Series> m_candidates; // by pattern; not written yet
};

} // namespace lockscope
