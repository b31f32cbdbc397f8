// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace lockscope {

/// Whether a whole word of the name suggests a lock that one process holds and renews for as long as it runs:
/// `app:leader`, `cronLeader` or `leaderlock`, but not `leaderboard` or `selection`.
[[nodiscard]] bool isLeaderName(QByteArrayView key);

} // namespace lockscope
