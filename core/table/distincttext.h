// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <functional>

// Shortens keys and tokens so that the rows of a list can still be told apart. Pure functions, for any thread.

namespace lockscope {

/// The positions at which `text` first differs from each of `others`, in ascending order and without duplicates.
[[nodiscard]] QList<qsizetype> differingPositions(const QString& text, const QStringList& others);

/// The longest form of `text` that `fits`, with an ellipsis for each omitted part. It keeps the characters around
/// `positions` first, and then both ends.
[[nodiscard]] QString shortenedAround(
    const QString& text, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits);

/// The same with a single ellipsis, because a token with several gaps cannot be compared with another.
[[nodiscard]] QString shortenedToken(
    const QString& token, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits);

/// The same for a holder such as `mail (10.0.0.5:4000) · web-1 · pid 7`. The address and the last parts are left out
/// whole, so that the first name stays readable.
[[nodiscard]] QString shortenedHolder(
    const QString& holder, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits);

} // namespace lockscope
