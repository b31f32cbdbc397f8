// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

namespace lockscope {

/// A text of this room in the user's language.
/// Carries tr() for the texts of this room that people read.
struct StressText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Stress)
};

} // namespace lockscope
