// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace lockscope {

/// A stretch of at least 16 characters that a program has generated, such as a session ID, a UUID or a digest.
struct RandomText {
    qsizetype start = 0; ///< in UTF-16 units
    qsizetype size = 0;
    bool mayBeHost = false; ///< short lowercase parts with hyphens, as in the name of a pod
};

/// The long random texts in text that displayText() has written, from left to right. Only their characters decide, and
/// never the words beside them. Any thread.
[[nodiscard]] QList<RandomText> randomTextsIn(const QString& text);

} // namespace lockscope
