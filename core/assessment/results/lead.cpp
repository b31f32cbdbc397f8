// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/lead.h"

#include <array>

namespace lockscope {

QLatin1StringView groupResultName(GroupResult result)
{
    static constexpr std::array names { "problem", "unverified", "working", "expected" };
    static_assert(names.size() == size_t(GroupResult::Expected) + 1);
    return QLatin1StringView(names[size_t(result)]);
}

QLatin1StringView leadReasonName(LeadCause cause)
{
    using enum LeadCause;
    return QLatin1StringView(cause <= ErrorReplies ? "failing"
            : cause <= GaveUp                      ? "unserved"
            : cause <= NeverAcquired               ? "unbalanced"
            : cause <= JobMissing                  ? "job_record"
            : cause == Overdue                     ? "stopped"
            : cause == Remark                      ? "remark"
                                                   : "open_hold");
}

} // namespace lockscope
