// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIODevice>
#include <QString>

namespace lockscope::cli {

enum class Tone : quint8 { Plain, Heading, Warning, Critical };

/// What the terminal behind a stream can show.
struct TerminalStyle {
    int width = 0; ///< in cells; 0: the stream is not a terminal, or its size is unknown
    bool hasColor = false; ///< false with `NO_COLOR` or `TERM=dumb`
    bool canRewriteLine = false; ///< false with `TERM=dumb`, and for a background job
    int height = 0; ///< in rows; 0: as for `width`
    bool isTerminal = false; ///< also if its size is unknown or ignored

    [[nodiscard]] static TerminalStyle of(const QIODevice* stream);
    /// The text between the escape sequences of its tone, if the terminal has color.
    [[nodiscard]] QString painted(const QString& text, Tone tone) const;
};

} // namespace lockscope::cli
