// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

namespace lockscope::cli {

/// Carries tr() for the texts of the command line.
struct Cli {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Cli)
};

} // namespace lockscope::cli
