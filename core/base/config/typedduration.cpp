// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedduration.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

std::optional<Milliseconds> durationInOneUnit(
    QStringView text, std::optional<Milliseconds> bareUnit, Milliseconds longest)
{
    static constexpr std::array<std::pair<const char*, qint64>, 6> units { { { "ms", 1 }, { "s", 1000 },
        { "m", 60'000 }, { "min", 60'000 }, { "h", 3'600'000 }, { "d", 86'400'000 } } };
    const QStringView typed = text.trimmed();
    const auto* letters = std::find_if_not(typed.rbegin(), typed.rend(), [](QChar c) { return c.isLetter(); }).base();
    const QStringView unit(letters, typed.end());
    const auto known = std::find_if(units.begin(), units.end(),
        [unit](const auto& one) { return unit.compare(QLatin1StringView(one.first), Qt::CaseInsensitive) == 0; });
    if (unit.isEmpty() ? !bareUnit : known == units.end())
        return {};
    const qint64 factor = unit.isEmpty() ? bareUnit.value_or(Milliseconds(0)).count() : known->second;
    bool isNumber = false;
    const double value = typed.chopped(unit.size()).trimmed().toDouble(&isNumber) * double(factor);
    if (!isNumber || !(value >= 0) || value > double(longest.count()))
        return {};
    return Milliseconds(qint64(std::round(value)));
}

} // namespace

std::optional<Milliseconds> typedDuration(QStringView text, std::optional<Milliseconds> bareUnit, Milliseconds longest)
{
    if (const std::optional<Milliseconds> single = durationInOneUnit(text, bareUnit, longest))
        return single;
    // Two units, as durationText() prints them: `1 m 34 s`.
    const auto unit = std::find_if(text.begin(), text.end(), [](QChar c) { return c.isLetter(); });
    const auto second = std::find_if(unit, text.end(), [](QChar c) { return c.isDigit(); });
    const std::optional<Milliseconds> large = durationInOneUnit(text.first(second - text.begin()), {}, longest);
    const std::optional<Milliseconds> small = durationInOneUnit(text.sliced(second - text.begin()), {}, longest);
    return large && small ? std::optional(*large + *small) : std::nullopt;
}

} // namespace lockscope
