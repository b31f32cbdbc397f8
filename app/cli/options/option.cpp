// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/option.h"

#include "base/config/typedduration.h"
#include "base/config/typedmoment.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/closestword.h"
#include "cli/options/rawargument.h"

#include <QDateTime>

#include <algorithm>

namespace lockscope::cli {

namespace {

/// One slip of the fingers, or two in a long word. Short words that begin differently are different words.
bool isTypoOf(const QString& typed, const QString& word)
{
    constexpr qsizetype longestShortWord = 4;
    constexpr qsizetype shortestLongWord = 7;
    if (std::abs(typed.size() - word.size()) > 2 || word.isEmpty())
        return false;
    const int distance = wordDistance(typed, word);
    if (distance == 2)
        return typed.size() >= shortestLongWord || std::ranges::is_permutation(typed, word);
    return distance == 1 && (typed.size() > longestShortWord || typed.front() == word.front());
}

} // namespace

Option::Reader flag(bool& place)
{
    return [&place](const QString&) -> Status {
        place = true;
        return {};
    };
}

Option::Reader text(QString& place)
{
    return [&place](const QString& typed) -> Status {
        place = typed;
        return {};
    };
}

Option::Reader text(std::optional<QString>& place)
{
    return [&place](const QString& typed) -> Status {
        place = typed;
        return {};
    };
}

Option::Reader sentence(QString& place)
{
    return [&place](const QString& typed) -> Status {
        place = typed.trimmed();
        return {};
    };
}

Option::Reader texts(QStringList& place)
{
    return [&place](const QString& typed) -> Status {
        place += typed;
        return {};
    };
}

Option::Reader bytes(std::optional<QByteArray>& place)
{
    return [&place](const QString& typed) -> Status {
        place = argumentBytes(typed);
        return {};
    };
}

Result<Milliseconds> readDuration(const QString& typed, const DurationRule& rule)
{
    const std::optional<Milliseconds> read = typedDuration(typed, rule.bareUnit);
    if (read && *read >= rule.least && *read <= rule.most)
        return *read;
    if (read && *read < rule.least)
        return usage(Cli::tr("expected a duration of at least %1").arg(measuredLengthText(rule.least.count())));
    return usage(Cli::tr("expected a duration such as 250ms, 90s, 5m or 2h, up to %1").arg(durationText(rule.most)));
}

Option::Reader moment(std::optional<qint64>& place)
{
    return [&place](const QString& typed) -> Status {
        const Result<qint64> read = typedMoment(typed, SystemClock::instance().wallNow());
        if (!read)
            return fail(read.error());
        place = *read;
        return {};
    };
}

Result<qint64> readNumber(const QString& typed, qint64 least, qint64 most)
{
    bool isNumber = false;
    const qint64 read = typed.toLongLong(&isNumber);
    if (isNumber && read >= least && read <= most)
        return read;
    return usage(Cli::tr("expected a whole number from %1 to %2").arg(least).arg(most));
}

Option::Reader rate(double& place)
{
    return [&place](const QString& typed) -> Status {
        constexpr double largest = 1e6;
        bool isNumber = false;
        const double read = typed.toDouble(&isNumber);
        if (!isNumber || !(read > 0) || read > largest)
            return usage(Cli::tr("expected a per-second rate greater than 0 and at most %1").arg(qint64(largest)));
        place = read;
        return {};
    };
}

QString nearestWord(const QString& typed, const QStringList& known)
{
    // Almost any word is close to one or two letters.
    constexpr qsizetype fewestLetters = 3;
    const QString bare = typed.toLower();
    if (bare.size() < fewestLetters || known.contains(bare))
        return known.contains(bare) ? bare : QString();
    QStringList begun;
    QStringList mistyped;
    for (const QString& word : known) {
        if (word.startsWith(bare))
            begun += word;
        if (isTypoOf(bare, word))
            mistyped += word;
    }
    if (begun.size() == 1)
        return begun.first();
    const auto near = closestWord(std::as_const(mistyped), bare);
    return near == mistyped.cend() ? QString() : *near;
}

std::unexpected<Error> unknownWord(const QString& typed, const QStringList& known)
{
    const QString near = nearestWord(typed, known);
    const QString shown = displayText(argumentBytes(typed), 60);
    const QString all = known.join(QStringLiteral(", "));
    constexpr qsizetype mostNamed = 20; // more of them hide the nearest
    if (near.isEmpty())
        return usage(Cli::tr("'%1' is unknown. Valid values: %2").arg(shown, all));
    return usage(known.size() > mostNamed
            ? Cli::tr("'%1' is unknown; did you mean %2?").arg(shown, near)
            : Cli::tr("'%1' is unknown; did you mean %2? Valid values: %3").arg(shown, near, all));
}

Option::Reader oneWord(const QStringList& known, QString& place)
{
    return oneOf(known, place,
        [known](const QString& typed) { return known.contains(typed) ? std::optional(typed) : std::nullopt; });
}

} // namespace lockscope::cli
