// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/successwatch.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"

namespace lockscope {

SuccessWatch::SuccessWatch(const Session& session, MessageStrip& strip)
    : QObject(&strip)
    , m_session(session)
{
    connect(&session.trace().problems(), &ProblemWatch::changed, this, [this, &strip] {
        if (!strip.isHidden() && !m_known.contains(currentProblems()))
            strip.expire();
    });
}

void SuccessWatch::watch(const QList<Name>& locks)
{
    m_locks.clear();
    for (const auto& [database, key] : locks)
        m_locks.insert({ database < 0 ? m_session.status().database : database, key });
    m_known = currentProblems();
}

// A problem of a hold stays the same whatever its rule, and a problem of the application whatever the hold.
QSet<QByteArray> SuccessWatch::currentProblems() const
{
    QSet<QByteArray> found;
    for (const Problem& problem : m_session.trace().problems().diagnosis().problems) {
        if (m_locks.isEmpty() || problem.hasEnded() || problem.severity == TraceSeverity::Info)
            continue;

        if (problem.isAboutCurrentHolds()) {
            for (const SharedLock& lock : problem.locks) {
                if (lock->id.isValid() && m_locks.contains({ lock->database, lock->key }))
                    found.insert("hold " + QByteArray::number(lock->id.slot) + ' '
                        + QByteArray::number(lock->id.generation) + ' ' + lock->token);
            }
            continue;
        }

        for (const QByteArray& key : problem.keys) {
            if (m_locks.contains({ problem.database, key }))
                found.insert("kind " + QByteArray::number(int(problem.kind)) + ' ' + key);
        }
    }
    return found;
}

} // namespace lockscope
