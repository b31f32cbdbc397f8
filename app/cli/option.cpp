// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/option.h"

#include "base/bytetext.h"
#include "base/closestword.h"
#include "base/durationtext.h"
#include "base/typedduration.h"
#include "base/typedmoment.h"
#include "cli/rawargument.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>

namespace lockscope::cli {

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
            return usage(
                Cli::tr("expected a rate per second that is greater than 0 and at most %1").arg(qint64(largest)));
        place = read;
        return {};
    };
}

QString nearestWord(const QString& typed, const QStringList& known)
{
    const QString bare = typed.toLower();
    QStringList begun;
    std::copy_if(known.begin(), known.end(), std::back_inserter(begun),
        [&bare](const QString& word) { return !bare.isEmpty() && word.startsWith(bare); });
    if (begun.size() == 1)
        return begun.first();
    const auto near = closestWord(known, bare);
    // With half of its letters changed it is another word.
    const bool isNear = near != known.end() && wordDistance(bare, *near) * 2 <= std::max(bare.size(), near->size());
    return isNear ? *near : QString();
}

tl::unexpected<Error> unknownWord(const QString& typed, const QStringList& known)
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
