// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QWidget>

#include <array>

class QLabel;

namespace lockscope {

class ElidedLabel;

/// The first rows of the details: the verdict of core/assessment, followed by advice.
class LockSummary final : public QWidget {
    Q_OBJECT
public:
    explicit LockSummary(QWidget* parent = nullptr);
    /// `usualHold` is from usualHoldText(), and may be empty.
    void show(const LockRecord& lock, SteadyTime now, const QString& usualHold = {});
    /// It is held no more; `how` says what became of it.
    void showGone(const QString& how);
    void forgetSelections();

private:
    enum Row : quint8 { Held, Usual, Remaining, Waiters, Life, rowCount };

    QLabel* m_problem;
    QWidget* m_rows;
    ElidedLabel* m_holder;
    std::array<QLabel*, rowCount> m_values {};
    QLabel* m_advice;
};

/// What the user should do about a lock; may be empty. It never says that a lock is healthy.
[[nodiscard]] QString lockAdvice(const SharedLock& lock, SteadyTime now);

} // namespace lockscope
