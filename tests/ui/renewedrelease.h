// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/forcereleasedialog.h"
#include "ui/onscreen.h"

#include <QCheckBox>
#include <QPointer>

namespace lockscope {

/// Releases a lock whose holder still renews it. If a renewal falls between the preview and the release, the dialog
/// asks once more, and this function agrees. Returns whether the release finished within `patienceMs`.
inline bool releaseRenewedHold(const QPointer<ForceReleaseDialog>& dialog, int patienceMs)
{
    const auto advance = [&dialog] {
        if (!dialog || dialog->review().finished())
            return true;

        auto* agreement = dialog->findChild<QWidget*>(QStringLiteral("writtenHolds"))->findChild<QCheckBox*>();
        if (agreement->isVisible() && !agreement->isChecked())
            agreement->click();
        if (QPushButton* release = buttonIn(*dialog, QStringLiteral("Force-release")))
            release->click();
        return false;
    };
    return QTest::qWaitFor(advance, patienceMs);
}

} // namespace lockscope
