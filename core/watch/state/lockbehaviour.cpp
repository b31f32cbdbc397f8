// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include "families/plainfamily.h"

#include <QCoreApplication>

#include <string_view>

// How LockTracker uses the behaviour of a key as evidence. Behaviour raises a verdict by one step.

namespace lockscope {

namespace {

constexpr const char* onlyRenewed = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key is renewed regularly like a lock, but its name and value do not suggest a lock");

constexpr float confidenceByBehaviour = 0.6F;
constexpr float confidenceByRenewalOnly = 0.3F;

} // namespace

void LockTracker::observeRenewal(const KeyReading& reading, LockStore::Slot* slot)
{
    const KeySample& sample = reading.sample;
    m_isNewlyEvident = false;
    if (!m_options.keepDeadlines || sample.ttlMs < 0 || !isTokenKnown(reading) || (slot && !isPossible(slot->record()))
        || !mayBeRenewedLock(sample))
        return;
    const SteadyTime deadline = leaseEndOf(reading, { sample.ttlMs, sample.ttlMs }).at;
    m_isNewlyEvident = m_behaviour.noteLease(sample.key, sample.value, deadline, reading.receivedAt);
    if (m_isNewlyEvident && slot)
        --slot->families; // examined again
}

bool LockTracker::weighBehaviour(LockLook& look, bool isRecognised)
{
    const KeySample& sample = look.reading.sample;
    Recognition& recognition = look.match.recognition;
    if (sample.type != KeyType::String || (isRecognised && verdictAt(recognition.confidence) == Verdict::Lock))
        return isRecognised;
    const bool isRenewed = m_behaviour.isRenewed(sample.key) && mayBeRenewedLock(sample);
    if (!isRecognised) {
        const FamilyId plain = registry().byName("plain");
        if (!isRenewed || registry().isAuxiliary(sample.key, sample.type)
            || !(m_options.families.isEmpty() || m_options.families.contains(plain)))
            return false;
        look.match = { plain, { confidenceByRenewalOnly, "", onlyRenewed }, Verdict::Possible };
        look.lock = registry().read(plain, sample);
        look.deadline = leaseEndOf(look.reading, { sample.ttlMs, sample.ttlMs });
        return true;
    }
    const bool isShared = m_behaviour.sharesToken(sample.key, sample.value);
    // A key that was listed for its renewals alone stays a possible lock.
    if ((isRenewed && recognition.doubt != std::string_view(onlyRenewed)) || isShared) {
        m_isNewlyEvident = m_isNewlyEvident || (isShared && !look.hints.byEvent);
        recognition = { confidenceByBehaviour, recognition.rule };
        look.match.own = Verdict::Lock;
    } else if (mayShareLockToken(sample)) {
        m_behaviour.noteToken(sample.key, sample.value);
    }
    return true;
}

void LockTracker::findSharedTokens(std::vector<QByteArray>& keys)
{
    const size_t first = keys.size();
    for (quint32 index = 0; index < m_store.slotCount() && m_behaviour.hasTokens(); ++index) {
        const LockStore::Slot& slot = m_store.slot(index);
        if (!slot.alive || verdictOf(slot.record()) != Verdict::Lock || !slot.record().hasToken)
            continue;
        m_behaviour.matchToken(slot.record().token, keys);
        if (const auto& holders = slot.record().extras->holders) {
            for (const LockHolder& holder : *holders)
                m_behaviour.matchToken(holder.token, keys);
        }
    }
    for (size_t i = first; i < keys.size(); ++i) {
        if (LockStore::Slot* slot = find(keys[i]))
            --slot->families; // examined again when it is read
    }
}

} // namespace lockscope
