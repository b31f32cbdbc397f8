// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "common/lockrequest.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace lockscope {

/// The next step of a card, with the buttons that take it. They send a LockRequest. GUI thread.
class StepBox final : public QWidget {
    Q_OBJECT
public:
    explicit StepBox(QWidget* parent);

    /// The buttons act on `target`, which are the locks that the card describes. Without locks, they are hidden.
    void showStep(const LockCard& card, const LockSubject& target);
    /// Appends a button that stays whatever the step is. It belongs to the box; the caller shows and hides it.
    QPushButton* addButton(const QString& text);
    [[nodiscard]] bool offersRelease() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void takeStep();

    QLabel* m_text;
    QWidget* m_buttons;
    QPushButton* m_step;
    QPushButton* m_release;
    StepAction m_action = StepAction::None;
    LockSubject m_target;
};

} // namespace lockscope
