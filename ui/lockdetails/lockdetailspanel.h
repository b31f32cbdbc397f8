// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "activity/activitymodel.h"
#include "assessment/card/groupcard.h"
#include "common/lockrequest.h"
#include "common/session.h"
#include "operations/model/lockoperation.h"

#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QMenu;
class QPushButton;
class QStackedWidget;
class QTimer;

namespace lockscope {

class CardView;
class LiveCard;
class RhythmStrip;
class Settings;
struct CardSource;
struct GroupSummary;
struct Problem;

/// The card of what is selected on the Locks page: several locks, else one lock, else a problem or a lead. It stays
/// with a lock that has ended, and says so, until another is selected. GUI thread.
class LockDetailsPanel final : public QWidget {
    Q_OBJECT
public:
    /// Owned by the window; shown here as buttons.
    struct Actions {
        QAction* look = nullptr;
        QAction* copyToken = nullptr;
        QAction* showValue = nullptr;
        QAction* showHolder = nullptr;
        QMenu* copyMenu = nullptr;
    };
    /// `session` and `settings` outlive it.
    LockDetailsPanel(const Session& session, Settings& settings, const Actions& actions, QWidget* parent = nullptr);

    /// The verdict of the card, for the header of the pane, which takes ownership. It is hidden without a card.
    [[nodiscard]] QWidget* takeHeading();

    void appendEvents(const EventBatch& events);
    void showEventsUntil(qint64 ms); ///< by the wall clock; 0: all
    /// Another lock was selected; asks the server for the rest after a moment.
    void showLock(const LockRecord& record);
    /// The shown lock as it is now; null: it is gone.
    void updateLock(const LockRecord* record);
    void showNothing();
    /// The list's selection. Several locks replace the card of lock(). One lock supplies the hold that was selected,
    /// so that the card's button never passes to the next holder.
    void setSelection(const LockSubject& selection);
    /// Takes ownership of the controls of the user's own lock. They stay hidden until showOwnControls(true).
    void setOwnControls(QWidget* controls);
    /// Whether the shown lock is the user's own. Its controls then replace the next step.
    void showOwnControls(bool isShown);
    /// The selected problem or lead, which is shown while there is no lock. Both are null if there is none.
    void setProblem(std::shared_ptr<const Problem> problem, std::shared_ptr<const GroupSummary> lead);
    /// The selected group or holder, which is shown while there is no lock. `keys` is what the history of a lock group
    /// is about, and empty for a holder.
    void setGroup(std::optional<GroupDescription> group, const LockSubject& keys = {});
    /// The description of any other row, such as a result of the search; empty: none.
    void setFinding(const QString& text);
    /// Whether there is something to show without a lock.
    [[nodiscard]] bool hasFinding() const;
    void look(); ///< asks the server again, at once
    [[nodiscard]] const std::optional<LockRecord>& lock() const { return m_record; }
    [[nodiscard]] bool isGone() const { return m_gone; }
    /// The shown lock, where it is held and no row of the table is its own; else nothing.
    [[nodiscard]] std::optional<LockRecord> unlisted() const;

Q_SIGNALS:
    void lockChanged(); ///< lock() is another one, has changed or is gone, or hasFinding() has changed

private:
    void buildCard(const Actions& actions);
    QWidget* buildValueButtons(const Actions& actions);
    QWidget* buildHistory();
    QWidget* buildFindingPage();
    void refresh();
    void refreshExtras();
    [[nodiscard]] bool showsSelection() const;
    [[nodiscard]] bool isOfShownTime() const;
    [[nodiscard]] CardSource selectionSource() const;
    [[nodiscard]] QStringList endingsOf(const LockSubject& keys) const;
    [[nodiscard]] CardSource groupSource() const;
    [[nodiscard]] CardSource problemSource() const;
    [[nodiscard]] CardSource lockSource() const;
    [[nodiscard]] LockSubject lockTarget() const;
    [[nodiscard]] QString goneText() const;

    const Session& m_session;
    std::optional<LockRecord> m_record;
    SharedLock m_chosen; // the hold that m_record had when it was selected
    std::optional<Result<LockInspection>> m_look; // the latest one of m_record
    LockSubject m_selection;
    std::optional<GroupDescription> m_group;
    LockSubject m_groupKeys;
    std::shared_ptr<const Problem> m_problem;
    std::shared_ptr<const GroupSummary> m_lead;
    bool m_gone = false;
    bool m_isOwn = false;
    bool m_isRecorded = false; // m_record comes from a recording, and its times are on the recording's clock
    ActivityModel* m_history;
    QStackedWidget* m_pages;
    CardView* m_card;
    LiveCard* m_live;
    RhythmStrip* m_rhythm;
    QLabel* m_finding = nullptr;
    QWidget* m_events = nullptr;
    QWidget* m_valueButtons = nullptr;
    QPushButton* m_historyButton = nullptr;
    QTimer* m_lookDelay;
};

} // namespace lockscope
