// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// Where an act happens and as whom, for the audit log.
struct ActContext {
    QString redisUser;
    QString server; ///< of a quorum all masters, with commas between
    int database = 0;
};

} // namespace lockscope
