// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/holdhistory.h"

#include "base/files/versionedjson.h"
#include "base/text/jsonwriter.h"
#include "families/lockrole.h"
#include "locks/names/keypattern.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr quint32 fadeAt = 4096;
constexpr int tooLongUntilUsual = 10;
/// The next hold may be noticed before the end of the previous one.
constexpr qint64 overlapToleranceMs = 2000;
constexpr int holdsOfSlowTail = 3;
/// The locks of one dead process are deleted within this time of each other.
constexpr qint64 oneCleanupMs = 1000;

std::optional<UsualRenewal> storedRenewalOf(const QJsonValue& pattern)
{
    const qint64 periodMs = pattern[QStringLiteral("renewal_period_ms")].toInteger();
    const qint64 leaseMs = pattern[QStringLiteral("renewal_lease_ms")].toInteger();
    if (periodMs <= 0 || leaseMs <= periodMs || Milliseconds(leaseMs) > UsualRenewal::longestLease)
        return {};
    return UsualRenewal { Milliseconds(periodMs), Milliseconds(leaseMs) };
}

} // namespace

int HoldHistory::bucketOf(Milliseconds held)
{
    const double ms = double(std::max<qint64>(1, held.count()));
    return std::min(bucketCount - 1, int(std::log2(ms) * bucketsPerOctave));
}

Milliseconds HoldHistory::upperEnd(int bucket)
{
    return Milliseconds(qint64(std::ceil(std::exp2(double(bucket + 1) / bucketsPerOctave))));
}

HoldHistory::Pattern& HoldHistory::patternFor(const QByteArray& name)
{
    auto found = m_index.constFind(name);
    if (found == m_index.constEnd()) {
        makeRoom(name);
        found = m_index.constFind(name);
    }
    Pattern& pattern = m_patterns[*found];
    pattern.used = pattern.total + pattern.expiries > 0; // a name that is seen once has not earned its place
    pattern.changedAt = ++m_changes;
    return pattern;
}

void HoldHistory::makeRoom(const QByteArray& name)
{
    if (m_patterns.size() < maximumPatterns) {
        m_index.insert(name, m_patterns.size());
        m_patterns.push_back({ name });
        return;
    }
    while (std::exchange(m_patterns[m_hand].used, false))
        m_hand = (m_hand + 1) % m_patterns.size();
    m_index.remove(m_patterns[m_hand].name);
    m_index.insert(name, m_hand);
    m_patterns[m_hand] = { name };
    m_hand = (m_hand + 1) % m_patterns.size();
}

void HoldHistory::fade(Pattern& pattern)
{
    while (pattern.total + pattern.expiries >= fadeAt) {
        pattern.expiries /= 2;
        pattern.total = 0;
        for (quint16& count : pattern.counts) {
            count /= 2;
            pattern.total += count;
        }
        if (pattern.counts[pattern.tailBucket] == 0)
            pattern.tailBucket = 0;
    }
}

bool HoldHistory::noteSlowHold(Pattern& pattern, Milliseconds held, qint64 endedMs)
{
    if (std::abs(endedMs - std::exchange(pattern.lastSlowMs, endedMs)) < oneCleanupMs)
        return false;
    const int bucket = bucketOf(held);
    std::shift_right(pattern.slowBuckets.begin(), pattern.slowBuckets.end(), 1);
    pattern.slowBuckets.front() = quint8(bucket);
    const auto isSimilar
        = [bucket](quint8 other) { return other != 0 && std::abs(other - bucket) <= bucketsPerOctave; };
    if (std::ranges::count_if(pattern.slowBuckets, isSimilar) < holdsOfSlowTail)
        return false;
    for (quint8& other : pattern.slowBuckets) {
        if (!isSimilar(other))
            continue;
        pattern.tailBucket = std::max(pattern.tailBucket, other);
        ++pattern.counts[std::exchange(other, 0)];
        ++pattern.total;
    }
    fade(pattern);
    return true;
}

void HoldHistory::note(QByteArrayView key, Milliseconds held, HoldClass kind, qint64 endedMs)
{
    const std::lock_guard guard(m_mutex);
    Pattern& pattern = patternFor(peerPatternOf(key));
    if (kind == HoldClass::Slow && noteSlowHold(pattern, held, endedMs))
        return;
    const bool isNewWorkload = pattern.tooLongInARow >= tooLongUntilUsual;
    if (kind == HoldClass::Usual) {
        pattern.tooLongInARow = 0;
    } else if (kind == HoldClass::Doubtful || !isNewWorkload) {
        if (endedMs - held.count() < pattern.lastUnusualMs - overlapToleranceMs)
            return;
        pattern.lastUnusualMs = endedMs;
        if (kind != HoldClass::Doubtful) {
            ++pattern.tooLongInARow;
            return;
        }
    }
    ++pattern.counts[size_t(bucketOf(held))];
    ++pattern.total;
    fade(pattern);
}

void HoldHistory::offer(FinishedHold hold)
{
    if (m_screen)
        m_screen(std::move(hold));
    else
        note(hold.release.key, hold.held, hold.kind, hold.release.atMs);
}

void HoldHistory::noteExpiry(QByteArrayView key)
{
    const std::lock_guard guard(m_mutex);
    Pattern& pattern = patternFor(peerPatternOf(key));
    ++pattern.expiries;
    fade(pattern);
}

void HoldHistory::noteRenewal(QByteArrayView key, const UsualRenewal& seen)
{
    const QByteArray name = peerPatternOf(key);
    const std::lock_guard guard(m_mutex);
    const auto index = m_index.constFind(name);
    Pattern* known = index == m_index.constEnd() ? nullptr : &m_patterns[*index];

    std::optional<UsualRenewal> usual = seen;
    if (known && std::exchange(known->isRenewalSeen, true)) {
        if (!known->renewal || known->renewal->covers(seen))
            return;
        // Among locks with different TTLs, the remaining TTL dates nothing.
        usual = UsualRenewal { std::max(seen.period, known->renewal->period),
            std::max(seen.lease, known->renewal->lease) };
        if (known->renewal->hasOtherLease(seen))
            usual.reset();
    }

    Pattern& pattern = patternFor(name);
    pattern.renewal = usual;
    pattern.isRenewalSeen = pattern.used = true;
    m_knowsRenewals = true;
}

Milliseconds HoldHistory::longestWithout(const Pattern& pattern, quint32 skipped)
{
    quint32 above = 0;
    for (int bucket = bucketCount - 1; bucket >= 0; --bucket) {
        above += pattern.counts[size_t(bucket)];
        if (above > skipped)
            return upperEnd(bucket);
    }
    return {};
}

HoldHistory::Pattern* HoldHistory::learnedPatternOf(QByteArrayView key)
{
    if (m_index.isEmpty())
        return nullptr;

    const auto find = [this](const QByteArray& name) {
        const auto found = m_index.constFind(name);
        return found == m_index.constEnd() ? nullptr : &m_patterns[*found];
    };
    Pattern* own = find(peerPatternOf(key));
    if (!m_hasFormerGroups || (own && (own->total >= fewestHolds || own->isLeftToExpire())))
        return own;

    Pattern* former = find(formerPatternOf(key));
    if (!former || !former->isFormerGroup)
        former = m_index.contains(formerStarGroup) && wasInStarGroup(key) ? find(formerStarGroup) : nullptr;
    if (!former || groupPatternOf(key) != keyPatternOf(key)) // a declared group has kept its name
        return own;

    if (own)
        own->used = true;
    return former;
}

std::optional<HoldHistory::Usual> HoldHistory::usual(QByteArrayView key)
{
    const std::lock_guard guard(m_mutex);
    Pattern* learned = learnedPatternOf(key);
    if (!learned)
        return {};

    Pattern& pattern = *learned;
    pattern.used = true;
    const Milliseconds p99 = longestWithout(pattern, pattern.total / 100);
    return Usual { pattern.tailBucket > 0 ? std::max(upperEnd(pattern.tailBucket), p99) : p99,
        longestWithout(pattern, 1), pattern.total, pattern.isLeftToExpire(), pattern.name, pattern.renewal };
}

HoldHistory::News HoldHistory::newsSince(quint64 revision, const std::function<bool(QByteArrayView)>& isHeld)
{
    const std::lock_guard guard(m_mutex);
    News news { m_changes, m_replacedAt > revision };
    if (revision == m_changes)
        return news;

    for (Pattern& pattern : m_patterns) {
        if (!isHeld(pattern.name))
            continue;
        pattern.used = true;
        if (pattern.changedAt > revision)
            news.patterns.append(pattern.name);
    }
    return news;
}

void HoldHistory::clear()
{
    const std::lock_guard guard(m_mutex);
    m_patterns.clear();
    m_index.clear();
    m_hand = 0;
    m_hasFormerGroups = false;
    m_knowsRenewals = false;
    m_lockKeys.clear();
    m_replacedAt = ++m_changes;
}

quint64 HoldHistory::changes() const
{
    const std::lock_guard guard(m_mutex);
    return m_changes + m_lockKeys.changes();
}

QByteArray HoldHistory::toJson() const
{
    std::unique_lock guard(m_mutex);
    const std::vector<Pattern> patterns = m_patterns;
    guard.unlock();
    return jsonObject([&](JsonWriter& json) {
        json.field("version", jsonVersion);
        json.beginArray("patterns");
        for (const Pattern& pattern : patterns) {
            json.beginObject();
            json.field("pattern", QString::fromLatin1(pattern.name)); // one character for each byte
            json.field("expiries", pattern.expiries);
            if (pattern.name == "*")
                json.field("identifiers_only", true);
            if (pattern.isFormerGroup)
                json.field("former_group", true);
            if (pattern.tailBucket > 0)
                json.field("slow_tail", int(pattern.tailBucket));
            if (pattern.renewal) {
                json.field("renewal_period_ms", qint64(pattern.renewal->period.count()));
                json.field("renewal_lease_ms", qint64(pattern.renewal->lease.count()));
            }
            json.beginArray("holds"); // bucket, count, bucket, count…
            for (size_t bucket = 0; bucket < pattern.counts.size(); ++bucket) {
                if (pattern.counts[bucket] == 0)
                    continue;
                json.integer(qint64(bucket));
                json.integer(pattern.counts[bucket]);
            }
            json.endArray();
            json.endObject();
        }
        json.endArray();

        json.array("lock_keys", m_lockKeys.stored());
    });
}

bool HoldHistory::addFromJson(const QByteArray& text)
{
    const Result<QJsonObject> document
        = parseVersionedJson(text, { .newest = jsonVersion, .store = JsonStore::HoldTimes });
    if (!document)
        return false;
    const auto countIn
        = [](const QJsonValue& value) { return quint16(std::clamp<qint64>(value.toInteger(), 0, fadeAt)); };
    m_lockKeys.addStored(document->value(QStringLiteral("lock_keys")).toArray());

    const QJsonArray patterns = document->value(QStringLiteral("patterns")).toArray();
    const std::lock_guard guard(m_mutex);
    for (const QJsonValue& saved : patterns) {
        Pattern& pattern = patternFor(saved[QStringLiteral("pattern")].toString().toLatin1());
        m_replacedAt = m_changes;
        pattern.used = true;
        if (saved[QStringLiteral("former_group")].toBool())
            pattern.isFormerGroup = true;
        m_hasFormerGroups = m_hasFormerGroups || pattern.isFormerGroup || pattern.name == formerStarGroup;
        pattern.expiries += countIn(saved[QStringLiteral("expiries")]);
        if (const int tail = saved[QStringLiteral("slow_tail")].toInt();
            tail > pattern.tailBucket && tail < bucketCount)
            pattern.tailBucket = quint8(tail);
        if (const std::optional<UsualRenewal> renewal = storedRenewalOf(saved); renewal && !pattern.isRenewalSeen) {
            pattern.renewal = renewal;
            m_knowsRenewals = true;
        }
        const QJsonArray holds = saved[QStringLiteral("holds")].toArray();
        for (qsizetype i = 0; i + 1 < holds.size(); i += 2) {
            const int bucket = holds[i].toInt(-1);
            if (bucket < 0 || bucket >= bucketCount)
                continue;
            pattern.counts[size_t(bucket)] += countIn(holds[i + 1]);
            pattern.total += countIn(holds[i + 1]);
            fade(pattern);
        }
    }
    return true;
}

} // namespace lockscope
