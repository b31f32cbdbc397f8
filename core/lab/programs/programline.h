// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QStringList>

namespace lockscope {

/// A line that a program or its trigger printed. A value.
struct ProgramLine {
    QString text {}; ///< without colors; may contain secrets
    SteadyTime at {}; ///< before the ProgramStep::sentAt() of every command that followed it
    bool matchesWork = false; ///< ProgramConfig::work
    bool isFromTrigger = false;
    QString tokenless {}; ///< `text` with `***` for the run's tokens; empty until the run has ended

    [[nodiscard]] const QString& comparable() const { return tokenless.isEmpty() ? text : tokenless; }
    [[nodiscard]] QString wording() const; ///< see ProgramLineForm
};
using ProgramLines = QList<ProgramLine>;

/// Splits an output stream into lines that are not empty. Only the first 32 KiB of a line are kept.
class ProgramLineReader {
public:
    /// Returns the lines that these bytes complete.
    [[nodiscard]] ProgramLines read(const QByteArray& bytes, SteadyTime now);
    /// Returns the last line, if it has no newline.
    [[nodiscard]] ProgramLines finish();

private:
    QByteArray m_line;
    SteadyTime m_printedAt {};
};

/// What a line has in common with the same line of another run. A value.
struct ProgramLineForm {
    QString wording {}; ///< without numbers, times and IDs
    QList<double> numbers {}; ///< those that may be a result, such as a count or a status code

    [[nodiscard]] static ProgramLineForm of(QString text);
};

/// A regular expression for the longest phrase of a displayed line that is the same in every run; empty if it has none.
[[nodiscard]] QString workPatternOf(const QString& shownLine);
/// False for an access log, a report of a failure, and a mere piece of a printed data structure.
[[nodiscard]] bool mayShowWork(const QString& line);
/// Whether a phrase is about locking or unlocking, rather than about the work.
[[nodiscard]] bool mentionsLock(const QString& phrase);
/// Whether a phrase says only that a lock was acquired or released. A run omits it after a refusal, even if it works.
[[nodiscard]] bool onlyReportsLocking(const QString& phrase);
[[nodiscard]] bool mentionsUnlocking(const QString& phrase);

} // namespace lockscope
