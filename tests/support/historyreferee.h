// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

#include <algorithm>
#include <optional>

/// Scores `history --json` against the log of tests/integration/loggingworkers.py.
namespace lockscope::historytruth {

/// How late a stalled recorder may date what it sees.
inline constexpr qint64 lateMs = 3000;
/// How much earlier than its worker the recorder may date a hold.
inline constexpr qint64 earlyMs = 500;

struct LoggedHold {
    QString key;
    QString fingerprint; ///< empty: the holder is unknown
    QString ended;
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    bool isUncertain = false;
};

struct HistoryScore {
    int right = 0; ///< holds with the right ending
    int named = 0; ///< holds with the right holder
    int handedOver = 0; ///< of the right ones
    QStringList misreported; ///< with a wrong ending that is stated as certain
    QStringList unreported; ///< absent, outside any gap
};

inline qint64 loggedMs(const QJsonValue& time)
{
    return time.isString() ? QDateTime::fromString(time.toString(), Qt::ISODateWithMs).toMSecsSinceEpoch()
                           : qint64(time.toDouble());
}

inline LoggedHold loggedHoldOf(const QJsonObject& line, const char* fingerprintField)
{
    const auto field = [&line](const char* name) { return line.value(QLatin1StringView(name)); };
    return { field("key").toString(), field(fingerprintField).toString(), field("ended").toString(),
        loggedMs(field("from")), loggedMs(field("until")), field("uncertain").toBool() };
}

/// `handed_over` is a release that the next holder followed too quickly for the key to be seen free.
inline bool isSameEnding(const QString& truth, const QString& reported)
{
    if (truth == QLatin1StringView("lost"))
        return reported == truth || reported == QLatin1StringView("evicted");
    return reported == truth
        || (truth == QLatin1StringView("released") && reported == QLatin1StringView("handed_over"));
}

/// Compares the workers' holds with the lines of `history --json`.
class HistoryReferee {
public:
    HistoryReferee(const QList<QJsonObject>& history, QList<qint64> faultTimes, bool countsAreExact)
        : m_faultTimes(std::move(faultTimes))
        , m_countsAreExact(countsAreExact)
    {
        for (const QJsonObject& line : history) {
            if (line.contains(QLatin1StringView("ended")))
                m_rows += loggedHoldOf(line, "token_fingerprint");
            if (const QJsonObject gap = line.value(QLatin1StringView("gap")).toObject(); !gap.isEmpty())
                m_gaps.append({ loggedMs(gap.value(QLatin1StringView("since"))),
                    loggedMs(gap.value(QLatin1StringView("until"))) });
        }
    }
    [[nodiscard]] HistoryScore score(QList<LoggedHold> truth)
    {
        HistoryScore score;
        const QList<LoggedHold> allRows = m_rows;
        // A hold that was missed in a gap must not take the row of a later one.
        std::stable_partition(truth.begin(), truth.end(), [this](const LoggedHold& hold) { return !isInGap(hold); });
        for (const LoggedHold& hold : std::as_const(truth)) {
            const std::optional<LoggedHold> row = takeRow(hold);
            const bool isRight = row && isSameEnding(hold.ended, row->ended);
            score.right += isRight ? 1 : 0;
            score.named += row && !row->fingerprint.isEmpty() ? 1 : 0;
            score.handedOver += isRight && row->ended == QLatin1StringView("handed_over") ? 1 : 0;
            const QString name = QStringLiteral("%1 #%2 %3").arg(hold.key, hold.fingerprint, hold.ended);
            const auto isNear = [&hold](const LoggedHold& other) {
                return other.key == hold.key && other.fingerprint.isEmpty()
                    && std::abs(other.fromMs - hold.fromMs) < lateMs;
            };
            if (row && !isRight && !row->isUncertain && knowsItsEnding(hold))
                score.misreported += QStringLiteral("%1 is reported as %2 for #%3, %4 ms later")
                                         .arg(name, row->ended, row->fingerprint)
                                         .arg(row->untilMs - hold.untilMs);
            if (!row && !isInGap(hold) && (m_countsAreExact || std::none_of(allRows.begin(), allRows.end(), isNear)))
                score.unreported += name;
        }
        return score;
    }

private:
    /// The row that names this holder, or else the first one with an unknown holder that fits.
    std::optional<LoggedHold> takeRow(const LoggedHold& hold)
    {
        auto found = std::find_if(m_rows.begin(), m_rows.end(),
            [&hold](const LoggedHold& row) { return row.key == hold.key && row.fingerprint == hold.fingerprint; });
        if (found == m_rows.end()) {
            const auto fits = [&hold](const LoggedHold& row) {
                return row.key == hold.key && row.fingerprint.isEmpty() && row.untilMs >= hold.fromMs - earlyMs
                    && row.fromMs <= hold.untilMs + lateMs;
            };
            // Several rows can fit in time, and only their endings distinguish them.
            found = std::find_if(m_rows.begin(), m_rows.end(),
                [&](const LoggedHold& row) { return fits(row) && isSameEnding(hold.ended, row.ended); });
            if (found == m_rows.end())
                found = std::find_if(m_rows.begin(), m_rows.end(), fits);
        }
        return found == m_rows.end() ? std::nullopt : std::optional(m_rows.takeAt(found - m_rows.begin()));
    }
    [[nodiscard]] bool isInGap(const LoggedHold& hold) const
    {
        return std::any_of(m_gaps.begin(), m_gaps.end(), [&hold](const std::pair<qint64, qint64>& gap) {
            return gap.first <= hold.untilMs + lateMs / 3 && (gap.second == 0 || gap.second >= hold.fromMs);
        });
    }
    /// A worker cannot tell whether an abandoned lock was lost before it expired, or why a release failed.
    [[nodiscard]] bool knowsItsEnding(const LoggedHold& hold) const
    {
        const auto isDuring = [&hold](qint64 ms) { return ms >= hold.fromMs - lateMs && ms <= hold.untilMs; };
        return hold.ended != QLatin1StringView("unknown")
            && (hold.ended != QLatin1StringView("expired")
                || std::none_of(m_faultTimes.begin(), m_faultTimes.end(), isDuring));
    }

    QList<qint64> m_faultTimes;
    bool m_countsAreExact; // of holds with an unknown holder
    QList<LoggedHold> m_rows;
    QList<std::pair<qint64, qint64>> m_gaps;
};

/// The holds in the workers' log, oldest first.
inline QList<LoggedHold> holdsInLog(const QList<QJsonObject>& lines)
{
    QList<LoggedHold> holds;
    for (const QJsonObject& line : lines)
        holds += loggedHoldOf(line, "fingerprint");
    std::sort(holds.begin(), holds.end(), [](const LoggedHold& a, const LoggedHold& b) { return a.fromMs < b.fromMs; });
    return holds;
}

} // namespace lockscope::historytruth
