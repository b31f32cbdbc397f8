// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace lockscope {

// The results of the checks that precede the load. All types are values. Every QString is translated plain text on one
// line; it may quote an adapter, so it needs escaping in HTML and XML.

enum class CheckResult : quint8 {
    Passed,
    Failed,
    Remark, ///< a weakness that only delays other clients
    NotTested, ///< neither a pass nor a failure
};
/// Stable snake_case name for JSON.
[[nodiscard]] QLatin1StringView checkResultName(CheckResult result);

/// One event of a counterexample.
struct CheckStep {
    enum class Kind : quint8 {
        Operation, ///< a client's acquire, extend or release returned
        Fault, ///< the lab delayed, failed or killed something
        Wait, ///< time passed, for example until the lock expired
    };
    enum class Hold : quint8 {
        Unchanged,
        Begins, ///< from this step on, the client believes that it holds the lock
        Ends,
    };
    Kind kind = Kind::Operation;
    int client = -1; ///< 0 is client A; -1 if the step concerns no single client
    QString text; ///< a whole sentence that names the client, such as "A acquires the lock."
    QString command; ///< the Redis commands of this step, abbreviated and untranslated; may be empty
    Hold hold = Hold::Unchanged;
    bool isWrong = false; ///< this step shows the mistake
    bool isPrinted = false; ///< `command` is not a command, but a line that the tested program printed
};
/// "A" for client 0, "B" for client 1, and so on; empty for -1.
[[nodiscard]] QString checkClientName(int client);

/// The result of checking one property of a lock.
struct LockCheck {
    QByteArray name; ///< stable snake_case name
    QString title; ///< the property, without a final period, such as "A held lock cannot be acquired"
    CheckResult result = CheckResult::NotTested;
    QString cause; ///< the mistake, or why the check was not tested; empty if it passed
    QString fix; ///< empty unless the result is Failed or Remark
    QList<CheckStep> steps; ///< the counterexample, in order; empty unless the result is Failed or Remark
    bool overlapsWithoutFault = false; ///< Failed: too many clients held the lock at once, without any fault
    qint64 elapsedMs = 0;
    QByteArray key {}; ///< the lock, if a program was tested
    QString finding {}; ///< Remark: what was found, without a final period; the heading in place of `title`
    bool isUndecided = false; ///< NotTested: the check applies to this lock, so the lock cannot pass without it
};

[[nodiscard]] int countChecks(const QList<LockCheck>& checks, CheckResult result);
/// Failures, remarks, untested checks and passes, each in their original order.
[[nodiscard]] QList<LockCheck> worstChecksFirst(QList<LockCheck> checks);
/// What no lease survives, and what the checks therefore do not count as a mistake.
[[nodiscard]] QString leaseLimitsText();

} // namespace lockscope
