// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problemlines/lockoutline.h"
#include "problemlines/tracedcauses.h"
#include "trends/activitytable.h"

#include <span>

// What the window's answer line says, and in which order. Pure functions and values, for any thread.
namespace lockscope {

/// How much an entry matters, in ascending order.
enum class AnswerRank : quint8 {
    LeftOut, ///< what the user has not asked for
    Hint,
    Status, ///< how far the assessment has come
    WarningHint,
    Quiet,
    Hazard, ///< a warning about what could happen
    Lead, ///< also a remark
    DatedCause, ///< a trace has explained why clients waited
    Waiting,
    Slowdown,
    SlowHoldProblem, ///< comes and goes with each of the slow holds that the next two ranks describe
    SlowHolds, ///< see SlowSpell
    Cause, ///< a trace has explained why clients wait now
    Standstill, ///< no lock at all is acquired
    Warning,
    Blocking,
    Unknown, ///< the server cannot be seen, so no other entry is known to be current
};

/// What an entry says if it is neither a problem nor a lead. Texts are translated plain text.
struct AnswerNote {
    enum class Target : quint8 { None, Group, Server, Hint };

    QString title {};
    QString sentence {};
    Target target = Target::None; ///< what Show opens
    QByteArray firstKey {}; ///< of the group
    bool hasOtherKeys = false;
    bool isAllClear = false; ///< the assessment is complete, and has found nothing
    bool isTrouble = false; ///< clients are held up now, although that is no problem
    bool offersDiagnose = false;
    qint64 sinceMs = 0; ///< wall clock; 0 for a note that the timeline does not list
};

struct AnswerEntry {
    AnswerRank rank = AnswerRank::Status;
    OutlineRow row {}; ///< of a note, only the id and the place are set
    AnswerNote note {};

    [[nodiscard]] bool isNote() const { return !row.problem && !row.lead; }
};

/// The references are used only during answerEntries().
struct AnswerReading {
    const LockOutline& outline;
    const ProblemReport& report;
    const ActivityTable& activity;
    ProblemTally tally {};
    std::span<const GroupTrend> groups {}; ///< unlike `activity`, current even while the Activity pane is not
    TracedCauses causes {};
    Coverage listCoverage = Coverage::complete();
    QList<AnswerEntry> hints {};
    QStringList leftOut {}; ///< omissionRemarks()
    bool mayBeWrongDatabase = false; ///< other databases have keys, and the user has not chosen the watched one
    bool isTracing = false;
    bool hidesNames = false; ///< of clients and servers
    QString evictions {}; ///< Evictions::text() of the latest diagnosis
    qint64 nowMs = 0; ///< wall clock
};

/// The worst entry comes first, and there is always one. Problems and causes that are over have none.
[[nodiscard]] QList<AnswerEntry> answerEntries(const AnswerReading& reading);

} // namespace lockscope
