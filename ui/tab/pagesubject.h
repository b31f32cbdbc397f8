// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "tab/windowcontext.h"

#include <optional>

namespace lockscope {

class LockDetailsPanel;
class TableControl;

/// The lock of a subject for an action that takes only one. A value.
struct SubjectLock {
    LockRecord record; ///< without `hasHold`, it only says where the key is
    bool hasHold = false;
    bool isGone = false; ///< `record` is the last state of a hold that has ended
    SharedLock selected {}; ///< the hold that a release would take; null if none is selected
};

/// The locks that the visible page of a tab is about. Every registered action takes its target from here, so none can
/// reach the selection of a hidden page. A page other than Locks declares its subject with a LockActionBar. GUI thread.
class PageSubject final : public QObject {
    Q_OBJECT
public:
    /// What actions need to know to be enabled.
    struct Summary {
        std::optional<QByteArray> key {}; ///< no value: the page shows no lock
        qint32 database = 0;
        bool hasHold = false;
        bool hasToken = false;
        bool canRelease = false;
    };

    /// All arguments outlive this object.
    PageSubject(const WindowContext& context, const TableControl& table, const LockDetailsPanel& details);

    [[nodiscard]] bool isList() const; ///< whether the Locks page is visible
    /// The time that this takes grows with the selection.
    [[nodiscard]] LockSubject all() const;
    /// One of all(): the current row if it is selected, and otherwise the first lock. May read every row.
    [[nodiscard]] std::optional<SubjectLock> one() const;
    [[nodiscard]] Summary summary() const; ///< fast enough for every frame
    /// Emits changed() from the event loop, because a page also reports changes while its tab is being destroyed.
    void noteChange();

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] SubjectLock resolve(const LockSubject::Lock& lock) const;

    const WindowContext m_context;
    const TableControl& m_table;
    const LockDetailsPanel& m_details;
};

} // namespace lockscope
