// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "table/locksearch.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace lockscope {

class BoardFigure;
class LockTableModel;

/// What a team looks at from five metres, over the whole screen: how many locks, how many problems and blocked
/// clients, and whether anything may have been missed. Says nothing as if it were true now that is not. Escape closes
/// it.
class WallBoard final : public QWidget {
    Q_OBJECT
public:
    /// Session and model outlive it.
    WallBoard(const Session& session, const LockTableModel& model, QWidget* parent = nullptr);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void count();
    void showFigures(const LockFigures& figures);
    void showProblems();
    void showPicture();

    const Session& m_session;
    const LockTableModel& m_model;
    QLabel* m_title;
    QLabel* m_clock;
    BoardFigure* m_held;
    BoardFigure* m_problems;
    BoardFigure* m_blocked;
    BoardFigure* m_picture;
    QTimer m_next;
};

} // namespace lockscope
