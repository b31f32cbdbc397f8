// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedmoment.h"

#include "base/config/typedduration.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>
#include <array>
#include <optional>

namespace lockscope {

namespace {

class MomentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::TypedMoment)
};

constexpr qint64 momentDayMs = 86'400'000;
constexpr qsizetype longestMoment = 100;

std::unexpected<Error> unknownMoment()
{
    return fail(ErrorKind::Usage,
        MomentText::tr("expected a time such as 03:12, 'yesterday 03:12', 2h, 7d, 2026-03-01 or 2026-03-01T12:00:00Z"));
}

QRegularExpressionMatch matchMoment(const QString& pattern, const QString& text)
{
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption).match(text);
}

/// Removes the first match from `text`.
QRegularExpressionMatch takeMomentPart(const QString& pattern, QString& text)
{
    QRegularExpressionMatch match = matchMoment(pattern, QString(text));
    if (match.hasMatch())
        text = text.replace(match.capturedStart(), match.capturedLength(), QLatin1Char(' ')).simplified();
    return match;
}

/// `2h`, `-90s`, `1h30m`, `2 hours ago`, in milliseconds.
std::optional<qint64> timeAgo(QString text)
{
    takeMomentPart(QStringLiteral("^[-\u2212]|\\s+ago$"), text);
    const std::optional<Milliseconds> ago = typedDuration(text, {});
    return ago && !text.startsWith(u'+') ? std::optional<qint64>(ago->count()) : std::nullopt;
}

std::optional<qint64> unixTime(const QString& text)
{
    if (matchMoment(QStringLiteral("^@?\\d{13}$"), text).hasMatch())
        return text.right(13).toLongLong();
    const QRegularExpressionMatch seconds
        = matchMoment(QStringLiteral("^(?|@(\\d{1,11})|(\\d{10}))(?:\\.(\\d+))?$"), text);
    if (!seconds.hasMatch())
        return {};
    return seconds.captured(1).toLongLong() * 1000
        + seconds.captured(2).leftJustified(3, QLatin1Char('0'), true).toInt();
}

/// The zone in which a time was written. Without an offset and a named zone it is the local one.
struct MomentZone {
    std::optional<int> offset; ///< seconds east of UTC
    QTimeZone named;
    QString abbreviation; ///< one that only the local zone can explain

    [[nodiscard]] int offsetAt(qint64 ms) const
    {
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(ms);
        return offset ? *offset : named.isValid() ? named.offsetFromUtc(local) : local.offsetFromUtc();
    }
    [[nodiscard]] QDate dateAt(qint64 ms) const
    {
        return QDate(1970, 1, 1).addDays((ms + qint64(offsetAt(ms)) * 1000) / momentDayMs);
    }
    /// Oldest first. None in the hour that daylight saving time skips, two in the hour that it repeats.
    [[nodiscard]] QList<qint64> instantsOf(QDate date, QTime time) const
    {
        const qint64 wallMs = QDate(1970, 1, 1).daysTo(date) * momentDayMs + time.msecsSinceStartOfDay();
        QList<qint64> instants;
        for (const qint64 nearMs : { wallMs - momentDayMs, wallMs + momentDayMs }) {
            const qint64 ms = wallMs - qint64(offsetAt(nearMs)) * 1000;
            const bool isNamed = abbreviation.isEmpty()
                || abbreviation.compare(QDateTime::fromMSecsSinceEpoch(ms).timeZoneAbbreviation(), Qt::CaseInsensitive)
                    == 0;
            if (offsetAt(ms) == offsetAt(nearMs) && isNamed && !instants.contains(ms))
                instants.append(ms);
        }
        return instants;
    }
};

/// Abbreviations with one common meaning. CST, IST and BST have several.
std::optional<int> abbreviatedOffset(const QString& name)
{
    static constexpr std::array<std::pair<const char*, int>, 21> hours { { { "Z", 0 }, { "UTC", 0 }, { "GMT", 0 },
        { "WET", 0 }, { "WEST", 1 }, { "CET", 1 }, { "CEST", 2 }, { "EET", 2 }, { "EEST", 3 }, { "MSK", 3 },
        { "HKT", 8 }, { "SGT", 8 }, { "JST", 9 }, { "KST", 9 }, { "EDT", -4 }, { "EST", -5 }, { "CDT", -5 },
        { "MDT", -6 }, { "MST", -7 }, { "PDT", -7 }, { "PST", -8 } } };
    for (const auto& [known, hour] : hours) {
        if (name.compare(QLatin1StringView(known), Qt::CaseInsensitive) == 0)
            return hour * 3600;
    }
    return {};
}

/// `match`: of takeTimeOfDay().
Result<MomentZone> zoneOf(const QRegularExpressionMatch& match)
{
    MomentZone zone;
    const QString name = match.captured(QStringLiteral("zone"));
    if (const QString sign = match.captured(QStringLiteral("sign")); !sign.isEmpty()) {
        const int hours = match.captured(QStringLiteral("zh")).toInt();
        const int minutes = match.captured(QStringLiteral("zm")).toInt();
        if (hours > 14 || minutes > 59)
            return unknownMoment();
        zone.offset = (sign == QLatin1Char('+') ? 60 : -60) * (hours * 60 + minutes);
    } else if (name.contains(QLatin1Char('/'))) {
        if (!QTimeZone::isTimeZoneIdAvailable(name.toLatin1()))
            return fail(ErrorKind::Usage, MomentText::tr("unknown time zone %1").arg(name));
        zone.named = QTimeZone(name.toLatin1());
    } else if (!name.isEmpty()) {
        zone.offset = abbreviatedOffset(name);
        zone.abbreviation = zone.offset ? QString() : name;
    }
    return zone;
}

/// Removes the time of day and the zone that follows it.
QRegularExpressionMatch takeTimeOfDay(QString& text)
{
    return takeMomentPart(
        QStringLiteral("(?:^|[ T_]|(?<=/\\d{4}):)(?<h>\\d\\d?):(?<m>\\d\\d)(?::(?<s>\\d\\d)(?:[.,](?<f>\\d{1,9}))?)?"
                       "(?: ?(?<half>[ap])m\\b)?"
                       "(?: ?(?:UTC|GMT)?(?<sign>[-+\u2212])(?<zh>\\d\\d?)(?::?(?<zm>\\d\\d))?"
                       "(?: \\(?[a-z]{3,5}\\)?|\\[[\\w/]+\\])?"
                       "| ?(?<zone>[a-z]+/[\\w/-]+|Z|UTC|[a-z]{2,4}T|MSK))?(?= |$)"),
        text);
}

QTime timeOfDayOf(const QRegularExpressionMatch& match)
{
    const auto number = [&match](const char* name) { return match.captured(QLatin1StringView(name)).toInt(); };
    int hour = number("h");
    if (const QString half = match.captured(QStringLiteral("half")).toLower(); !half.isEmpty())
        hour = hour < 1 || hour > 12 ? -1 : hour % 12 + (half == QLatin1Char('p') ? 12 : 0);
    return { hour, number("m"), number("s"),
        match.captured(QStringLiteral("f")).leftJustified(3, QLatin1Char('0'), true).toInt() };
}

/// `1 Jul 2025`, `Jul 1, 2025`, `01/Jul/2025`, `Jul 1`. Invalid for other text.
QDate dateWithMonthName(QString text, QDate today)
{
    static const QString months = QStringLiteral("janfebmaraprmayjunjulaugsepoctnovdec");
    const QRegularExpressionMatch name = takeMomentPart(
        QStringLiteral("\\b(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|"
                       "oct(ober)?|nov(ember)?|dec(ember)?)\\b"),
        text);
    const QRegularExpressionMatch rest = matchMoment(QStringLiteral("^(\\d\\d?)(?:[-/., ]+(\\d{4}))?$"), text);
    if (!name.hasMatch() || !rest.hasMatch())
        return {};
    const int month = int(months.indexOf(name.captured().left(3).toLower()) / 3) + 1;
    const int day = rest.captured(1).toInt();
    if (!rest.captured(2).isEmpty())
        return { rest.captured(2).toInt(), month, day };
    const QDate thisYear(today.year(), month, day);
    return thisYear.isValid() && thisYear <= today ? thisYear : QDate(today.year() - 1, month, day);
}

Result<QDate> dateOf(QString text, QDate today)
{
    if (matchMoment(QStringLiteral("^(today|yesterday)$"), text).hasMatch())
        return today.addDays(text.size() == 5 ? 0 : -1);
    takeMomentPart(QStringLiteral("^(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?,? "), text);
    takeMomentPart(QStringLiteral(",$"), text);
    const QRegularExpressionMatch yearFirst
        = matchMoment(QStringLiteral("^(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)$"), text);
    const QRegularExpressionMatch yearLast
        = matchMoment(QStringLiteral("^(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d{4})$"), text);
    QDate date = dateWithMonthName(text, today);
    if (yearFirst.hasMatch()) {
        date = QDate(yearFirst.captured(1).toInt(), yearFirst.captured(2).toInt(), yearFirst.captured(3).toInt());
    } else if (yearLast.hasMatch()) {
        const int year = yearLast.captured(4).toInt();
        date = QDate(year, yearLast.captured(3).toInt(), yearLast.captured(1).toInt());
        // Nobody writes the month first with dots.
        const QDate monthFirst = yearLast.captured(2) == QLatin1Char('.')
            ? QDate()
            : QDate(year, yearLast.captured(1).toInt(), yearLast.captured(3).toInt());
        if (date.isValid() && monthFirst.isValid() && date != monthFirst)
            return fail(ErrorKind::Usage,
                MomentText::tr("the date is ambiguous. Use %1 or %2")
                    .arg(monthFirst.toString(Qt::ISODate), date.toString(Qt::ISODate)));
        date = date.isValid() ? date : monthFirst;
    }
    if (!date.isValid())
        return unknownMoment();
    return date;
}

Result<qint64> onlyInstant(const QList<qint64>& instants, const MomentZone& zone)
{
    if (instants.size() == 1)
        return instants.first();
    if (instants.isEmpty() && !zone.abbreviation.isEmpty())
        return fail(ErrorKind::Usage,
            MomentText::tr("the time zone %1 is ambiguous or unknown. Use a UTC offset instead, such as +0800")
                .arg(zone.abbreviation));
    if (instants.isEmpty())
        return fail(ErrorKind::Usage,
            MomentText::tr("this local time does not exist because of a daylight saving time change"));
    const auto spelled = [&zone](qint64 ms) {
        return QDateTime::fromMSecsSinceEpoch(ms, QTimeZone(zone.offsetAt(ms))).toString(Qt::ISODate);
    };
    return fail(ErrorKind::Usage,
        MomentText::tr("this local time is ambiguous because of a daylight saving time change. Use %1 or %2")
            .arg(spelled(instants.first()), spelled(instants.last())));
}

Result<qint64> calendarMoment(QString text, qint64 nowMs)
{
    static const QRegularExpression compact(QStringLiteral("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)"));
    text.replace(compact, QStringLiteral("\\1-\\2-\\3T\\4:\\5:\\6"));
    const QRegularExpressionMatch clock = takeTimeOfDay(text);
    const QTime time = timeOfDayOf(clock);
    const Result<MomentZone> zone = zoneOf(clock);
    if (!zone)
        return fail(zone.error());
    if (!time.isValid() || (text.isEmpty() && !clock.hasMatch()))
        return unknownMoment();
    const QDate today = zone->dateAt(nowMs);
    if (text.isEmpty()) {
        QList<qint64> instants = zone->instantsOf(today, time);
        const bool isSkipped = instants.isEmpty();
        instants.removeIf([nowMs](qint64 ms) { return ms > nowMs; });
        return onlyInstant(
            instants.isEmpty() && !isSkipped ? zone->instantsOf(today.addDays(-1), time) : instants, *zone);
    }
    const Result<QDate> date = dateOf(text, today);
    if (!date)
        return fail(date.error());
    // Some zones change their clocks at midnight.
    if (!clock.hasMatch())
        return date->startOfDay().toMSecsSinceEpoch();
    return onlyInstant(zone->instantsOf(*date, time), *zone);
}

} // namespace

Result<qint64> typedMoment(QStringView text, const QDateTime& now)
{
    if (text.size() > longestMoment)
        return unknownMoment();
    QString typed = text.toString().simplified();
    if (typed.startsWith(QLatin1Char('[')) && typed.endsWith(QLatin1Char(']')))
        typed = typed.mid(1, typed.size() - 2).trimmed();
    const qint64 nowMs = now.toMSecsSinceEpoch();
    if (typed.compare(QLatin1StringView("now"), Qt::CaseInsensitive) == 0)
        return nowMs;
    if (const std::optional<qint64> ago = timeAgo(typed))
        return nowMs - *ago;
    if (const std::optional<qint64> since1970 = unixTime(typed))
        return *since1970;
    return calendarMoment(typed, nowMs);
}

} // namespace lockscope
