// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasechallenge.h"
#include "problemlines/releaseadvice.h"

#include <QWidget>

class QLabel;

namespace lockscope {

class Coverage;
class MessageStrip;

/// The top of the force-release dialog: the question, the server, a warning that depends on the holders' states, the
/// recommendation, and the choices that break a deadlock. GUI thread.
class ReleaseHeading final : public QWidget {
    Q_OBJECT
public:
    struct Facts {
        QString server; ///< without secrets
        bool isProduction = false;
        QList<DeadlockExit> exits;
    };

    ReleaseHeading(const Facts& facts, const ReleaseReview& review, QWidget* parent);

    /// Shows the warning until the review is finished. From then on, the strip is free for the outcome.
    [[nodiscard]] MessageStrip* strip() const { return m_warning; }
    [[nodiscard]] QString title(const ReleaseReview& review) const; ///< of the dialog
    [[nodiscard]] static bool showsWholeKey(const ReleaseReview& review); ///< of a review of one lock
    /// Whether the headline says that the only lock has another holder, which nothing else then repeats.
    [[nodiscard]] static bool statesHolderChange(const ReleaseReview& review);
    /// Says which matching locks the selection may have missed.
    void addOmissions(const Coverage& coverage, const ReleaseReview& review);
    void refresh(const ReleaseReview& review, const ReleaseTally& tally);
    void setExitsEnabled(bool isEnabled) { m_exits->setEnabled(isEnabled); }

Q_SIGNALS:
    void otherLockChosen(const lockscope::LockRecord& lock); ///< to break the deadlock

private:
    void buildExits(const QList<DeadlockExit>& exits, const ReleaseReview& review);
    void refreshWarning(const ReleaseReview& review, const ReleaseTally& tally);

    const bool m_isProduction;
    QLabel* m_question;
    MessageStrip* m_warning;
    QLabel* m_advice;
    QLabel* m_holders;
    QWidget* m_exits;
};

} // namespace lockscope
