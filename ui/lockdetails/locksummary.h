// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "locks/lockrecord.h"

#include <QWidget>

#include <array>

class QLabel;

namespace lockscope {

/// The first rows of the details: the verdict, the holder and the waiters of the fact sheet, the live times, and
/// advice.
class LockSummary final : public QWidget {
    Q_OBJECT
public:
    explicit LockSummary(QWidget* parent = nullptr);
    /// Takes the rest of the fact sheet, and places it between the rows and the advice. It has a QGridLayout.
    void setSheet(QWidget* sheet);
    /// `usualHold` is from usualHoldText(), and may be empty.
    void show(const LockRecord& lock, SteadyTime now, const QString& usualHold = {}, const CommandTarget& target = {});
    /// It is held no more; `how` says what became of it.
    void showGone(const QString& how);
    void forgetSelections();

private:
    enum Row : quint8 { Holder, Waiters, Held, Usual, Remaining, rowCount };

    QLabel* m_problem;
    QWidget* m_rows;
    std::array<QLabel*, rowCount> m_values {};
    QLabel* m_advice;
};

/// What the user should do about a lock; may be empty. It never says that a lock is healthy.
[[nodiscard]] QString lockAdvice(const SharedLock& lock, SteadyTime now, const CommandTarget& target = {});

} // namespace lockscope
