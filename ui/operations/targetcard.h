// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/lockconfirmation.h"

#include <QFrame>

class QFormLayout;
class QLabel;
class QPushButton;

namespace lockscope {

class Badge;
class BytesView;
class HolderPicker;
class SessionTrace;
struct ImpactCard;
struct ImpactLine;

/// One target of the force-release dialog: who holds it, since when, what is left, whether that is still true, and
/// later what became of it.
class TargetCard final : public QFrame {
    Q_OBJECT
public:
    explicit TargetCard(const ReleaseCandidate& candidate, QWidget* parent = nullptr);
    void show(const ReleaseCandidate& candidate, bool anyToken);
    /// Shows only the lock, its holder, the verdict and the warnings.
    void setBrief(bool isBrief);
    void setKeyInHeading(bool isInHeading) { m_isKeyInHeading = isInHeading; } ///< from the next show() on
    /// The card then only names the old and the new holder, from the next show() on.
    void setChangeInHeading(bool isInHeading) { m_isChangeInHeading = isInHeading; }
    /// `validity` is from readValidity(). It applies from the next show() or tick().
    void setReadValidity(Milliseconds validity) { m_validity = validity; }
    /// The trace and the journal for the fact sheet, from the next show() on. `trace` is null or outlives the card.
    void setFactSources(const SessionTrace* trace) { m_trace = trace; }
    void setAct(LockAct act) { m_act = act; } ///< whose effects are described, from the next show() on
    /// Updates what changes with time.
    void tick();
    /// While it is being released nothing may be adopted.
    void setBusy(bool busy);

Q_SIGNALS:
    void adoptRequested();
    void lookRequested();
    void holdersChosen(const QByteArrayList& tokens);

private:
    void build();
    void showSeen(const LockRecord& seen, bool namesDatabase);
    [[nodiscard]] ImpactCard currentCard() const;
    void showFacts(const ImpactCard& described);
    void showLines(const QList<ImpactLine>& lines);
    void showDifference(const ReleaseCandidate& candidate);
    void showHolders(const ReleaseCandidate& candidate);
    void showLook();
    void showChange();
    void showResult(const ForceReleaseResult& result);

    ReleaseCandidate m_candidate;
    const SessionTrace* m_trace = nullptr;
    LockAct m_act = LockAct::Release;
    bool m_anyToken = false;
    bool m_isKeyInHeading = false;
    bool m_isChangeInHeading = false;
    bool m_isBrief = false;
    bool m_isUnconfirmed = false;
    Milliseconds m_validity = usualReadValidity;
    Badge* m_badge;
    QLabel* m_note;
    BytesView* m_key;
    BytesView* m_token;
    QLabel* m_database;
    QLabel* m_fingerprint;
    QLabel* m_verdict;
    QLabel* m_owner;
    QLabel* m_waiters;
    QLabel* m_held;
    QLabel* m_remaining;
    QLabel* m_newHolder;
    QPushButton* m_adopt;
    QPushButton* m_lookAgain;
    QLabel* m_difference;
    HolderPicker* m_holders;
    QFormLayout* m_form;
    QList<bool> m_shownRows; ///< of the form, when its hidden rows last lost their positions
    QList<QLabel*> m_impact; ///< values of the form's last rows, one an ImpactLine; hidden where there are fewer
};

} // namespace lockscope
