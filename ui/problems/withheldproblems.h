// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QAbstractScrollArea;

namespace lockscope {

class MessageStrip;
class ProblemList;

/// Counts and names the problems that have no line because the rows must not move. Its message floats over the edge of
/// the lock list that is farther from the pointer. GUI thread.
class WithheldProblems final : public QObject {
    Q_OBJECT

public:
    /// `locks` owns it.
    WithheldProblems(const ProblemList& problems, QAbstractScrollArea& locks);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh(const ProblemList& problems);
    void place();

    QAbstractScrollArea& m_locks;
    MessageStrip* m_message;
    int m_pointerY = -1; // in the viewport; -1: elsewhere
    bool m_isAtTop = false;
};

} // namespace lockscope
