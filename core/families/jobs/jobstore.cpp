// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/jobs/jobstore.h"

#include <array>

namespace lockscope {

std::span<const JobStore> jobStores()
{
    static const std::array stores { arqJobStore(), asynqJobStore(), bullJobStore(), bullDeduplicationJobStore(),
        rqJobStore(), sidekiqJobStore() };
    return stores;
}

} // namespace lockscope
