// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/membertime.h"

#include "families/model/tokenshape.h"

#include <QDateTime>

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

/// Without a zone, the age of a date could be wrong by hours.
std::optional<qint64> zonedDateMs(const QByteArray& text)
{
    constexpr qsizetype shortestDate = 20;
    constexpr qsizetype longestDate = 40;
    if (text.size() < shortestDate || text.size() > longestDate || text.at(4) != '-')
        return {};
    const QDateTime date = QDateTime::fromString(QString::fromLatin1(text), Qt::ISODateWithMs);
    return date.isValid() && date.timeSpec() != Qt::LocalTime ? std::optional(date.toMSecsSinceEpoch()) : std::nullopt;
}

} // namespace

std::optional<qint64> memberTimeMs(KeyType type, const KeyElement& member)
{
    if (type == KeyType::SortedSet)
        return unixTimeMs(QByteArray::number(member.score, 'f', 3));
    const QByteArray& text = type == KeyType::Hash ? member.value : member.name;
    return unixTimeMs(text).or_else([&text] { return zonedDateMs(text); });
}

bool haveMixedAges(const KeySample& sample)
{
    constexpr qint64 widestCommonAgeMs = 60'000;
    qint64 earliest = std::numeric_limits<qint64>::max();
    qint64 latest = 0;
    for (const KeyElement& member : sample.elements) {
        if (const std::optional<qint64> time = memberTimeMs(sample.type, member)) {
            earliest = std::min(earliest, *time);
            latest = std::max(latest, *time);
        }
    }
    // Deadlines that have not passed say nothing about ages.
    return earliest < sample.serverMs && latest - earliest > widestCommonAgeMs;
}

} // namespace lockscope
