// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedduration.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

std::optional<Milliseconds> durationInOneUnit(QStringView text, Milliseconds bareUnit)
{
    static constexpr std::array<std::pair<const char*, qint64>, 5> units { { { "ms", 1 }, { "s", 1000 },
        { "m", 60'000 }, { "h", 3'600'000 }, { "d", 86'400'000 } } };
    constexpr double century = 100.0 * 365 * 86'400'000;
    const QStringView typed = text.trimmed();
    const auto letter = std::find_if(typed.begin(), typed.end(), [](QChar c) { return c.isLetter(); });
    const QStringView number = typed.first(letter - typed.begin()).trimmed();
    const QStringView unit = typed.sliced(letter - typed.begin());
    bool isNumber = false;
    double value = number.toDouble(&isNumber);
    if (unit.isEmpty()) {
        value *= double(bareUnit.count());
    } else {
        const auto known = std::find_if(units.begin(), units.end(),
            [unit](const auto& one) { return unit.compare(QLatin1StringView(one.first), Qt::CaseInsensitive) == 0; });
        isNumber = isNumber && known != units.end();
        value *= isNumber ? double(known->second) : 0;
    }
    if (!isNumber || !(value >= 0) || value > century)
        return {};
    return Milliseconds(qint64(std::round(value)));
}

} // namespace

std::optional<Milliseconds> typedDuration(QStringView text, Milliseconds bareUnit)
{
    // Two units, as durationText() prints them: `1 m 34 s`.
    const QStringView typed = text.trimmed();
    const auto unit = std::find_if(typed.begin(), typed.end(), [](QChar c) { return c.isLetter(); });
    const auto second = std::find_if(unit, typed.end(), [](QChar c) { return c.isDigit(); });
    const std::optional<Milliseconds> large = durationInOneUnit(typed.first(second - typed.begin()), bareUnit);
    if (!large || second == typed.end())
        return large;
    const std::optional<Milliseconds> small = durationInOneUnit(typed.sliced(second - typed.begin()), bareUnit);
    return small && typed.back().isLetter() ? std::optional(*large + *small) : std::nullopt;
}

} // namespace lockscope
