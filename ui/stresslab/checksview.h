// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QWidget>

namespace lockscope {

/// All checks of a run: a card for each failure and remark, and one for the untested and the passed checks. Hidden
/// while there are no checks. GUI thread.
class ChecksView final : public QWidget {
    Q_OBJECT
public:
    explicit ChecksView(QWidget* parent = nullptr);

    /// Empty: a new run begins.
    void setChecks(const QList<LockCheck>& checks);

private:
    [[nodiscard]] QString titleOf(const LockCheck& check) const;
    [[nodiscard]] QWidget* makeFinding(const LockCheck& check) const;
    [[nodiscard]] QWidget* makeSummary() const;
    [[nodiscard]] QLayout* makeUntested() const;
    [[nodiscard]] QLayout* makePassed() const;

    QList<LockCheck> m_checks; // the worst first
    QWidget* m_cards = nullptr;
};

} // namespace lockscope
