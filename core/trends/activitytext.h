// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"

#include <QCoreApplication>

namespace lockscope {

/// `7.1/s`, `4.0/min`, `2.0/h`, or a dash if the rate is unknown.
[[nodiscard]] QString acquisitionRateText(std::optional<double> perSecond);

/// `Quiet since 07:22:49`; empty if `wallMs` is 0.
[[nodiscard]] QString quietSinceText(qint64 wallMs);

/// `≥ 2`, or a dash if no client is known to wait.
[[nodiscard]] QString waitingClientsText(qint64 leastClients);

/// The translated plain texts of one row. Lower bounds begin with ≥ and estimates with ≈, and a dash means unknown.
/// Any thread.
class ActivityRowText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ActivityRowText)

public:
    /// Both outlive it.
    ActivityRowText(const ActivityTable& table, const ActivityRow& row)
        : m_table(table)
        , m_row(row)
    {
    }

    /// `21 ms` or `4.1 s`; a dash if `ms` is negative.
    [[nodiscard]] static QString length(qint64 ms);

    [[nodiscard]] QString name() const;
    [[nodiscard]] QString rate() const;
    [[nodiscard]] QString acquisitions() const;
    [[nodiscard]] QString median() const;
    [[nodiscard]] QString longest() const;
    [[nodiscard]] QString use() const; ///< `53% of the time` for one key, and `1.2 at a time` for several
    [[nodiscard]] QString busy() const; ///< `41%` or `< 1%`
    [[nodiscard]] QString waiting() const;
    [[nodiscard]] QString expired() const; ///< `3 of 12`, or `0 (12 shortened)`
    [[nodiscard]] QString waited() const;

    /// The two parts of one of the row's notes, such as `16× slower` and `since 14:03:06`. The second can be empty.
    [[nodiscard]] QString noteSubject(const ActivityNote& note) const;
    [[nodiscard]] QString noteTime(const ActivityNote& note) const;
    [[nodiscard]] QString note() const; ///< all notes in one line; empty if there is none
    [[nodiscard]] QString slowdownSentence() const; ///< empty without a slowdown
    [[nodiscard]] QString details() const; ///< in lines: the notes in full, and the figures that have no column

    // The text alternatives of the charts, in sentences.
    [[nodiscard]] QString rateChart() const;
    [[nodiscard]] QString holdChart() const;
    [[nodiscard]] QString bar(int index) const; ///< in lines

private:
    [[nodiscard]] QString atLeast(const QString& figure) const;
    [[nodiscard]] QString measured(qint64 ms) const;
    [[nodiscard]] QString slowdownSubject() const;
    [[nodiscard]] QString slowdownTime() const;
    [[nodiscard]] QString timeOf(int index) const;
    [[nodiscard]] QString withGaps(QStringList sentences) const;

    const ActivityTable& m_table;
    const ActivityRow& m_row;
};

} // namespace lockscope
