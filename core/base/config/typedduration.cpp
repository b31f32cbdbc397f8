// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedduration.h"

#include <QRegularExpression>

#include <array>
#include <cmath>

namespace lockscope {

std::optional<LeadingDuration> leadingDuration(const QString& text, std::optional<Milliseconds> bareUnit)
{
    // The first group is the number, and each unit has a further group, in the order of `unitMs`.
    static const QRegularExpression part(
        QStringLiteral(R"(\G\s*((?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[-+]?[0-9]+)?))"
                       R"((?:\s*(?:(ms|msecs?|milliseconds?)|(s|secs?|seconds?)|(m|mins?|minutes?)|(h|hrs?|hours?))"
                       R"(|(d|days?)|(w|weeks?))(?=[\s0-9]|\z))?)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    static constexpr std::array<double, 6> unitMs { 1, 1000, 60'000, 3'600'000, 86'400'000, 604'800'000 };

    LeadingDuration read;
    int previousUnit = int(unitMs.size());
    for (QRegularExpressionMatch match = part.match(text); match.hasMatch(); match = part.match(text, read.length)) {
        const double number = match.captured(1).toDouble();
        const int unit = match.lastCapturedIndex() - 2;
        const bool isBare = unit < 0;
        if (isBare && bareUnit && read.length == 0)
            return LeadingDuration { number * double(bareUnit->count()), match.capturedEnd() };
        if (isBare || unit >= previousUnit)
            break;
        read = { read.ms + number * unitMs[size_t(unit)], match.capturedEnd() };
        previousUnit = unit;
    }
    return read.length > 0 ? std::optional(read) : std::nullopt;
}

std::optional<Milliseconds> typedDuration(QStringView text, std::optional<Milliseconds> bareUnit, Milliseconds longest)
{
    const QStringView trimmed = text.trimmed();
    const QString typed = trimmed.sliced(trimmed.startsWith(u'+') ? 1 : 0).toString();
    const std::optional<LeadingDuration> read = leadingDuration(typed, bareUnit);
    if (!read || read->length != typed.size() || !(read->ms <= double(longest.count())))
        return {};
    return Milliseconds(qint64(std::round(read->ms)));
}

} // namespace lockscope
