// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/keyclassifier.h"

#include "families/heuristics/plainfamily.h"
#include "families/lonevalue.h"
#include "families/model/bytetests.h"
#include "families/selectedkey.h"
#include "locks/evidence/tracereport.h"
#include "locks/verdict.h"
#include "watch/holds/holdhistory.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>
#include <bit>
#include <string_view>
#include <vector>

namespace lockscope {

namespace {

constexpr const char* othersLiveLong = QT_TRANSLATE_NOOP("lockscope::Doubts",
    "similar keys live longer than typical locks, so these keys probably store IDs rather than locks");
constexpr const char* othersAreData = QT_TRANSLATE_NOOP("lockscope::Doubts",
    "keys with similar names are too numerous or too long-lived, so they are unlikely to be locks");
constexpr const char* littleSpeaks = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key matches this lock format, but other data can have the same format");

constexpr const char* onlyRenewed = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key is renewed regularly, but its name and value are not typical of a lock");

constexpr const char* onlyItsValue
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "only the value suggests a lock, and the value may be an ID or a secret");

constexpr const char* onlyThePattern
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key matches your pattern, but nothing else suggests a lock");

constexpr const char* usedAsLock
    = QT_TRANSLATE_NOOP("lockscope::Rules", "clients were seen to acquire and release the key");

constexpr float confidenceByBehaviour = 0.6F;
constexpr float confidenceByRenewalOnly = 0.3F;

/// Where reads affect eviction, a scan skips longer values unless their TTL is short.
constexpr qsizetype longestLoneToken = 128;

constexpr size_t mostRegistries = 100'000; ///< more than any program has

/// Spring Integration has one UUID for all locks of a registry, and the registry's name before each of them: what both
/// are together. 0: neither.
size_t registryOf(QByteArrayView key, QByteArrayView token)
{
    const qsizetype colon = key.indexOf(':');
    return colon > 0 && isUuidV4(token) ? qHashMulti(1, key.first(colon), token) : 0;
}

/// Whether the string still has the value with which an earlier trace found it blocking.
bool hasBlockingValue(const KeyMarks& marks, qint32 database, const KeySample& sample)
{
    const quint64 id = marks.isEmpty() ? 0 : marks.entryOf(database, sample.key).blockingTokenId;
    return id != 0 && id == traceTokenId(sample.value);
}

QByteArrayList exactlyNamedKeys(const KeyClassifier::Options& options)
{
    return options.namedKey.isEmpty() ? options.exactMatches
                                      : options.exactMatches + QByteArrayList { options.namedKey };
}

} // namespace

/// Where each registry was met first. A flat table: it is made for every pass, and looked into for every lock.
class KeyClassifier::RegistrySearch {
public:
    explicit RegistrySearch(size_t most)
        : m_cells(std::bit_ceil(2 * most + 1))
        , m_most(most)
    {
    }
    [[nodiscard]] StoreWalk& walk() { return m_walk; }
    [[nodiscard]] bool isFull() const { return m_count >= m_most; }
    /// `slot`, where it is the first one. Requires !isFull().
    [[nodiscard]] quint32 firstSlotOf(size_t registry, quint32 slot)
    {
        const size_t mask = m_cells.size() - 1;
        size_t at = registry & mask;
        while (m_cells[at].registry != 0 && m_cells[at].registry != registry)
            at = (at + 1) & mask;
        if (m_cells[at].registry == 0) {
            m_cells[at] = { registry, slot };
            ++m_count;
        }
        return m_cells[at].slot;
    }

private:
    struct Cell {
        size_t registry = 0;
        quint32 slot = 0;
    };
    std::vector<Cell> m_cells; // at most half of them are used
    const size_t m_most;
    size_t m_count = 0;
    StoreWalk m_walk;
};

KeyClassifier::KeyClassifier(Options options, KnownTest isKnown)
    : m_options(std::move(options))
    , m_isKnown(std::move(isKnown))
    , m_examiner(*m_options.registry, m_options.families, exactlyNamedKeys(m_options))
    , m_holds(m_options.holds ? m_options.holds : std::make_shared<HoldHistory>())
{
    m_possibleSample.keepCrowds(m_options.samplesAllPossible);
}

KeyClassifier::~KeyClassifier() = default;

void KeyClassifier::setRegistry(const FamilyRegistry& registry)
{
    m_options.registry = &registry;
    m_examiner.setRegistry(registry);
}

void KeyClassifier::setServed(const FamilySet& families)
{
    m_served = families;
    m_examiner.setServed(families);
}

FamilyId KeyClassifier::familyOf(const KeyReading& reading) const
{
    const FamilyId own = m_examiner.recogniseNew(reading).id;
    return own == FamilyId::None && m_options.explicitMatch ? m_examiner.recogniseAsNamed(reading).id : own;
}

bool KeyClassifier::isSelectedByPattern(QByteArrayView key) const
{
    return m_options.explicitMatch && !m_examiner.isNamed(key);
}

bool KeyClassifier::isMarked(QByteArrayView key) const
{
    if ((!key.isEmpty() && key == QByteArrayView(m_options.namedKey)) || m_holds->lockKeys().contains(key))
        return true;
    return !m_options.marks.isEmpty()
        && m_options.marks.entryOf(m_database, QByteArray::fromRawData(key.data(), key.size())) != KeyMarks::Entry();
}

bool KeyClassifier::isMarkedAsData(QByteArrayView key) const
{
    const std::optional<KeyMark> mark
        = m_options.marks.isEmpty() ? std::nullopt : m_options.marks.markOf(m_database, key.toByteArray(), {});
    return mark ? mark == KeyMark::None : registry().isDeclaredAsData(key);
}

void KeyClassifier::countPossible(const QByteArray& key, Verdict verdict)
{
    m_nonLocks.forget(key);
    if (verdict != Verdict::Possible)
        return forgetPossible(key);

    m_possibleSample.confirm(key);
    if (m_possibleSample.isOnlyByValue(key))
        m_possible.forget(key);
    else
        m_possible.note(key);
}

void KeyClassifier::confirmPossible(QByteArrayView key)
{
    m_possible.confirm(key);
    m_possibleSample.confirm(key);
}

void KeyClassifier::forgetPossible(QByteArrayView key)
{
    m_possible.forget(key);
    m_possibleSample.forget(key);
}

quint64 KeyClassifier::possibleCount() const
{
    return m_possible.count() + (m_isCompanyKnown ? m_possibleSample.onlyByValueCount() : 0);
}

void KeyClassifier::countNonLock(const QByteArray& key)
{
    // With a choice of families, the key may be a lock of another one.
    if (m_options.explicitMatch && wantsAllFamilies())
        m_nonLocks.note(key);
}

QList<PossibleLock> KeyClassifier::possibleSample() const
{
    QList<PossibleLock> sample = m_possibleSample.list();
    if (!m_isCompanyKnown)
        sample.removeIf([](const PossibleLock& lock) { return lock.isOnlyByValue; });
    return sample;
}

std::vector<QByteArray> KeyClassifier::takePostponed()
{
    m_isCompanyKnown = true;
    std::vector<QByteArray> keys = m_similar.takePostponed();
    std::ranges::copy_if(m_possibleSample.takeOutnumbered(), std::back_inserter(keys), m_isKnown);
    return keys;
}

void KeyClassifier::beginScan()
{
    m_possible.beginPass();
    m_possibleSample.beginScan();
    m_nonLocks.beginPass();
    m_tokenWalk = {};
    m_registrySearch.reset();
}

void KeyClassifier::endScan(LockStore& store, const SlotTest& isOwn)
{
    m_isCompanyKnown = true;
    while (!findRegistries(store, isOwn)) { }
    m_registrySearch.reset();
    m_possible.endPass();
    m_nonLocks.endPass();
    m_possibleSample.endScan();
}

bool KeyClassifier::observeRenewal(const KeyReading& reading, const LockRecord* known)
{
    const KeySample& sample = reading.sample;
    m_isNewlyEvident = false;
    if (!m_options.observesRenewals || sample.ttlMs < 0 || !isTokenKnown(reading) || (known && !isPossible(*known))
        || !mayBeRenewedLock(sample))
        return false;
    const SteadyTime deadline = leaseEndOf(reading, { sample.ttlMs, sample.ttlMs }).at;
    m_isNewlyEvident = m_behaviour.noteLease(sample.key, sample.value, deadline, reading.receivedAt);
    return m_isNewlyEvident;
}

void KeyClassifier::observeChange(QByteArrayView key, KeyVerb verb, SteadyTime now)
{
    if (m_cycles.noteChange(key, verb, now))
        m_holds->lockKeys().add(key);
}

void KeyClassifier::observeMissing(const KeyReading& reading)
{
    if (m_cycles.noteMissing(reading.sample.key, reading.receivedAt))
        m_holds->lockKeys().add(reading.sample.key);
}

/// Makes a lock of a key that has been seen used as one, and collects such evidence for a possible lock. Returns
/// whether the key is recognized now.
bool KeyClassifier::weighUse(LockLook& look, bool isRecognised, bool isSelected)
{
    const KeySample& sample = look.reading.sample;
    const bool isWatched = m_options.observesRenewals;
    if (isRecognised && look.match.own == Verdict::Lock) {
        m_cycles.forget(sample.key);
        return true;
    }

    const bool isUsed = m_holds->lockKeys().contains(sample.key);
    if (isWatched && isRecognised && isTokenKnown(look.reading) && mayBeCycledLock(sample))
        m_cycles.noteToken(sample.key, sample.value, look.deadline.at);
    else
        m_cycles.forget(sample.key);
    if (!isUsed || !isTokenKnown(look.reading))
        return isRecognised;

    if (!mayBeUsedLock(sample) || m_cycles.isCrowded(sample.key)) {
        m_holds->lockKeys().remove(sample.key);
        return isRecognised;
    }

    // A release by pattern selects from a single scan by the key's own verdict, and nobody need look at its selection.
    const bool isPromotable = isWatched ? isRecognised || m_examiner.wants(registry().byName("plain"))
                                        : isSelected || (isRecognised && look.match.own == Verdict::Possible);
    if (!isPromotable)
        return isRecognised;

    if (!isRecognised)
        m_examiner.examineMarked(look);
    look.match.recognition = { std::max(look.match.recognition.confidence, confidenceByBehaviour), usedAsLock };
    if (isWatched)
        look.match.own = Verdict::Lock;
    return look.lock.held;
}

/// Raises the verdict by one step if the key's behavior supports it. Returns false if the key is still not a lock.
bool KeyClassifier::weighBehaviour(LockLook& look, bool isRecognised)
{
    const KeySample& sample = look.reading.sample;
    Recognition& recognition = look.match.recognition;
    if (sample.type != KeyType::String || (isRecognised && verdictAt(recognition.confidence) == Verdict::Lock))
        return isRecognised;
    // A key without a TTL that repeats a lock's token is more likely to be a reference to that lock.
    if (isRecognised && sample.ttlMs < 0 && recognition.confidence <= lostTtlConfidence)
        return true;
    const bool isRenewed = m_behaviour.isRenewed(sample.key) && mayBeRenewedLock(sample);
    if (!isRecognised) {
        const FamilyId plain = registry().byName("plain");
        if (!isRenewed || registry().isAuxiliary(sample.key, sample.type) || !m_examiner.wants(plain))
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

bool KeyClassifier::matchSharedTokens(LockStore& store)
{
    return !m_behaviour.hasTokens() || m_tokenWalk.step(store, [this](const LockStore::Slot& slot) {
        if (verdictOf(slot.record()) != Verdict::Lock || !slot.record().hasToken)
            return;
        m_behaviour.matchToken(slot.record().token, m_keysWithSharedTokens);
        if (const auto& holders = slot.record().extras->holders) {
            for (const LockHolder& holder : *holders)
                m_behaviour.matchToken(holder.token, m_keysWithSharedTokens);
        }
    });
}

std::vector<QByteArray> KeyClassifier::takeKeysWithSharedTokens(LockStore& store)
{
    while (!matchSharedTokens(store)) { }
    m_tokenWalk = {};
    return std::exchange(m_keysWithSharedTokens, {});
}

/// Recognizes a key by FamilyRegistry::recogniseByScript(). Returns whether it did.
bool KeyClassifier::weighScript(LockLook& look, bool isRecognised) const
{
    // Its exact name has already made a lock of such a key.
    if (m_options.exactMatches.contains(look.reading.sample.key) || !isTokenKnown(look.reading))
        return false;

    const KeySample& sample = look.reading.sample;
    const std::optional<FamilyMatch> match = registry().recogniseByScript(sample, m_served);
    if (!match || !m_examiner.wants(match->id))
        return false;

    // The script names the library of a possible lock. Only a lone key needs no other sign.
    if (!isRecognised && !m_possibleSample.hasRoomFor(sample.key))
        return false;

    look.match = *match;
    look.lock = registry().read(match->id, sample);
    look.deadline = leaseEndOf(look.reading, { sample.ttlMs, sample.ttlMs });
    return true;
}

/// Makes a possible lock of a key that would be a lock or a possible lock if the operator had named it exactly.
KeyClassifier::Selection KeyClassifier::weighSelection(LockLook& look, bool isRecognised) const
{
    const bool isLock = isRecognised && verdictAt(look.match.recognition.confidence) == Verdict::Lock;
    if (isLock || !isSelectedByPattern(look.reading.sample.key))
        return Selection::None;

    FamilyMatch named = m_examiner.recogniseAsNamed(look.reading);
    if (named.id == FamilyId::None)
        return Selection::None;

    const bool isListed = verdictAt(named.recognition.confidence) == Verdict::Lock;
    const Selection selection = isListed ? Selection::Listed : Selection::Counted;
    if (isRecognised)
        return selection;

    named.own = Verdict::None;
    if (isListed)
        named.recognition = { lostTtlConfidence, "", onlyThePattern };
    return m_examiner.examineAs(look, named) ? selection : Selection::None;
}

/// Makes a possible lock of a key that has a token and few similar keys, whatever its name. Returns whether it did.
bool KeyClassifier::weighLoneValue(LockLook& look) const
{
    const KeySample& sample = look.reading.sample;
    const bool isUnclaimed = look.match.id == FamilyId::None && wantsAllFamilies();
    const bool isShortString
        = sample.type == KeyType::String && look.reading.hasValue && sample.value.size() <= longestLoneToken;
    if (!isUnclaimed || !isShortString || !isTokenOrProcess(sample.value))
        return false;
    if (!m_possibleSample.hasRoomFor(sample.key) || registry().isAuxiliary(sample.key, sample.type))
        return false;

    // Without a verdict of its own, the key is released only by its name.
    const FamilyId plain = registry().byName("plain");
    look.match = { plain, { lostTtlConfidence, "", onlyItsValue }, Verdict::None };
    look.match.isOnlyByValue = true;
    look.lock = registry().read(plain, sample);
    look.deadline = leaseEndOf(look.reading, { sample.ttlMs, sample.ttlMs });
    return true;
}

/// The last rule of classify(), with the same result.
bool KeyClassifier::admitByValue(LockLook& look)
{
    const QByteArray& key = look.reading.sample.key;
    const bool isLone = weighLoneValue(look);
    if (isLone)
        m_possibleSample.note(m_database, look, m_holds->earlier());

    // This key may be the one that completes a crowd.
    if (!isLone || !m_possibleSample.isOnlyByValue(key)) {
        countPossible(key, Verdict::None);
        countNonLock(key);
        return false;
    }

    countPossible(key, Verdict::Possible);
    if (m_options.possible && waitsForScan(look)) {
        m_similar.postpone(key);
        return false;
    }
    return m_options.possible;
}

/// A key that has just changed does not wait for the scan, even if the scan asked for the same read.
bool KeyClassifier::waitsForScan(const LockLook& look) const
{
    return !m_isCompanyKnown && look.hints.byPass && !look.hints.byEvent;
}

/// True: the others of its form have a say, and were not all seen yet.
bool KeyClassifier::askCompany(LockLook& look)
{
    Recognition& recognition = look.match.recognition;
    const QByteArray& key = look.reading.sample.key;
    if (!recognition.byCompany)
        return false;
    if (verdictAt(recognition.confidence) != Verdict::Lock) {
        m_similar.noteLongLived(key);
        return false;
    }
    if (recognition.isWeak || look.reading.sample.ttlMs > longestNamelessMs) {
        // Postponed keys are not in the store yet.
        m_similar.noteOneOfFew(key, recognition.isWeak ? mostWeakLocks : mostLongLeases,
            [this](const QByteArray& other) { return !m_isCompanyKnown || m_isKnown(other); });
    }
    if (m_similar.isLongLived(key)) {
        recognition.confidence = leastLockConfidence / 2;
        recognition.doubt = recognition.isWeak ? othersAreData : othersLiveLong;
        look.match.own = Verdict::Possible;
        return false;
    }
    return waitsForScan(look);
}

/// Other libraries leave such a UUID as well, but a new one for each lock.
bool KeyClassifier::findRegistries(LockStore& store, const SlotTest& isOwn)
{
    const FamilyId plain = m_options.registry->byName("plain");
    const FamilyId spring = m_options.registry->byName("spring-integration");
    if (spring == FamilyId::None || !m_examiner.wants(spring))
        return true;
    if (!m_registrySearch)
        m_registrySearch = std::make_unique<RegistrySearch>(std::min(store.size(), mostRegistries));
    RegistrySearch& search = *m_registrySearch;

    const auto registryIn = [&](const LockStore::Slot& slot) -> size_t {
        const bool isCandidate = isOwn(slot) && slot.record().family == plain && slot.deadline != noDeadline;
        return isCandidate ? registryOf(slot.record().key, slot.record().token) : 0;
    };
    const auto name = [&](LockStore::Slot& slot) {
        store.edit(slot).family = spring;
        store.touch(slot);
    };
    return search.isFull() || search.walk().step(store, [&](LockStore::Slot& slot) {
        const size_t registry = search.isFull() ? 0 : registryIn(slot);
        if (registry == 0)
            return;
        LockStore::Slot& first = store.slot(search.firstSlotOf(registry, slot.record().id.slot));
        if (&first == &slot && !m_registries.contains(registry))
            return;

        m_registries.insert(registry);
        name(slot);
        // Since an earlier step, another lock may have taken the first slot.
        if (registryIn(first) == registry)
            name(first);
    });
}

void KeyClassifier::nameRegistry(LockLook& look) const
{
    if (m_registries.isEmpty() || look.lock.holders.empty())
        return;
    const size_t registry = registryOf(look.reading.sample.key, look.lock.holders.front().token);
    if (registry != 0 && m_registries.contains(registry) && look.match.id == m_options.registry->byName("plain"))
        look.match.id = m_options.registry->byName("spring-integration");
}

/// What the operator, a declaration or a trace has said of the key.
std::optional<KeyMark> KeyClassifier::markOf(const KeySample& sample) const
{
    const KeyMarks& marks = m_options.marks;
    if (const auto mark = marks.isEmpty() ? std::nullopt : marks.markOf(m_database, sample.key, sample.value))
        return mark;
    if (registry().isDeclaredAsData(sample.key))
        return KeyMark::None;

    // The registry recognizes every declared string, but no structure that it cannot read.
    const bool isLock = wantsAllFamilies()
        && (sample.type == KeyType::String ? hasBlockingValue(marks, m_database, sample)
                                           : registry().isDeclaredAsLock(sample.key, sample.type));
    return isLock ? std::optional(KeyMark::Lock) : std::nullopt;
}

bool KeyClassifier::classify(LockLook& look, const LockRecord* known)
{
    const QByteArray& key = look.reading.sample.key;
    const std::optional<KeyMark> mark = markOf(look.reading.sample);
    const bool isMarkedLock = mark == KeyMark::Lock && m_options.marks.entryOf(m_database, key).isMarkedAsLock();

    if (mark == KeyMark::None) {
        countPossible(key, Verdict::None);
        countNonLock(key);
        return false;
    }

    // A row that rests only on its value is no evidence for the other rules.
    const bool isEvidence = known && known->extras->doubt != onlyItsValue;
    bool isLock
        = (isMarkedLock && m_examiner.examineMembers(look)) || m_examiner.examine(look, isEvidence ? known : nullptr);
    const Recognition& found = look.match.recognition;
    if (mark == KeyMark::Lock && (!isLock || verdictAt(found.confidence) != Verdict::Lock || *found.doubt)) {
        m_examiner.examineMarked(look);
        isLock = look.lock.held;
    }

    // The script makes only a possible lock of a key with a TTL, and any other match says at least as much.
    const bool isSettled = isLock && look.reading.sample.ttlMs >= 0;
    const bool isByScript = !isSettled && weighScript(look, isLock);
    if (isByScript && mark)
        look.match = { look.match.id, { confidenceByBehaviour, found.rule }, Verdict::Lock };

    const bool needsCompany = isByScript ? !isLock && waitsForScan(look) : isLock && askCompany(look);
    if (needsCompany) {
        if (isByScript)
            m_possibleSample.note(m_database, look, m_holds->earlier());
        m_similar.postpone(key);
        return false;
    }

    const Selection selection = weighSelection(look, isLock || isByScript);
    const bool isRecognised = isLock || isByScript || selection != Selection::None;
    const Verdict byItself = look.match.own;
    if (!weighBehaviour(look, weighUse(look, isRecognised, selection == Selection::Listed)))
        return admitByValue(look);

    // A release by pattern selects from a single scan, and a token shared with a lock is too little for that.
    if (selection == Selection::Listed && !m_options.observesRenewals)
        look.match.own = byItself;

    look.match.isMarked = isMarkedLock;
    return admit(look, selection == Selection::Listed);
}

/// The last step of classify() for a recognized key, with the same result.
bool KeyClassifier::admit(LockLook& look, bool isListedAsPossible)
{
    nameRegistry(look);
    Recognition& recognition = look.match.recognition;
    const Verdict verdict = verdictAt(recognition.confidence);
    if (verdict == Verdict::Possible) {
        recognition.doubt = *recognition.doubt ? recognition.doubt : littleSpeaks;
        recognition.confidence = isListedAsPossible ? selectedKeyConfidence : recognition.confidence;
        m_possibleSample.note(m_database, look, m_holds->earlier());
    }
    countPossible(look.reading.sample.key, verdict);
    return verdict == Verdict::Lock || m_options.possible || isListedAsPossible;
}

} // namespace lockscope
