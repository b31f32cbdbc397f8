// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QLabel;

namespace lockscope {

class ElidedLabel;
class FactSheetView;
class LockActionBar;
class LockTableModel;
class Session;

/// The top of a lock's page: its token, TTL and fact sheet now, and the buttons that act on it. The buttons keep the
/// hold with which the page was opened, so a release never passes to the next holder unnoticed. GUI thread.
class CurrentHold final : public QWidget {
    Q_OBJECT
public:
    /// `session` and `model` outlive it.
    CurrentHold(const Session& session, const LockTableModel& model, QWidget* parent);

    /// The widget is hidden without a lock, and while the window shows the past. If the lock comes without a hold, the
    /// first one that is shown becomes the target.
    void setLock(const std::optional<LockSubject::Lock>& lock);

private:
    void follow();
    void search();
    void takeMatch(const SharedLock& found);
    void setTarget(const SharedLock& hold);
    void refresh();
    void showValues(const LockRecord& hold);
    [[nodiscard]] QString noteText(const LockRecord* shown) const;

    const Session& m_session;
    const LockTableModel& m_model;
    QWidget* m_values;
    ElidedLabel* m_token;
    QLabel* m_ttl;
    ElidedLabel* m_holder;
    QLabel* m_note;
    FactSheetView* m_facts;
    LockActionBar* m_actions;
    QTimer m_tick;
    QTimer m_nextSearch;
    std::optional<LockSubject::Lock> m_target;
    LockId m_listed; // the row of the lock; invalid if none was found
    quint64 m_generation = 0; // counts setLock(), so that a late result for the previous lock is dropped
    bool m_isSearching = false;
    bool m_wasSearched = false;
};

} // namespace lockscope
