// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace lockscope {

/// Whether a list has to hold still because the user aims at a row. It does so for as long as the pointer is over it.
/// A pressed button, an open menu or a cursor key hold it for at most five seconds.
class TableFreeze final : public QObject {
    Q_OBJECT
public:
    explicit TableFreeze(QObject* parent);

    /// From now on, as long as a button is down or a popup is open.
    void hold();
    /// A key that may have moved the cursor. The user then no longer aims with the pointer.
    void keyPressed(int key);
    void pointerMoved();
    void pointerLeft();
    /// Whether the pointer has been over the list without moving for a few seconds.
    [[nodiscard]] bool isPointerResting() const;
    [[nodiscard]] bool isStill() const { return m_isStill; }
    /// Looks whether it is over.
    void review();

Q_SIGNALS:
    void changed(bool still);

private:
    QTimer m_timer;
    QElapsedTimer m_since;
    QElapsedTimer m_sinceKey;
    QElapsedTimer m_sinceMove;
    bool m_isStill = false;
};

} // namespace lockscope
