// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"

#include <QObject>
#include <QPersistentModelIndex>

#include <optional>

class QTableView;

namespace lockscope {

class LockTableModel;

/// Selects a period when the user drags across the timeline of a group. It also selects the row. GUI thread.
class PeriodPicker final : public QObject {
    Q_OBJECT

public:
    /// `view` shows `model`, and owns the picker.
    PeriodPicker(QTableView& view, LockTableModel& model);

Q_SIGNALS:
    void periodSelected(const lockscope::SelectedPeriod& period);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] SelectedPeriod draggedPeriod(int x) const;

    QTableView& m_view;
    LockTableModel& m_model;
    std::optional<int> m_fromX;
    qint64 m_fromMs = 0;
    QPersistentModelIndex m_pressed;
};

} // namespace lockscope
