// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

#include <QStringList>

namespace lockscope {

/// What an operator must read before confirming, one line for each kind of warning, about the locks that would be
/// sent. In a batch, a line begins with the locks that it is about. Counters have counterNote(). Translated plain text;
/// any thread.
[[nodiscard]] QStringList releaseWarnings(const ReleaseReview& review);
/// The keys of the first `most` of these locks, and the number of the others.
[[nodiscard]] QString reviewedKeysText(const ReleaseReview& review, const QList<qsizetype>& indexes, qsizetype most);

} // namespace lockscope
