// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/possiblesample.h"

#include "assessment/thresholds.h"
#include "families/guessablevalue.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/valuekind.h"
#include "locks/names/secretname.h"
#include "watch/holds/earlierholds.h"
#include "watch/lockexaminer.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

size_t sampleIdOf(QByteArrayView key) { return qHash(key, 0); }

SteadyTime sampledDeadlineOf(const KeyReading& reading)
{
    const qint64 ttlMs = reading.sample.ttlMs;
    return ttlMs < 0 ? noDeadline : reading.receivedAt + Milliseconds(std::min(ttlMs, maximumTtlMs));
}

/// A table of names that begin or end alike can fill the sample, so keys without such kin have a reserve.
bool fitsAmongLoneKeys(qsizetype loneKeys, const KeyCrowds& crowds, const KeyCrowds::Circles& key)
{
    constexpr qsizetype reserve = 1000;
    return loneKeys < PossibleSample::mostLoneKeys
        || (loneKeys < PossibleSample::mostLoneKeys + reserve && crowds.kinOf(key) <= mostSimilarKeys);
}

/// Sets what the latest reading says of the key, apart from its times.
void describePossibleLock(PossibleLock& key, const LockLook& look)
{
    const KeyReading& reading = look.reading;
    const bool isString = reading.sample.type == KeyType::String && isTokenKnown(reading);
    key.isOnlyByValue = look.match.isOnlyByValue;
    key.hasToken = isString && valueSenseOf(reading.sample.value).isUnique();
    // The key may be a PIN such as `door:lock:code`, which a stored fingerprint would reveal.
    key.isAgeStorable = key.isAgeStorable && isString && !look.hints.byEvent && !isGuessableData(reading.sample.value);

    LockRecord hold;
    hold.key = key.key;
    hold.database = key.database;
    hold.type = reading.sample.type;
    hold.hasToken = isString;
    hold.token = isString ? reading.sample.value : QByteArray();
    hold.family = look.match.id;
    hold.confidence = look.match.recognition.confidence;
    hold.ownVerdict = Verdict::Possible;
    hold.extras.set(&LockExtras::doubt, look.match.recognition.doubt);
    hold.deadline = key.deadline;
    hold.state = hold.hasDeadline() ? LockState::Held : LockState::NoTtl;
    hold.firstSeen = hold.verifiedAt = reading.receivedAt;
    hold.setIdleSeconds(std::chrono::floor<std::chrono::seconds>(reading.receivedAt - key.unchangedSince).count());
    hold.ageDoubt = AgeDoubt::Unchecked;
    key.hold = std::move(hold);
}

void addEarlierAge(PossibleLock& key, const EarlierHolds& earlier)
{
    if (!key.isAgeStorable || earlier.isEmpty())
        return;
    if (LockRecord aged = *key.hold; earlier.recognize(aged, true)) {
        key.unchangedSince = std::min(key.unchangedSince, aged.surelyHeldSince());
        key.hold = std::move(aged);
    }
}

/// Every scan resets the idle times, so finer ages would choose other keys each time, whose ages were not stored.
bool representsCrowdBetter(const PossibleLock& one, const PossibleLock& other)
{
    const auto rankOf = [](const PossibleLock& key) {
        const bool isYoung = key.hold->verifiedAt - key.unchangedSince < threshold::oldHold;
        return std::tuple(isYoung, key.deadline != noDeadline, QByteArrayView(key.key));
    };
    return rankOf(one) < rankOf(other);
}

} // namespace

void addEarlierAges(QList<PossibleLock>& sample, const EarlierHolds& earlier)
{
    if (earlier.isEmpty())
        return;

    const qsizetype count = std::min(sample.size(), PossibleSample::mostAgedKeys);
    for (qsizetype i = 0; i < count; ++i)
        addEarlierAge(sample[i], earlier);
    if (!std::ranges::is_sorted(std::as_const(sample), isLikelierLock))
        std::ranges::sort(sample, isLikelierLock);
}

bool PossibleSample::keepCrowds(bool keeps)
{
    return !std::exchange(m_keepsCrowds, keeps) && keeps && m_crowdedKeys > 0;
}

void PossibleSample::note(qint32 database, const LockLook& look, const EarlierHolds& earlier)
{
    const KeyReading& reading = look.reading;
    const KeySample& sample = reading.sample;
    if (const auto known = m_entries.find(sampleIdOf(sample.key)); known != m_entries.end())
        return update(*known, look);

    Entry entry { .lock = { sample.key, database },
        .circles = KeyCrowds::circlesOf(sample.key),
        .value = qHashMulti(0, sample.value, sample.size) };
    PossibleLock& lock = entry.lock;
    lock.unchangedSince = reading.receivedAt - std::chrono::seconds(std::max(reading.idleSeconds, 0));
    lock.isIdleKnown = reading.idleSeconds >= 0 || look.hints.byEvent;
    lock.deadline = sampledDeadlineOf(reading);
    lock.isAgeStorable = true;
    describePossibleLock(lock, look);
    addEarlierAge(lock, earlier);
    insert(std::move(entry));
}

void PossibleSample::update(Entry& entry, const LockLook& look)
{
    const KeyReading& reading = look.reading;
    PossibleLock& lock = entry.lock;
    const SteadyTime deadline = sampledDeadlineOf(reading);
    const size_t value = qHashMulti(0, reading.sample.value, reading.sample.size);
    const bool isRenewed = deadline - (reading.receivedAt - reading.sentAt) - 1s > lock.deadline;
    if (std::exchange(entry.value, value) != value || isRenewed) {
        lock.unchangedSince = reading.receivedAt;
        lock.isIdleKnown = true;
        lock.isAgeStorable = false; // an earlier age does not apply to a key that was seen to change
    }
    lock.deadline = deadline;

    m_onlyByValue -= lock.isOnlyByValue ? 1 : 0;
    describePossibleLock(lock, look);
    m_onlyByValue += lock.isOnlyByValue ? 1 : 0;
    entry.isSeenByScan = true;
    m_ranked.reset();
}

void PossibleSample::insert(Entry entry)
{
    entry.lock.crowd = m_crowds.crowdOf(entry.circles);
    if (entry.lock.crowd != 0)
        return insertIntoCrowd(std::move(entry));

    entry.lock.nameSuggestsData = !mayNameUsedLock(entry.lock.key) || mayNameSecret(entry.lock.key);
    if (!fitsAmongLoneKeys(m_entries.size() - m_crowdedKeys, m_crowds, entry.circles))
        return;

    const bool hasMadeCrowd = m_crowds.add(entry.circles);
    const size_t id = sampleIdOf(entry.lock.key);
    m_onlyByValue += entry.lock.isOnlyByValue ? 1 : 0;
    m_entries.emplace(id, std::move(entry));
    m_ranked.reset();
    if (hasMadeCrowd)
        collectCrowds();
}

void PossibleSample::insertIntoCrowd(Entry entry)
{
    if (entry.lock.isOnlyByValue) {
        m_outnumbered += entry.lock.key;
        return;
    }

    const quint64 crowd = entry.lock.crowd;
    const qsizetype members = m_members.value(crowd).size();
    const bool hasRoom = m_crowdedKeys < mostCrowdedKeys && (m_keepsCrowds || members < mostKeysOfCrowd);
    if (!hasRoom) {
        // Only a few are compared, because a crowd that is kept whole can have thousands.
        const QList<size_t> rivals = m_members.value(crowd).mid(0, mostKeysOfCrowd);
        const auto lockOf = [this](size_t id) -> const PossibleLock& { return m_entries.constFind(id)->lock; };
        const auto unlikeliest = std::ranges::max_element(rivals, representsCrowdBetter, lockOf);
        if (unlikeliest == rivals.end() || !representsCrowdBetter(entry.lock, lockOf(*unlikeliest)))
            return;
        take(*unlikeliest);
    }

    const size_t id = sampleIdOf(entry.lock.key);
    entry.circles.clear();
    entry.lock.nameSuggestsData = !mayNameUsedLock(entry.lock.key);
    m_members[crowd].append(id);
    ++m_crowdedKeys;
    m_entries.emplace(id, std::move(entry));
    m_ranked.reset();
}

/// Moves the keys of a new crowd into it.
void PossibleSample::collectCrowds()
{
    QList<size_t> crowded;
    for (auto entry = m_entries.cbegin(); entry != m_entries.cend(); ++entry) {
        if (m_crowds.crowdOf(entry->circles) != 0)
            crowded += entry.key();
    }
    for (const size_t id : std::as_const(crowded)) {
        Entry entry = take(id);
        entry.lock.crowd = m_crowds.crowdOf(entry.circles);
        insertIntoCrowd(std::move(entry));
    }
}

PossibleSample::Entry PossibleSample::take(size_t id)
{
    Entry entry = m_entries.take(id);
    m_crowds.remove(entry.circles);
    m_onlyByValue -= entry.lock.isOnlyByValue ? 1 : 0;
    if (entry.lock.crowd != 0) {
        m_members[entry.lock.crowd].removeOne(id);
        --m_crowdedKeys;
    }
    m_ranked.reset();
    return entry;
}

bool PossibleSample::hasRoomFor(QByteArrayView key) const
{
    const KeyCrowds::Circles circles = KeyCrowds::circlesOf(key);
    if (m_crowds.crowdOf(circles) != 0)
        return false;
    return fitsAmongLoneKeys(m_entries.size() - m_crowdedKeys, m_crowds, circles)
        || m_entries.contains(sampleIdOf(key));
}

bool PossibleSample::isOnlyByValue(QByteArrayView key) const
{
    const auto entry = m_onlyByValue == 0 ? m_entries.cend() : m_entries.constFind(sampleIdOf(key));
    return entry != m_entries.cend() && entry->lock.isOnlyByValue;
}

void PossibleSample::beginScan()
{
    for (Entry& entry : m_entries)
        entry.isSeenByScan = false;
}

void PossibleSample::confirm(QByteArrayView key)
{
    if (m_entries.isEmpty())
        return;
    if (const auto entry = m_entries.find(sampleIdOf(key)); entry != m_entries.end())
        entry->isSeenByScan = true;
}

void PossibleSample::endScan()
{
    for (const QList<size_t> ids = m_entries.keys(); const size_t id : ids) {
        if (!m_entries.constFind(id)->isSeenByScan)
            take(id);
    }
}

void PossibleSample::forget(QByteArrayView key)
{
    if (m_entries.isEmpty())
        return;
    if (const size_t id = sampleIdOf(key); m_entries.contains(id))
        take(id);
}

QList<PossibleLock> PossibleSample::list() const
{
    if (!m_ranked) {
        QList<PossibleLock>& locks = m_ranked.emplace();
        for (const Entry& entry : m_entries) {
            PossibleLock& lock = locks.emplace_back(entry.lock);
            lock.similarKeys = quint8(m_crowds.companyOf(entry.circles));
            lock.kindredKeys = m_crowds.kinOf(entry.circles);
        }
        std::ranges::sort(locks, isLikelierLock);
    }
    return *m_ranked;
}

} // namespace lockscope
