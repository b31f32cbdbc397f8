// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "recording/recordedincident.h"

#include <QWidget>

class QFormLayout;
class QLabel;

namespace lockscope {

class DeadlockGraph;

/// What happened in one incident: the wait graph, the holders and waiters, and its events in order. GUI thread.
class IncidentStory final : public QWidget {
    Q_OBJECT
public:
    explicit IncidentStory(QWidget* parent);

    /// `alerts` are all that the window knows; the story picks those about its locks.
    void showIncident(const RecordedIncident& incident, const QList<Notice>& alerts);

private:
    using Lines = QList<std::pair<QString, QString>>;
    void showLines(const Lines& lines);

    QLabel* m_title;
    DeadlockGraph* m_cycle;
    QFormLayout* m_form;
    Lines m_lines;
};

/// Translated: `Possibly blocking: lock:a`, with the title that the problem panel uses.
[[nodiscard]] QString incidentTitle(const RecordedIncident& incident);
/// Translated: `force-released`, `expired`, `ongoing`.
[[nodiscard]] QString incidentEndingText(const RecordedIncident& incident, qint64 nowMs);
/// The alerts that named one of the incident's locks while it lasted.
[[nodiscard]] QList<Notice> alertsOfIncident(const RecordedIncident& incident, const QList<Notice>& alerts);

} // namespace lockscope
