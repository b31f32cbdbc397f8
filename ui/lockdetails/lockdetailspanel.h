// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "activity/activitymodel.h"
#include "common/session.h"

#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QMenu;
class QStackedWidget;
class QTimer;
class QToolButton;

namespace lockscope {

class Badge;
class BytesView;
class FactSheetView;
class LockFacts;
class LockSummary;
class RhythmStrip;
struct FactSubject;

/// The selected lock: the answers in large, everything else below them, folded away at first. Stays with the lock when
/// it goes, and says so, until another is selected.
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
        QAction* history = nullptr;
    };
    /// The session outlives it.
    LockDetailsPanel(const Session& session, const Actions& actions, QWidget* parent = nullptr);

    void appendEvents(const EventBatch& events);
    void showEventsUntil(qint64 ms); ///< by the wall clock; 0: all
    /// Another lock was selected; asks the server for the rest after a moment.
    void showLock(const LockRecord& record);
    /// The shown lock as it is now; null: it is gone.
    void updateLock(const LockRecord* record);
    void showNothing();
    /// Takes ownership of the controls of the user's own lock. They stay hidden until showOwnControls(true).
    void setOwnControls(QWidget* controls);
    /// Whether the shown lock is the user's own. Its controls then replace the next step.
    void showOwnControls(bool isShown);
    /// The evidence and advice of a problem or lead, which are shown while there is no lock; empty: none.
    void setFinding(const QString& text);
    /// The key whose fact sheet stands below the finding; null: none.
    void setFindingKey(const FactSubject* subject);
    [[nodiscard]] bool hasFinding() const { return m_hasFinding; }
    void look(); ///< asks the server again, at once
    [[nodiscard]] const std::optional<LockRecord>& lock() const { return m_record; }
    [[nodiscard]] bool isGone() const { return m_gone; }
    /// The shown lock, where it is held and no row of the table is its own; else nothing.
    [[nodiscard]] std::optional<LockRecord> unlisted() const;

Q_SIGNALS:
    void lockChanged(); ///< lock() is another one, has changed or is gone, or hasFinding() has changed

private:
    QWidget* buildPage(const Actions& actions);
    QWidget* buildRest(const Actions& actions);
    QWidget* buildToken(const Actions& actions);
    QWidget* buildHolder();
    QWidget* buildRhythm();
    QWidget* buildSuspicions();
    QWidget* buildHistory();
    QWidget* buildEmptyPage();
    QWidget* buildFindingPage();
    void refresh();
    void refreshHabits(const LockRecord& lock, SteadyTime now);
    void forgetSelections();
    void showOwner(const QList<OwnerHint>& hints);
    void showInspection(const Result<LockInspection>& inspection);
    [[nodiscard]] QString tokenNote() const;
    [[nodiscard]] QString reasonText(SteadyTime now) const;
    [[nodiscard]] QString goneText() const;

    const Session& m_session;
    std::optional<LockRecord> m_record;
    bool m_gone = false;
    bool m_hasFinding = false;
    bool m_isRecorded = false; // m_record comes from a recording, and its times are on the recording's clock
    QWidget* m_rest = nullptr;
    QWidget* m_ownControls = nullptr; // contains the widget of setOwnControls()
    QWidget* m_tokenRow = nullptr;
    QLabel* m_database = nullptr;
    QLabel* m_finding = nullptr;
    ActivityModel* m_history;
    QStackedWidget* m_pages;
    Badge* m_state;
    LockSummary* m_summary;
    FactSheetView* m_sheet;
    FactSheetView* m_findingSheet;
    QToolButton* m_more; // shows the rest
    QLabel* m_reason;
    BytesView* m_key;
    BytesView* m_token;
    QLabel* m_fingerprint;
    QLabel* m_owner;
    QLabel* m_holders;
    QLabel* m_noHistory = nullptr;
    LockFacts* m_facts;
    RhythmStrip* m_rhythm;
    QLabel* m_rhythmWords;
    QLabel* m_suspicions;
    QWidget* m_suspicionBox = nullptr;
    QTimer* m_tick;
    QTimer* m_lookDelay;
};

} // namespace lockscope
