// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/model/lockcheck.h"

#include "lab/model/stresstext.h"

#include <algorithm>
#include <array>

namespace lockscope {

QLatin1StringView checkResultName(CheckResult result)
{
    static constexpr std::array names { "passed", "failed", "remark", "not_tested" };
    return QLatin1StringView(names.at(size_t(result)));
}

QString checkClientName(int client)
{
    constexpr int letters = 26;
    if (client < 0)
        return {};
    return client < letters ? QString(QChar(u'A' + client)) : QString::number(client + 1);
}

int countChecks(const QList<LockCheck>& checks, CheckResult result)
{
    return int(std::ranges::count(checks, result, &LockCheck::result));
}

QList<LockCheck> worstChecksFirst(QList<LockCheck> checks)
{
    std::ranges::stable_sort(checks, {},
        [](const LockCheck& check) { return std::pair(check.result == CheckResult::Passed, check.result); });
    return checks;
}

QString leaseLimitsText()
{
    return StressText::tr("No lock with a TTL survives a pause or a late reply that outlasts the TTL, or a server that "
                          "loses its data. The checks do not count these as mistakes; only fencing tokens protect "
                          "against them.");
}

} // namespace lockscope
