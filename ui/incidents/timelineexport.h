// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "common/lockrequest.h"
#include "reports/diagnosis/pagereport.h"
#include "reports/timeline/timeline.h"

#include <QWidget>

#include <functional>

class QMenu;

namespace lockscope {

/// The Copy button and the Export menu of the Incidents page. GUI thread.
class TimelineExport final : public QWidget {
    Q_OBJECT
public:
    /// Makes the page's report with at most so many entries.
    using ReportMaker = std::function<PageReport(qsizetype most)>;

    TimelineExport(ReportMaker makeReport, QWidget* parent);

    void setSelected(const TimelineEntry& entry, const LockSubject& locks);

Q_SIGNALS:
    void incidentRequested(const lockscope::RecordedIncident& incident);
    void succeeded(const QString& text);
    void failed(const lockscope::Error& error);

private:
    void fillMenu();
    void addCopyActions();
    void askForFile();

    const ReportMaker m_makeReport;
    QMenu* m_menu;
    TimelineEntry m_entry;
    LockSubject m_locks;
};

} // namespace lockscope
