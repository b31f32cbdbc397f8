// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releaseselection.h"

#include "assessment/holdage.h"
#include "assessment/holdidentity.h"
#include "base/text/bytetext.h"
#include "base/text/globpattern.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"
#include "families/lonevalue.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/selectedkey.h"
#include "locks/lockage.h"
#include "operations/release/baretoken.h"
#include "operations/release/holdcondition.h"
#include "table/holdermatch.h"
#include "table/unknownage.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>
#include <tuple>

namespace lockscope {

namespace {

struct SelectionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseSelection)
};

/// One record for each holder, or the lock itself if it lists no holders.
QList<LockRecord> holdsOfLock(const LockRecord& lock)
{
    QList<LockRecord> holds;
    for (const LockHolder& holder : listedHolders(lock))
        holds.append(withOnlyHolder(lock, holder));
    return holds.isEmpty() ? QList<LockRecord> { lock } : holds;
}

QString firstKeysText(const QByteArrayList& keys, qsizetype mostNamed = 5)
{
    QStringList names;
    for (const QByteArray& key : keys.mid(0, mostNamed))
        names += displayText(key);
    if (keys.size() > mostNamed)
        names += QStringLiteral("...");
    return names.join(QStringLiteral(", "));
}

BlindSpot unreadHoldersSpot(const QByteArrayList& keys)
{
    return { BlindSpot::Kind::NotChecked,
        SelectionText::tr(
            "these locks have too many holders to read in full, and unread holders will not be released: %1")
            .arg(firstKeysText(keys)) };
}

BlindSpot accidentalKeysSpot(QByteArrayList keys)
{
    constexpr qsizetype mostNamed = 100;
    std::ranges::sort(keys);
    return { BlindSpot::Kind::NotChecked,
        textForProgram(
            SelectionText::tr(
                "%n keys were skipped because only a random value and a TTL suggest a lock, and sessions look "
                "the same: %1. To include such keys, add --possible, or select them by a pattern with a "
                "literal start, by key or by holder",
                nullptr, pluralCount(keys.size())),
            SelectionText::tr("Skipped, because only a random value and a TTL suggest a lock: %1"))
            .arg(firstKeysText(keys, mostNamed)) };
}

/// Whether the filter's answer depends on renewals or waiters that nothing has counted.
bool dependsOnUnmeasuredCount(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    constexpr quint16 many = 60'000;
    if (filter.isEmpty() || (!lock.isReadOnce && lock.extras->waiters >= 0))
        return false;
    LockRecord probe = lock;
    probe.confidence = leastLockConfidence / 2; // a possible lock is never stuck, so only the counts can differ
    const bool isMatch = filter.accepts(probe, now);
    for (const quint16 count : { quint16(0), quint16(1), many }) {
        if (lock.extras->waiters < 0)
            probe.extras.set(&LockExtras::waiters, count);
        if (lock.isReadOnce) {
            RenewalRhythm rhythm;
            rhythm.missed = rhythm.overdue = count;
            probe.renewals = count;
            probe.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
        }
        if (filter.accepts(probe, now) != isMatch)
            return true;
    }
    return false;
}

QString unprovenAgeReason(AgeDoubt doubt)
{
    return doubt == AgeDoubt::None ? SelectionText::tr("only an upper or lower bound on the lock's age is known")
                                   : ageDoubtText(doubt);
}

QString presumedEvidenceText()
{
    return SelectionText::tr("This lock matches the filter only by evidence that may be about an earlier hold. Trace "
                             "the lock to check it, or release it without the filter.");
}

} // namespace

ReleaseSelection::ReleaseSelection(const WatchStatus& status, const Rules& rules, SteadyTime now)
    : m_rules(rules)
    , m_safety(SafetySettings::read())
    , m_now(now)
    , m_hasSeveralDatabases(status.databases.size() > 1)
    , m_isPolled(status.listening == ListenMode::Polling)
{
}

ReleaseSelection ReleaseSelection::ofListing(
    const QList<LockRecord>& locks, const WatchStatus& status, const Rules& rules, SteadyTime now)
{
    ReleaseSelection selection(status, rules, now);
    selection.m_rules.filter = rules.filter.withWholeHolderWords();
    selection.m_coverage = coverageOf(status);
    const bool hasAgeCondition = !rules.filter.ageThresholds().isEmpty();
    QByteArrayList unmeasured;
    for (const LockRecord& lock : locks) {
        // The value is data, or is all that suggests a lock, so no option selects the key.
        if ((verdictOf(lock) == Verdict::None && isPossible(lock) && !isOnlySelected(lock)) || restsOnlyOnValue(lock)) {
            if (selection.matches(lock))
                selection.m_onlyByName.append(lock.key);
            continue;
        }
        const bool isLock = verdictOf(lock) == Verdict::Lock;
        if (isLock && !rules.includesPossible && selection.mayBeAccidental(lock)) {
            if (selection.matches(lock))
                selection.m_accidental.append(lock.key);
            continue;
        }
        if (!isLock && !rules.includesPossible)
            selection.m_possible += selection.matches(lock) ? 1 : 0;
        else if (dependsOnUnmeasuredCount(selection.m_rules.filter, lock, now))
            unmeasured.append(lock.key);
        else if (hasAgeCondition)
            selection.addByAge(lock, false);
        else if (selection.matches(lock))
            selection.add(lock);
    }
    std::ranges::sort(selection.m_locks, [](const Selected& a, const Selected& b) {
        return std::tie(a.lock.key, a.lock.database) < std::tie(b.lock.key, b.lock.database);
    });
    std::ranges::sort(selection.m_onlyByName);
    selection.noteOmissions();
    if (!unmeasured.isEmpty()) {
        selection.m_coverage.add({ BlindSpot::Kind::NotChecked,
            SelectionText::tr(
                "these locks were skipped because their renewals or waiters cannot be counted in a single scan: %1")
                .arg(firstKeysText(unmeasured)) });
    }
    return selection;
}

ReleaseSelection ReleaseSelection::ofRows(
    const QList<LockRecord>& rows, const WatchStatus& status, const LockFilter& filter, SteadyTime now)
{
    ReleaseSelection selection(status, { filter }, now);
    if (rows.size() > 1)
        selection.m_coverage = coverageOf(status);
    selection.m_includesOtherKeys = rows.size() == 1 && filter.isEmpty();
    const bool hasAgeCondition = !filter.ageThresholds().isEmpty();
    for (const LockRecord& row : rows) {
        if (hasAgeCondition)
            selection.addByAge(row, true);
        else if (listedHolders(row).size() > 1 || selection.matches(row))
            selection.add(row);
        else
            selection.m_locks.append({ .lock = row, .isByFilter = false }); // picked before the filter hid it
    }
    selection.noteOmissions();
    return selection;
}

ReleaseSelection ReleaseSelection::ofKeys(const QList<NamedHold>& holds, bool isOnlyNamed)
{
    ReleaseSelection selection({}, {}, {});
    for (const NamedHold& hold : holds) {
        if (!selection.m_named.contains(hold))
            selection.m_named.append(hold);
    }
    selection.m_includesOtherKeys = selection.m_named.size() == 1 && !isOnlyNamed;
    return selection;
}

QString ReleaseSelection::onlyByNameText() const { return firstKeysText(m_onlyByName); }

void ReleaseSelection::liftDefaultLimit()
{
    if (!m_safety.isLimitSet)
        m_safety.maximumLocksPerAct = largestBatch;
}

LockRecord ReleaseSelection::withAllHolders(LockRecord lock, const LockInspection& seen)
{
    if (seen.holders.empty())
        return lock;
    const QByteArrayList listed = holderTokens(listedHolders(lock));
    const bool isUnchanged = seen.holderCount == holderCountOf(lock);
    std::vector<LockHolder> holders = seen.holders;
    for (LockHolder& holder : holders) {
        if (holder.since == unknownTime && !isUnchanged && !listed.contains(holder.token))
            holder.since = seen.at; // it may have joined since the listing
    }
    lock.verifiedAt = seen.at;
    lock.extras.set(&LockExtras::holderCount, seen.holderCount > holders.size() ? seen.holderCount : 0);
    lock.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(std::move(holders)));
    return lock;
}

/// A lock's record has the owner of its first holder only, so the filter is also applied to each holder.
bool ReleaseSelection::matches(const LockRecord& lock) const
{
    const LockFilter& filter = m_rules.filter;
    return filter.accepts(lock, m_now) || std::ranges::any_of(holdsOfLock(lock), [&](const LockRecord& hold) {
        return filter.accepts(hold, m_now) && dependsOnHolder(filter, hold, m_now);
    });
}

/// Whether the key may be an application's session, which the operator did not think of.
bool ReleaseSelection::mayBeAccidental(const LockRecord& lock) const
{
    const auto namesStart = [&lock](const QByteArray& pattern) {
        return !globLiteralHead(pattern).isEmpty() && globMatches(pattern, lock.key);
    };
    return std::ranges::none_of(m_rules.patterns, namesStart) && !m_rules.filter.namesKeyOrHolder(lock)
        && isOnlyRandomValue(lock, m_now);
}

/// A lock that was selected by its holder or its state is never released from another holder, even without a token
/// check.
void ReleaseSelection::add(const LockRecord& lock)
{
    const LockFilter& filter = m_rules.filter;
    const LockRecord proven = provenRecord(lock);
    if (matches(lock) && !matches(proven)) {
        m_presumed.append({ lock, {}, presumedEvidenceText() });
        return;
    }
    std::optional<QByteArrayList> holders;
    if (listedHolders(lock).size() > 1 || dependsOnHolder(filter, proven, m_now))
        holders = matchingHolders(filter, proven, m_now);
    else if (lock.hasToken && filter.dependsOnState())
        holders = QByteArrayList { lock.token };
    m_locks.append({ lock, holders });
}

/// A filter that concerns only names needs no further check if the token identifies the hold.
std::shared_ptr<const HoldCondition> ReleaseSelection::conditionOf(const Selected& one) const
{
    const LockFilter& filter = m_rules.filter;
    const LockRecord& lock = one.lock;
    if (!one.isByFilter || filter.isEmpty() || (!filter.dependsOnState() && (!lock.hasToken || hasOwnToken(lock))))
        return nullptr;
    return std::make_shared<const HoldCondition>(
        filter, lock, one.holders.value_or(QByteArrayList { lock.token }), m_now);
}

/// Each holder is selected only if the filter matches at every age that the holder can have.
void ReleaseSelection::addByAge(const LockRecord& lock, bool isPicked)
{
    const LockFilter& filter = m_rules.filter;
    QByteArrayList proven;
    std::optional<AgeDoubt> doubt;
    bool mayMatch = false;
    bool isPresumed = false;
    for (const LockRecord& listed : holdsOfLock(lock)) {
        const LockRecord hold = withoutAgeOfJsonField(listed);
        const auto matchesAt = [&](Milliseconds age) { return filter.accepts(withExactAge(hold, age, m_now), m_now); };
        ProvenAges range = provenAgesOf(hold, m_now, m_isPolled);
        if (m_rules.acceptsUnprovenAges) {
            // An ignored age does not make the lock young.
            range.least = hold.heldFor(m_now);
            range.greatest = listed.heldFor(m_now);
        }

        const bool isMatch = matchesAt(range.least) && matchesAt(range.greatest);
        if (isMatch && !filter.accepts(withExactAge(provenRecord(hold), range.least, m_now), m_now)) {
            isPresumed = true;
        } else if (isMatch) {
            proven.append(hold.token);
            m_usesIdleTime = m_usesIdleTime || (hold.idleSeconds() > 0 && !matchesAt(Milliseconds(0)));
        } else if (filter.accepts(hold, m_now) && filter.accepts(listed, m_now)) {
            doubt = range.doubt;
        } else {
            const auto matchesNear
                = [&](Milliseconds age) { return matchesAt(std::max(range.least, std::min(age, range.greatest))); };
            mayMatch = mayMatch || std::ranges::any_of(filter.ageThresholds(), [&](Milliseconds age) {
                return matchesNear(age - Milliseconds(1)) || matchesNear(age) || matchesNear(age + Milliseconds(1));
            });
        }
    }
    if (!proven.isEmpty())
        m_locks.append({ lock, lock.hasToken ? std::optional(proven) : std::nullopt });
    if (isPresumed)
        m_presumed.append({ lock, {}, presumedEvidenceText() });
    else if (doubt || (isPicked && proven.isEmpty()))
        skipByAge(lock, unprovenAgeReason(doubt.value_or(AgeDoubt::None)));
    else if (mayMatch)
        m_unknownAges.append(lock.key);
}

void ReleaseSelection::skipByAge(const LockRecord& lock, const QString& cause)
{
    m_unprovenAges[cause].append(lock.key);
    m_skipped.append({ lock, {},
        SelectionText::tr("The age of this lock could not be verified: %1. To release it anyway, remove the "
                          "age condition from the filter.")
            .arg(cause) });
}

void ReleaseSelection::noteOmissions()
{
    for (auto reason = m_unprovenAges.cbegin(); reason != m_unprovenAges.cend(); ++reason)
        m_coverage.add({ BlindSpot::Kind::UnknownAges,
            SelectionText::tr("%n locks were skipped because their age could not be verified (%1): %2", nullptr,
                pluralCount(reason->size()))
                .arg(reason.key(), firstKeysText(*reason)) });
    if (!m_accidental.isEmpty())
        m_coverage.add(accidentalKeysSpot(m_accidental));
    QByteArrayList presumed;
    for (const Selected& one : std::as_const(m_presumed))
        presumed.append(one.lock.key);
    if (!presumed.isEmpty())
        m_coverage.add({ BlindSpot::Kind::NotChecked,
            SelectionText::tr("these locks were skipped because they match only by evidence that may be about an "
                              "earlier hold; run diagnose to check them: %1")
                .arg(firstKeysText(presumed)) });
    if (!m_unknownAges.isEmpty())
        m_coverage.add({ BlindSpot::Kind::UnknownAges,
            SelectionText::tr(
                "%n more locks have an unknown age and may also match: %1", nullptr, pluralCount(m_unknownAges.size()))
                .arg(firstKeysText(m_unknownAges)),
            false });
    QByteArrayList partlyRead;
    for (const Selected& one : std::as_const(m_locks)) {
        if (one.lock.extras->holderCount > listedHolders(one.lock).size())
            partlyRead.append(one.lock.key);
    }
    if (!partlyRead.isEmpty())
        m_coverage.add(unreadHoldersSpot(partlyRead));
}

void ReleaseSelection::noteUnreadHolders(const ReleaseReview& review)
{
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& lock = review.at(i);
        if (!lock.isTokenGiven && !lock.found.holders.empty() && lock.found.holderCount > lock.found.holders.size())
            m_coverage.add(unreadHoldersSpot({ lock.seen.key }));
    }
}

ReleaseReview ReleaseSelection::reviewOf(const QList<Selected>& locks) const
{
    const auto records = locks | std::views::transform(&Selected::lock) | std::ranges::to<QList<LockRecord>>();
    ReleaseReview review = m_named.isEmpty() ? ReleaseReview(records, records.size(), m_hasSeveralDatabases)
                                             : ReleaseReview::ofKeys(m_named);
    if (m_includesOtherKeys)
        review.includeOtherKeys(limit());
    for (qsizetype i = 0; i < locks.size(); ++i) {
        const Selected& one = locks.at(i);
        if (one.skipReason.isEmpty())
            review.bind(i, conditionOf(one));
        else
            review.skip(i, one.skipReason);
        if (one.holders)
            review.choose(i, *one.holders);
    }
    return review;
}

ReleaseReview ReleaseSelection::nextBatch()
{
    ++m_batches;
    const QList<Selected> batch = m_locks.mid(m_taken, limit());
    m_taken = m_named.isEmpty() ? m_taken + batch.size() : count();
    return reviewOf(m_locks.isEmpty() ? (m_skipped + m_presumed).mid(0, limit()) : batch);
}

ReleaseReview ReleaseSelection::all() const { return reviewOf(m_locks); }

Status ReleaseSelection::checkLimit(const ReleaseReview& review) const
{
    const qsizetype locks = review.targetCount();
    if (locks <= limit())
        return {};
    const QString message
        = SelectionText::tr("%1 locks are selected, but the limit is %2 per action. Select fewer locks, or raise "
                            "maximum-locks-per-act in the [safety] section of %3")
              .arg(locks)
              .arg(limit())
              .arg(SafetySettings::standardFile());
    return fail(ErrorKind::Usage, (limitFaults() + QStringList { message }).join(QStringLiteral("; ")));
}

} // namespace lockscope
