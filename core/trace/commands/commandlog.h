// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/commandtext.h"

namespace lockscope {

/// A KeyCommand in compact form. Times are microseconds of the server's clock.
struct LoggedCommand {
    qint64 atUs = 0;
    qint64 untilUs = 0;
    qint64 count = 1;
    qint64 omittedBefore = 0;
    QByteArray address {};
    QByteArray text {}; ///< see CommandText::text()
    CommandSignature signature {}; ///< its shape also covers the database, the outcome and the kind of anomaly
    quint32 stepShape = 0; ///< see CourseStep
    qint32 database = 0;
    CommandOutcome outcome = CommandOutcome::Unknown;
    bool isTurn : 1 = false; ///< see CommandVerdict; also set for every notable command
    bool isNotable : 1 = false;
    bool isAnomaly : 1 = false;
    bool hasOtherClients : 1 = false;
    bool hasOtherArguments : 1 = false;
    bool isOld : 1 = false; ///< it precedes the latest turns
    bool isKept : 1 = false; ///< it is close to a notable command
};

/// The commands on one key, in at most mostKeyCommands entries. Repetitions between two turns are collapsed at once.
/// The latest turns stay apart, with their own tokens, because the next command may be an anomaly that they explain.
/// Older turns are collapsed with their like, unless they are close to a notable command. A value.
class CommandLog {
public:
    /// Counts the command and returns true if it repeats an entry. Does not need the command's text.
    [[nodiscard]] bool repeat(const LoggedCommand& command);
    /// For a command that repeat() has rejected.
    void append(LoggedCommand command);
    /// The command at `atUs` seemed to have no effect, but `retry`, which is not logged yet, shows that it was refused.
    /// If it shares its entry with other commands, `retry` counts it instead.
    void correctToRefusal(qint64 atUs, LoggedCommand& retry);
    /// Gives another outcome to the one command that has the time, the address and the outcome of `command`.
    /// `stepShape` is 0 if it is unknown.
    void reviseOne(const LoggedCommand& command, quint32 stepShape, CommandOutcome outcome);
    /// The commands of this shape in this period were refused, unless they have an outcome.
    void refuseAll(quint32 stepShape, qint64 sinceUs, qint64 untilUs);

    [[nodiscard]] const std::vector<LoggedCommand>& entries() const { return m_entries; } ///< oldest first
    [[nodiscard]] size_t approximateBytes() const;

private:
    void keepContext();
    void collapseOldTurns();
    void dropOne();

    std::vector<LoggedCommand> m_entries;
    int m_entriesToKeep = 0; // after a notable command
};

} // namespace lockscope
