// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/heldlocks.h"

#include <QTimer>
#include <QWidget>

class QCheckBox;
class QGridLayout;
class QLabel;
class QPushButton;

namespace lockscope {

class DurationEdit;
class MessageStrip;

/// What the card of the operator's own lock adds: the fencing token, each master's state, automatic renewal, Extend
/// and Release. GUI thread.
class OwnLockBox final : public QWidget {
    Q_OBJECT
public:
    /// `locks` outlives it.
    explicit OwnLockBox(HeldLocks& locks, QWidget* parent = nullptr);

    void setLock(quint64 id); ///< a HeldLock::id; 0: none
    void focusTtl(); ///< the field for an extension

private:
    void build();
    void wire();
    void extend();
    void showLock();
    void showMasters(const HeldLock& lock);
    void showMasterTimes();

    HeldLocks& m_locks;
    quint64 m_id = 0;
    QLabel* m_fence;
    QWidget* m_masters;
    QGridLayout* m_masterGrid;
    QList<QLabel*> m_masterStates; // in the order of AcquireGrant::nodes
    QWidget* m_controls; // hidden once the hold has ended
    QCheckBox* m_renew;
    DurationEdit* m_ttl;
    QPushButton* m_extend;
    QPushButton* m_release;
    QPushButton* m_releaseAll;
    MessageStrip* m_message;
    QTimer m_tick;
};

} // namespace lockscope
