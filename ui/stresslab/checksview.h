// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QTreeWidget;

namespace lockscope {

/// The checks of a run, the worst first, and beside them the explanation of the selected one. Hidden while there are no
/// checks. GUI thread.
class ChecksView final : public QWidget {
    Q_OBJECT
public:
    explicit ChecksView(QWidget* parent = nullptr);

    /// Checks are only added during a run, so a list of the same length changes nothing. Empty: a new run begins.
    void setChecks(const QList<LockCheck>& checks);
    [[nodiscard]] QTreeWidget* list() const { return m_list; }

protected:
    void changeEvent(QEvent* event) override;

private:
    void tintIcons();
    void explainCurrent();

    QList<LockCheck> m_checks; // by row
    QLabel* m_heading;
    QTreeWidget* m_list;
    QBoxLayout* m_columns;
    QWidget* m_explanation = nullptr;
    QByteArray m_chosen; // the name and key of the check that the user selected
};

} // namespace lockscope
