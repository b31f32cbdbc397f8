// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "common/lockrequest.h"

#include <QWidget>

class QToolButton;

namespace lockscope {

class ElidedLabel;

/// One lead on one line: the lock or group, the facts, and a button for its history. GUI thread.
class LeadRow final : public QWidget {
    Q_OBJECT
public:
    explicit LeadRow(QWidget* parent);

    /// `lead` is an unverified group of `report`.
    void showLead(const GroupSummary& lead, const ProblemReport& report);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    ElidedLabel* m_subject;
    ElidedLabel* m_facts;
    QToolButton* m_history;
    LockSubject m_locks;
};

} // namespace lockscope
