// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/entersafedialog.h"
#include "deployment/lockrelease.h"
#include "locks/status/coverage.h"
#include "operations/askstrip.h"
#include "operations/release/releasechallenge.h"
#include "problemlines/releaseadvice.h"
#include "redis/environment.h"

class QBoxLayout;
class QCheckBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QTimer;
class QToolButton;

namespace lockscope {

class ActChoice;
class CautionBox;
class CommandBox;
class FormArea;
class MessageStrip;
class ReleaseForm;
class ReleaseHeading;
class ReleaseList;
class ReportButtons;
class SessionTrace;
class TargetCard;
class WrittenHoldsBox;

/// Draws one LockRelease: what an act on locks of somebody else's would do, its strength, and the reason that is asked
/// for; then what came of it and who came next. Ctrl+Enter confirms, but Enter does not; the default button is Cancel.
class ForceReleaseDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// What the user entered, and what the next batch of the same selection starts with.
    struct Entries {
        LockRelease::Order order {};
        ReleaseAct act {};
    };
    struct Options {
        QString server; ///< without secrets
        qsizetype selectedCount = 1; ///< locks in all batches of the selection
        qsizetype leftCount = 0; ///< locks in the batches after this one
        qsizetype limit = 1; ///< locks per batch
        QString limitFault; ///< why the limit is one lock, where the settings file was not understood
        Entries entries {};
        Environment environment = Environment::Unspecified;
        AskStrip::Ask ask {}; ///< none: the holder cannot be asked
        SessionTrace* trace = nullptr; ///< outlives the dialog; null: no trace is offered
        qsizetype batch = 1; ///< the number of this batch, from 1
        Coverage coverage = Coverage::complete(); ///< of the selection
        QList<DeadlockExit> deadlockExits {}; ///< if the one lock is part of a deadlock

        [[nodiscard]] bool isProduction() const { return environment == Environment::Production; }
    };
    /// `release` outlives the dialog. A review of several locks must be grouped by holder.
    ForceReleaseDialog(LockRelease& release, const Options& options, QWidget* parent = nullptr);

    /// Why nothing may be sent at this moment (connection lost, read-only), or empty.
    void setRefusal(const QString& refusal);
    /// Without a connection, all locks are unconfirmed.
    void setConnected(bool isConnected);
    [[nodiscard]] const ReleaseReview& review() const { return m_release.review(); }
    [[nodiscard]] Entries entries() const;
    /// Reopens a dialog that has closed after its release, as small as its result allows.
    void showAsReport();

Q_SIGNALS:
    void releasedPlainly(); ///< at most once: every checked lock was released, and the dialog has nothing more to say
    void nextBatchRequested();
    void otherLockChosen(const lockscope::LockRecord& lock); ///< to break the deadlock

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build(const Options& options);
    void buildLimit(const Options& options);
    void refreshOptions();
    void fillArea();
    QBoxLayout* buildButtons();
    [[nodiscard]] QSize sizeForOneLock(bool mayAskForCode) const;
    void wire();
    void wireCard();
    void wireConfirmations();
    void parkFocus();
    void confirm();
    void refresh();
    void refreshAct();
    void refreshCard();
    void showMore(bool isShown);
    void makeRoom();
    void refreshWarning();
    void refreshCounters();
    void refreshButtons();
    void refreshProgress();
    void showOutcome();
    [[nodiscard]] bool isReleasedPlainly() const;
    void tick();
    [[nodiscard]] QString missing() const;
    [[nodiscard]] QString releaseButtonText() const;
    [[nodiscard]] QString progressText() const;
    [[nodiscard]] qsizetype currentRow() const;
    [[nodiscard]] Milliseconds validity() const;

    LockRelease& m_release;
    const qsizetype m_leftCount;
    const bool m_isSelectionComplete;
    const bool m_keepsSize; ///< with several locks, the content changes too often for the size to follow it
    QRect m_foldedGeometry; ///< before the user opened More options
    ReleaseForm* m_form;
    ReleaseHeading* m_heading;
    MessageStrip* m_limit; ///< says how much of the selection is left
    QPushButton* m_nextBatch = nullptr;
    MessageStrip* m_anyWarning;
    MessageStrip* m_counters;
    ReleaseList* m_list = nullptr; // of several locks
    FormArea* m_area; ///< the lock and what is to be done with it
    SessionTrace* m_trace; // may be null
    TargetCard* m_card;
    AskStrip* m_ask = nullptr; // of one lock
    QToolButton* m_more; ///< shows the options and the details that most releases do not need
    ActChoice* m_act;
    CommandBox* m_commandBox;
    QCheckBox* m_anyToken;
    QList<CautionBox*> m_cautions;
    WrittenHoldsBox* m_written;
    QLabel* m_missing;
    QLabel* m_missingEntry; ///< beside the button, so that nothing moves while the operator types
    QProgressBar* m_progress;
    ReportButtons* m_report;
    QPushButton* m_tryAgain;
    QPushButton* m_handBack;
    QPushButton* m_stop;
    QPushButton* m_releaseButton;
    QPushButton* m_cancel;
    QBoxLayout* m_buttons = nullptr;
    QTimer* m_timer;
    ReleaseTally m_tally; ///< as of the last refresh(), so that typing does not go through all locks
    QString m_refusal;
    bool m_hasToldRelease = false;
    bool m_isConnected = true;
    bool m_wasExpanded = false; ///< automatically; it happens once
};

} // namespace lockscope
