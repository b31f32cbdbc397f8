// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/lockrelease.h"

#include <QWidget>

class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QLineEdit;

namespace lockscope {

/// What the operator types before a force-release: the reason, the ticket, the rate limit of a batch and, on
/// production, the confirmation code.
class ReleaseForm final : public QWidget {
    Q_OBJECT
public:
    ReleaseForm(const LockRelease::Order& order, bool isBatch, bool needsCode, QWidget* parent);

    /// Asks for the code of the review's current targets.
    void showCodeOf(const ReleaseReview& review);
    /// Shows the ticket and the rate limit. A ticket that has been entered is always shown.
    void setExpanded(bool isExpanded);
    void clearCode();
    void clearReason();
    void focusReason();

    [[nodiscard]] LockRelease::Order order() const;
    /// True if no code is needed, or the typed code matches the review's current targets.
    [[nodiscard]] bool confirms(const ReleaseReview& review) const;

Q_SIGNALS:
    void changed(); ///< the reason or the code

private:
    void addCodeRow();

    QFormLayout* m_form;
    QLineEdit* m_reason;
    QLineEdit* m_ticket;
    QDoubleSpinBox* m_rate = nullptr; ///< only for a batch
    QLineEdit* m_code = nullptr; ///< only on production
    QLabel* m_codeHint = nullptr;
};

} // namespace lockscope
