// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/keyactivity.h"

namespace lockscope {

std::optional<double> KeyAccess::perSecond() const
{
    // A burst says nothing about a rate.
    constexpr qint64 shortestSpanMs = 500;
    if (count < 3 || lastMs - firstMs < shortestSpanMs)
        return {};
    return double(count - 1) * 1000 / double(lastMs - firstMs);
}

std::optional<KeyActivity> keyActivityOf(const TraceReport& report, qint32 database, const QByteArray& key)
{
    std::optional<KeyActivity> activity = report.activity ? report.activity->find(database, key) : std::nullopt;
    if (activity)
        activity->holds = report.activity->holdsOf(report, database, key);
    return activity;
}

QLatin1StringView commandOutcomeName(CommandOutcome outcome)
{
    static constexpr std::array<const char*, commandOutcomeCount> names { "", "acquired", "refused", "renewed",
        "released", "deleted", "overwrote", "no_effect", "failed" };
    return QLatin1StringView(names[size_t(outcome)]);
}

} // namespace lockscope
