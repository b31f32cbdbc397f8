// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIODevice>

namespace lockscope::cli {

/// The streams of a command, owned by the caller; tests pass buffers.
struct Streams {
    QIODevice* out = nullptr;
    QIODevice* err = nullptr;
    bool outIsTerminal = false;
};

} // namespace lockscope::cli
