// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "families/model/rolenames.h"
#include "tab/windowcontext.h"

class QMenu;

namespace lockscope {

class Connector;
class GroupDeclarer;
class LockDetailsPanel;
class OwnLockControl;
class ProblemLine;
class ProblemList;
class TableControl;
struct ListSection;

/// Keeps the selected problem, the list's selection and the details on the same subject, and fills the menu of the
/// selected row. GUI thread.
class RowControl final : public QObject {
    Q_OBJECT

public:
    /// All outlive the control.
    struct Parts {
        ProblemList& problems;
        TableControl& table;
        LockDetailsPanel& details;
        QMenu& copyMenu;
        GroupDeclarer& declarer;
        const Connector& connector;
        const OwnLockControl& ownLocks;
    };

    RowControl(const WindowContext& context, const Parts& parts);

    [[nodiscard]] QMenu* menu() const { return m_menu; }
    /// "This is normal…" for the selected problem or group; hidden while there is none.
    [[nodiscard]] QAction* normalAction() const { return m_normal; }
    void clear(); ///< selects nothing

private:
    void showProblem();
    void followList();
    void refreshDetails();
    void refreshGroup();
    void declareNormal();
    void fillMenu();
    void addFindingActions(const ProblemLine& line);
    void addLockActions(bool hasRelease, bool hasHistory);
    void addRequest(const QString& text, LockRequest::Action action, const LockSubject& subject);
    [[nodiscard]] const ListSection* currentGroup() const;
    [[nodiscard]] LockSubject groupSubject() const; ///< of the current row; empty unless that is a lock group
    [[nodiscard]] LockSubject historySubject() const; ///< of the current row, which is a group or a holder
    [[nodiscard]] std::optional<LockRole> normalRole() const;

    const WindowContext m_context;
    const Parts m_parts;
    QMenu* m_menu;
    QAction* m_normal;
    bool m_isShowingProblem = false; // so the list's selection changes without the user
};

} // namespace lockscope
