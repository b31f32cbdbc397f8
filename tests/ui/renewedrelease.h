// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/forcereleasedialog.h"
#include "ui/onscreen.h"

#include <QCheckBox>
#include <QPointer>

namespace lockscope {

/// Releases a lock whose holder still renews it, and returns whether the server did so within `patienceMs`.
/// A release is refused if it meets a renewal that the operator has not acknowledged. This function therefore waits
/// until the dialog offers an acknowledgment that covers all later renewals.
inline bool releaseRenewedHold(const QPointer<ForceReleaseDialog>& dialog, int patienceMs)
{
    bool isAcknowledged = false;
    bool isReleased = false;
    const auto advance = [&] {
        if (!dialog || dialog->review().finished()) {
            // The dialog closes by itself only after a plain release.
            isReleased = !dialog || !dialog->review().releasedIndexes().isEmpty();
            return true;
        }

        auto* box = dialog->findChild<QWidget*>(QStringLiteral("writtenHolds"));
        auto* agreement = box->findChild<QCheckBox*>();
        isAcknowledged = isAcknowledged || visibleText(*box).contains(u"also covers later writes");
        if (isAcknowledged && agreement->isVisible() && !agreement->isChecked())
            agreement->click();
        if (QPushButton* release = buttonIn(*dialog, QStringLiteral("Force-release")); release && isAcknowledged)
            release->click();
        return false;
    };
    return QTest::qWaitFor(advance, patienceMs) && isReleased;
}

} // namespace lockscope
