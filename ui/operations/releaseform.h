// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/lockrelease.h"
#include "operations/release/releasechallenge.h"

#include <QWidget>

class QDoubleSpinBox;
class QGridLayout;
class QLabel;
class QLineEdit;

namespace lockscope {

/// What the operator types before a force-release: the reason, the answer to the ReleaseChallenge, the ticket, and the
/// rate limit of a batch.
class ReleaseForm final : public QWidget {
    Q_OBJECT
public:
    ReleaseForm(const LockRelease::Order& order, bool isBatch, bool isProduction, QWidget* parent);

    /// Asks for what the review's current targets require.
    void follow(const ReleaseReview& review, const ReleaseTally& tally);
    /// Shows the ticket and the rate limit. A ticket that has been entered is always shown.
    void setExpanded(bool isExpanded);
    void clearCode();
    void clearReason();
    void focusReason();

    [[nodiscard]] LockRelease::Order order() const;
    [[nodiscard]] bool isConfirmed() const; ///< the challenge is answered, or there is none
    /// What the operator must still type, as a short sentence; empty if nothing.
    [[nodiscard]] QString missing() const;
    [[nodiscard]] int widestMissing() const; ///< of all that missing() can say, in pixels

Q_SIGNALS:
    void changed(); ///< the reason or the code

private:
    void buildCode();
    void buildRate(double perSecond);
    void reserveCodeRow();
    void placeFields(bool areTitlesAbove);

    ReleaseChallenge m_challenge;
    QGridLayout* m_grid;
    QLabel* m_reasonTitle;
    QLineEdit* m_reason;
    QWidget* m_codeRow;
    QLabel* m_codeTitle;
    QLineEdit* m_code;
    QLabel* m_codeHint;
    QLabel* m_ticketTitle;
    QLineEdit* m_ticket;
    QLabel* m_rateTitle = nullptr;
    QDoubleSpinBox* m_rate = nullptr; ///< only for a batch
    bool m_areTitlesAbove = false;
};

} // namespace lockscope
