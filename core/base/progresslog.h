// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QLoggingCategory>

namespace lockscope {

/// The log from which another process learns how far this one has come; see docs/testing.md. Its "watching" lines cost
/// commands, so the name does not match `lockscope.*`, which --verbose enables.
[[nodiscard]] inline const QLoggingCategory& progressLog()
{
    static const QLoggingCategory category("lockscope-progress", QtWarningMsg);
    return category;
}

/// `asOf` is a value of steadyNow(), which all processes of a machine share. `step` names no key or token. Any thread.
inline void logProgress(SteadyTime asOf, const QString& step)
{
    qCInfo(progressLog).noquote() << qint64(std::chrono::floor<Milliseconds>(asOf.time_since_epoch()).count()) << step;
}

} // namespace lockscope
