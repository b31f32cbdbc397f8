// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "common/lockrequest.h"

#include <QMap>
#include <QWidget>

class QLabel;
class QPushButton;

namespace lockscope {

/// The next step of a card, and the buttons that take it. They send a LockRequest. A button that has appeared keeps its
/// place, even while it is hidden, so that no click lands on another one. GUI thread.
class StepBox final : public QWidget {
    Q_OBJECT
public:
    explicit StepBox(QWidget* parent);

    /// The buttons act on `target`, which are the locks that the card describes. Without locks, they are hidden.
    void showStep(const LockCard& card, const LockSubject& target);
    /// Adds a first button that stays whatever the step is. It belongs to the box; the caller shows and hides it.
    QPushButton* addButton(const QString& text);
    /// Omits Diagnose and Force-release, for a page that has both in fixed places.
    void omitPageButtons() { m_omitsPageButtons = true; }
    [[nodiscard]] bool offersRelease() const;
    [[nodiscard]] bool hasText() const;
    /// The row of buttons. The caller puts it into a layout that lives as long as the box, above all changing text.
    [[nodiscard]] QWidget* buttons() const { return m_buttons; }
    /// Closes the gaps of hidden buttons with the next showStep(). Call it when the user has chosen other locks.
    void forgetPlaces();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void addStepButton(StepAction action, LockRequest::Action request);
    void showRelease(bool canAct);
    void placeButtons();

    QLabel* m_text;
    QWidget* m_buttons;
    QList<QPushButton*> m_all; // in the order of those that appear together
    QMap<StepAction, QPushButton*> m_steps;
    QPushButton* m_release;
    LockSubject m_target;
    bool m_omitsPageButtons = false;
};

} // namespace lockscope
