// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosis/problemlist.h"

#include <QWidget>

class QFormLayout;
class QLabel;

namespace lockscope {

class DeadlockGraph;
class NextHolders;

/// One problem, lead or incident: the wait graph, the holders and waiters, and its events in order. GUI thread.
class IncidentStory final : public QWidget {
    Q_OBJECT
public:
    /// `names` outlives it.
    IncidentStory(const NextHolders& names, QWidget* parent);

    /// `entry` is from the list of `report`, and is more than an alert.
    void showEntry(const ProblemListEntry& entry, const ProblemReport& report);

private:
    using Lines = QList<std::pair<QString, QString>>;
    [[nodiscard]] Lines linesOf(const RecordedIncident& incident, const QList<Notice>& alerts) const;
    void showLines(const Lines& lines);

    const NextHolders& m_nextHolders;
    QLabel* m_title;
    DeadlockGraph* m_cycle;
    QFormLayout* m_form;
    Lines m_lines;
};

/// Translated: `Possibly blocking: lock:a`, with the title that the problem panel uses.
[[nodiscard]] QString entryTitle(const ProblemListEntry& entry, const ProblemReport& report);
/// Translated: `force-released`, `expired`, `ongoing`.
[[nodiscard]] QString incidentEndingText(const RecordedIncident& incident, qint64 nowMs);

} // namespace lockscope
