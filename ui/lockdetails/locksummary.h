// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QWidget>

#include <array>

class QLabel;

namespace lockscope {

class ElidedLabel;

/// What the evidence says about a holder.
enum class HolderLife : quint8 { Unknown, Alive, MayBeDead };
/// What the user should do about a lock. No value says that a lock is healthy: a live holder can be deadlocked.
enum class LockAdvice : quint8 {
    MayBeNoLock,
    AwaitConnection,
    NoQuorum,
    ReadTrace, ///< a trace has results for this hold
    CheckHolder, ///< the lock may be stuck
    Trace, ///< the holder's status is unknown, or clients are waiting
    HolderIsActive,
};

/// The first rows of the details: holder, age, TTL, waiters and signs of life, followed by one line of advice.
class LockSummary final : public QWidget {
    Q_OBJECT
public:
    explicit LockSummary(QWidget* parent = nullptr);
    /// `isTraced`: trace results for this hold are shown below the summary.
    void show(const LockRecord& lock, SteadyTime now, bool isTraced);
    /// It is held no more; `how` says what became of it.
    void showGone(const QString& how);
    void forgetSelections();

private:
    enum Row : quint8 { Held, Remaining, Waiters, Life, rowCount };

    QWidget* m_rows;
    ElidedLabel* m_holder;
    std::array<QLabel*, rowCount> m_values {};
    QLabel* m_advice;
};

[[nodiscard]] HolderLife holderLife(const LockRecord& lock, SteadyTime now);
/// holderLife() and its evidence, in a sentence.
[[nodiscard]] QString holderLifeText(const LockRecord& lock, SteadyTime now);
[[nodiscard]] LockAdvice lockAdvice(const LockRecord& lock, SteadyTime now, bool isTraced);

} // namespace lockscope
