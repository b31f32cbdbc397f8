// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/releasecycles.h"

#include "families/model/bytetests.h"
#include "locks/names/keypattern.h"
#include "locks/names/namewords.h"
#include "watch/state/similarkeys.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype mostCycledKeys = 20'000;

/// Whether the key could be a login code or a one-time link, whatever the application calls it.
bool mayBeRedeemable(QByteArrayView key, SteadyTime deadline)
{
    if (deadline == noDeadline)
        return false;

    const NameSense name = nameSenseOf(key);
    return !(name.ofOperation || name.ofActivity || name.ofWork || name.ofSchedule || name.endsInLock);
}

/// `recovery:7`, `recovery:ann@example.com`
bool endsInIdentifier(QByteArrayView key) { return jobPatternOf(key).endsWith('*') || lastPart(key).contains('@'); }

} // namespace

void ReleaseCycles::setExists(Key& key, bool exists)
{
    if (std::exchange(key.exists, exists) == exists)
        return;

    Form& form = m_forms[key.form];
    form.existing += exists ? 1 : -1;
    form.isCrowded = form.isCrowded || form.existing > mostLongLeases;
    if (form.existing == 0 && !form.isCrowded)
        m_forms.remove(key.form);
}

/// Keys that are used once fill the table. A key that was released twice keeps its place.
void ReleaseCycles::makeRoom()
{
    m_keys.removeIf([](QHash<size_t, Key>::iterator key) { return key->cycles < 2; });
    if (m_keys.size() > mostCycledKeys / 2)
        m_keys.clear();

    m_forms.removeIf([](QHash<size_t, Form>::iterator form) { return !form->isCrowded; });
    if (m_forms.size() > mostCycledKeys / 2)
        m_forms.clear();

    for (Form& form : m_forms)
        form.existing = 0;
    for (Key& key : m_keys)
        setExists(key, std::exchange(key.exists, false));
}

void ReleaseCycles::noteToken(QByteArrayView key, QByteArrayView token, SteadyTime deadline)
{
    const size_t form = SimilarKeys::formOf(key);
    const bool isRedeemable = mayBeRedeemable(key, deadline);
    if (m_forms.value(form).isCrowded || (isRedeemable && endsInIdentifier(key)))
        return forget(key);
    if (m_keys.size() >= mostCycledKeys)
        makeRoom();

    Key& known = m_keys[qHash(key)];
    const size_t hash = qHash(token);
    const int writes = std::exchange(known.writes, 0);
    known.form = form;
    known.deadline = deadline;
    // The TTL can follow the value in a command of its own.
    if (isRedeemable)
        known.cyclesDueAt = std::min(known.cyclesDueAt, deadline);
    if (known.exists && known.tokens.front() == hash)
        return;

    // A handover takes two writes, so a single one has overwritten the value.
    const bool isOverwritten = known.exists && writes == 1;
    const bool isRepeated = std::ranges::find(known.tokens, hash) != known.tokens.end();
    if (isOverwritten || isRepeated)
        known.cycles = 0;
    if (known.cycles == 0)
        known.cyclesDueAt = isRedeemable ? deadline : noDeadline;

    std::shift_right(known.tokens.begin(), known.tokens.end(), 1);
    known.tokens.front() = hash;
    setExists(known, true);
}

bool ReleaseCycles::noteEnd(QByteArrayView key, bool mayBeRelease, SteadyTime now)
{
    const auto known = m_keys.isEmpty() ? m_keys.end() : m_keys.find(qHash(key));
    if (known == m_keys.end() || !known->exists)
        return false;

    const bool isReleased = mayBeRelease && now < known->deadline;
    known->cycles = isReleased && now < known->cyclesDueAt ? known->cycles + 1 : 0;
    setExists(*known, false);
    const int needed = known->cyclesDueAt == noDeadline ? leastCycles : leastRapidCycles;
    if (known->cycles < needed || m_forms.value(known->form).isCrowded)
        return false;

    known->cycles = 0;
    return true;
}

bool ReleaseCycles::noteChange(QByteArrayView key, KeyVerb verb, SteadyTime now)
{
    if (isFinal(verb))
        return noteEnd(key, verb == KeyVerb::Deleted, now);

    const bool isWrite = verb == KeyVerb::Set || verb == KeyVerb::Touched;
    const auto known = isWrite && !m_keys.isEmpty() ? m_keys.find(qHash(key)) : m_keys.end();
    if (known != m_keys.end())
        known->writes = std::min(known->writes + 1, 2);
    return false;
}

bool ReleaseCycles::noteMissing(QByteArrayView key, SteadyTime now) { return noteEnd(key, true, now); }

void ReleaseCycles::forget(QByteArrayView key)
{
    const auto known = m_keys.isEmpty() ? m_keys.end() : m_keys.find(qHash(key));
    if (known == m_keys.end())
        return;

    setExists(*known, false);
    m_keys.remove(qHash(key));
}

bool ReleaseCycles::isFollowed(QByteArrayView key) const { return !m_keys.isEmpty() && m_keys.contains(qHash(key)); }

bool ReleaseCycles::isCrowded(QByteArrayView key) const
{
    return !m_forms.isEmpty() && m_forms.value(SimilarKeys::formOf(key)).isCrowded;
}

} // namespace lockscope
