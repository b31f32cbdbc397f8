// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QString>

namespace lockscope {

/// Key patterns as one editable line, separated by spaces.
[[nodiscard]] QString matchesText(const QByteArrayList& matches);
/// The inverse of matchesText(). Spaces inside double quotes belong to the pattern, as in redis-cli.
[[nodiscard]] QByteArrayList matchesOf(const QString& text);
/// For the user, one line each: what is unusual in a pattern, or how it was read if that differs from what was typed.
[[nodiscard]] QString matchesNote(const QString& text);

} // namespace lockscope
