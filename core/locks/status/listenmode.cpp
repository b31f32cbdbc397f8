// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/listenmode.h"

#include <array>

namespace lockscope {

namespace {

constexpr std::array modeNames { "none", "notifications", "tracking", "polling" };
constexpr std::array choiceNames { "auto", "notifications", "tracking", "poll" };
constexpr std::array spotNames { "flush", "swapdb", "how_it_ended", "between_reads", "short_holds" };

} // namespace

QLatin1StringView listenModeName(ListenMode mode) { return QLatin1StringView(modeNames[size_t(mode)]); }

QLatin1StringView listenChoiceName(ListenChoice choice) { return QLatin1StringView(choiceNames[size_t(choice)]); }

std::optional<ListenChoice> listenChoiceByName(const QString& name)
{
    if (name.isEmpty())
        return ListenChoice::Auto;
    for (size_t i = 0; i < choiceNames.size(); ++i) {
        if (name == QLatin1StringView(choiceNames[i]))
            return ListenChoice(i);
    }
    return {};
}

QList<ListenLimit> listenLimits(ListenMode mode, bool isDeferring)
{
    QList<ListenLimit> spots;
    switch (mode) {
    case ListenMode::Notifications:
        spots = { ListenLimit::Flush, ListenLimit::SwapDatabases };
        break;
    case ListenMode::Tracking:
        spots = { ListenLimit::HowItEnded, ListenLimit::BetweenReads, ListenLimit::SwapDatabases };
        break;
    case ListenMode::Polling:
        return { ListenLimit::ShortHolds, ListenLimit::HowItEnded };
    case ListenMode::None:
        return {};
    }
    if (isDeferring)
        spots.append(ListenLimit::ShortHolds);
    return spots;
}

QLatin1StringView listenLimitName(ListenLimit spot) { return QLatin1StringView(spotNames[size_t(spot)]); }

} // namespace lockscope
