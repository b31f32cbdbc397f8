// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QAction;
class QLabel;

namespace lockscope {

class LockDetailsPanel;
class SessionTrace;

/// The Trace button in the details, and what a trace found about the current hold of the shown lock.
class LockTraceBox final : public QWidget {
    Q_OBJECT
public:
    /// `trace` outlives it. `action` may be null.
    LockTraceBox(const SessionTrace& trace, LockDetailsPanel* panel);

private:
    void refresh();

    const SessionTrace& m_trace;
    const LockDetailsPanel* m_panel;
    QLabel* m_text;
    QList<quint64> m_tokenIds; // of the hold that m_text describes
};

} // namespace lockscope
