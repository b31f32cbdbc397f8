// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

// How LockTracker follows scans and changes of what counts as a lock.

namespace lockscope {

void LockTracker::beginPass(quint32 pass)
{
    // After a failover the new watcher numbers its scans from 1 again. A repeated number would make every known lock
    // count as seen, and the missing ones would stay in the table.
    const auto numbered = quint16(pass % 0xffff + 1);
    m_pass = numbered > m_pass ? numbered : quint16(m_pass % 0xffff + 1);
    m_passStartedAt = m_clock.now();
    m_classifier.possible().beginPass();
    m_unreadable.beginPass();
    m_isRefusalOld = true;
}

void LockTracker::completePass()
{
    m_firstPassDone = true;
    m_completePassStartedAt = m_passStartedAt;
    m_classifier.endScan(m_store, [this](const LockStore::Slot& slot) { return owns(slot); });
    m_unreadable.endPass();
}

std::vector<QByteArray> LockTracker::takePostponed()
{
    std::vector<QByteArray> keys = m_classifier.takePostponed();
    for (const QByteArray& key : m_classifier.takeKeysWithSharedTokens(m_store)) {
        keys.push_back(key);
        if (LockStore::Slot* slot = find(key))
            --slot->families; // examined again when it is read
    }
    return keys;
}

void LockTracker::setRegistry(const FamilyRegistry& registry)
{
    m_classifier.setRegistry(registry);
    examineAllAnew();
}

void LockTracker::showPossible(bool show)
{
    if (m_classifier.showPossible(show))
        examineAllAnew();
}

void LockTracker::useMarks(const KeyMarks& marks, const QByteArray& key)
{
    m_classifier.setMarks(marks);
    m_newlyMarked = key;
    if (LockStore::Slot* slot = find(key))
        --slot->families; // examined anew when it is read
}

bool LockTracker::isAcquired(const LockLook& look) const
{
    if (look.hints.finalVerb != KeyVerb::Ignored)
        return true;
    // Another server now has this address. What its first scan finds may have been there for a long time.
    if (m_endings.losses().isAfterServerChange() && !look.hints.byEvent)
        return false;
    if (m_classifier.isNewlyEvident())
        return false;
    // Before the first pass has ended, a `set` may be the extension of a lock that was not reached yet.
    return m_firstPassDone && (look.hints.byEvent || look.reading.sample.key != m_newlyMarked);
}

void LockTracker::examineAllAnew()
{
    // What the next pass finds may have been there for long: nobody knew that it was a lock.
    m_firstPassDone = false;
    ++m_families;
}

void LockTracker::countUnreadable(const KeyReading& reading, const ChangeHints& hints)
{
    const QByteArray& key = reading.sample.key;
    const bool isRefused = reading.error->kind == ErrorKind::Permission
        && (reading.outcome == KeyReading::Outcome::Hidden || !reading.hasValue);
    // SCAN names also what the ACL hides: what it leaves out is not there.
    const bool isThere = !hints.unnamed && hints.finalVerb == KeyVerb::Ignored;
    if (isRefused && isThere) {
        if (std::exchange(m_isRefusalOld, false))
            m_refusal = *reading.error;
        m_unreadable.note(key);
    } else {
        m_unreadable.forget(key);
    }
    if (reading.outcome != KeyReading::Outcome::Present)
        m_classifier.possible().forget(key);
}

void LockTracker::confirmCounted(QByteArrayView key)
{
    m_classifier.possible().confirm(key);
    m_unreadable.confirm(key);
}

} // namespace lockscope
