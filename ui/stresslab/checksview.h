// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QWidget>

class QToolButton;

namespace lockscope {

/// All checks of a run: a card for each failure and remark, and one for the untested checks. Hidden while it has
/// no card. GUI thread.
class ChecksView final : public QWidget {
    Q_OBJECT
public:
    /// `parent` also owns passedSection().
    explicit ChecksView(QWidget* parent);

    /// Empty: a new run begins.
    void setChecks(const QList<LockCheck>& checks);
    /// The fold with the passed checks, for the caller to place in its layout. It is hidden while no check has passed.
    [[nodiscard]] QWidget* passedSection() const { return m_passedSection; }

private:
    [[nodiscard]] QString titleOf(const LockCheck& check) const;
    [[nodiscard]] QWidget* makeFinding(const LockCheck& check) const;
    [[nodiscard]] QWidget* makeUntestedCard() const;
    [[nodiscard]] QLayout* makeUntested() const;
    void showPassed();

    QList<LockCheck> m_checks; // the worst first
    QWidget* m_cards = nullptr;
    QToolButton* m_passedFold;
    QWidget* m_passedList;
    QWidget* m_passedSection;
};

} // namespace lockscope
