// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertsubject.h"

#include "alerts/alertcondition.h"
#include "base/lookup.h"

namespace lockscope {

void AlertSubject::stopAges(const LockRecord& unconfirmed, SteadyTime confirmedAt)
{
    for (AlertFinding& finding : findings) {
        if (!finding.lock || finding.endedHoldMs || !hasSameHolder(*finding.lock, unconfirmed))
            continue;
        LockRecord stopped = *finding.lock;
        stopped.state = LockState::Stale;
        stopped.verifiedAt = confirmedAt;
        finding.lock = SharedLock(std::move(stopped));
    }
}

void AlertSubject::endHold(qint64 heldMs, const LockRecord* nextHolder)
{
    for (AlertFinding& finding : findings) {
        if (finding.endedHoldMs || !finding.lock || (nextHolder && hasSameHolder(*finding.lock, *nextHolder)))
            continue;
        finding.endedHoldMs = heldMs;
        // The resolved message repeats the last one, after the findings are gone.
        for (NoticedLock& noticed : finding.group->last.locks) {
            if (noticed.database == database && noticed.key == key) {
                noticed.heldMs = heldMs;
                noticed.id = {};
            }
        }
    }
}

AlertSubject* AlertSubjects::find(qint32 database, const QByteArray& key)
{
    return findValue(m_subjects, { database, key });
}

AlertSubject& AlertSubjects::findOrAdd(qint32 database, const QByteArray& key)
{
    AlertSubject& subject = m_subjects[{ database, key }];
    subject.database = database;
    subject.key = key;
    return subject;
}

void AlertSubjects::dropIfIdle(AlertSubject& subject)
{
    if (subject.findings.empty())
        m_subjects.erase(SubjectName { subject.database, QByteArray(subject.key) });
}

} // namespace lockscope
