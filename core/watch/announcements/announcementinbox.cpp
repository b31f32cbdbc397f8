// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/announcements/announcementinbox.h"

#include "assessment/holdidentity.h"
#include "base/text/bytetext.h"
#include "base/text/globpattern.h"
#include "families/model/operatortoken.h"
#include "families/publictoken.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 announcementIntervalMs = 1000;
/// For a consumer that has stalled.
constexpr qsizetype mostWaitingAnnouncements = 1000;
constexpr size_t mostRecentEndings = 10'000;
constexpr size_t mostSurplusMessages = 5000;
constexpr qsizetype mostSurplusBytes = 4 * 1024 * 1024;
/// An action is announced when all its locks are done and a failover has been ruled out.
constexpr qint64 longestAnnouncementDelayMs = 30'000;
/// Notifications and announcements use different connections, so either can arrive first.
constexpr qint64 announcementSkewMs = 3000;
/// Without notifications, only the next scan finds an ending.
constexpr qint64 longestScanDelayMs = 60'000;

/// An expiry or a possible loss is a finding, and stays one.
bool mayBeAnnounced(const LockEvent& event)
{
    return (event.kind == LockEventKind::Released || event.kind == LockEventKind::HolderChanged)
        && event.loss == LossCause::None && !event.unread;
}

/// Finds them in the text that announcementMessages() writes, which is much cheaper than parsing it.
QStringList claimedFingerprints(QByteArrayView message)
{
    constexpr QByteArrayView field = R"("token_fingerprint":)";
    constexpr qsizetype digits = 8;
    QStringList fingerprints;
    for (qsizetype at = message.indexOf(field); at >= 0 && fingerprints.size() < Announcement::mostLocks;
         at = message.indexOf(field, at + 1)) {
        const QByteArrayView value = message.sliced(at + field.size()).trimmed();
        const bool isString = value.startsWith('"') && value.size() > digits;
        fingerprints += isString ? QString::fromLatin1(value.sliced(1, digits)) : QString();
    }
    return fingerprints;
}

bool isWatchedDatabase(const WatchStatus& status, qint32 database)
{
    return status.databases.isEmpty() ? status.database == database : status.databases.contains(database);
}

} // namespace

bool AnnouncementInbox::isRepeated(QByteArrayView message) const
{
    return std::ranges::find(m_seen, qHash(message, QHashSeed::globalSeed())) != m_seen.end();
}

bool AnnouncementInbox::admit(qint64& refilledMs, qint64 nowMs) const
{
    // The upper bound matters after the clock was set back.
    const qint64 exhaustedMs = nowMs + burst * announcementIntervalMs;
    refilledMs = std::clamp(refilledMs, nowMs, exhaustedMs);
    if (refilledMs + announcementIntervalMs > exhaustedMs || m_news.received.size() >= mostWaitingAnnouncements)
        return false;
    refilledMs += announcementIntervalMs;
    return true;
}

void AnnouncementInbox::receive(QByteArrayView message, qint64 nowMs)
{
    if (isRepeated(message))
        return;
    // The rate limit comes before parsing, so that a flood costs little.
    if (admit(m_refilledMs, nowMs))
        return accept(message, nowMs);
    ++m_news.ignored;
    if (message.size() <= Announcement::mostMessageBytes)
        keepSurplus(message, nowMs);
}

void AnnouncementInbox::keepSurplus(QByteArrayView message, qint64 nowMs)
{
    m_surplus.push_back({ message.toByteArray(), claimedFingerprints(message), nowMs });
    m_surplusBytes += message.size();
    while (m_surplusBytes > mostSurplusBytes || m_surplus.size() > mostSurplusMessages) {
        m_surplusBytes -= m_surplus.front().message.size();
        m_surplus.pop_front();
    }
}

void AnnouncementInbox::acceptSurplusOfEndings(qint64 nowMs)
{
    QSet<QString> ended;
    for (Ending& ending : m_endings) {
        if (!ending.fingerprint)
            ending.fingerprint = ending.token ? tokenFingerprint(*ending.token) : QString();
        if (!ending.isExplained)
            ended.insert(*ending.fingerprint);
    }
    const auto hasEnded = [&ended](const QString& fingerprint) { return ended.contains(fingerprint); };
    for (Surplus& surplus : std::exchange(m_surplus, {})) {
        const bool isRecent = std::abs(nowMs - surplus.receivedMs) <= longestScanDelayMs;
        if (isRecent && std::ranges::none_of(surplus.fingerprints, hasEnded)) {
            m_surplus.push_back(std::move(surplus));
            continue;
        }
        m_surplusBytes -= surplus.message.size();
        if (isRecent && !isRepeated(surplus.message) && admit(m_surplusRefilledMs, nowMs)) {
            m_news.ignored -= m_news.ignored > 0 ? 1 : 0;
            accept(surplus.message, surplus.receivedMs);
        }
    }
    std::ranges::stable_sort(m_news.received, {}, &Announcement::receivedMs);
}

void AnnouncementInbox::accept(QByteArrayView message, qint64 receivedMs)
{
    m_seen.push_back(qHash(message, QHashSeed::globalSeed()));
    if (std::ssize(m_seen) > 4 * burst)
        m_seen.pop_front();
    std::optional<Announcement> announcement = parseAnnouncement(message);
    if (!announcement) {
        ++m_news.ignored;
        return;
    }
    announcement->receivedMs = receivedMs;
    announcement->locks.removeIf([this](const AnnouncedLock& lock) {
        return !m_matches.isEmpty()
            && std::ranges::none_of(m_matches, [&lock](const QByteArray& glob) { return globMatches(glob, lock.key); });
    });
    if (!announcement->locks.isEmpty())
        m_news.received.append(std::move(*announcement));
}

bool AnnouncementInbox::explains(const Awaited& awaited, const Ending& ending)
{
    // A secret is announced without its fingerprint.
    const AnnouncedLock& lock = awaited.end.lock;
    const bool hasSameToken = lock.fingerprint.isEmpty()
        ? !ending.token || PublicToken(FamilyId::None, lock.key, *ending.token).isSecret()
        : ending.token && lock.fingerprint == tokenFingerprint(*ending.token);
    if (awaited.database != ending.database || (awaited.isTakeOver && !ending.isTakenOver) || !hasSameToken)
        return false;
    // Earlier holds may have had the same token.
    const bool namesHold = ending.token && identifiesHold(tokenScopeOf(*ending.token));
    const qint64 delayMs = awaited.end.receivedMs - ending.atMs;
    return delayMs <= (namesHold ? longestAnnouncementDelayMs : announcementSkewMs)
        && -delayMs <= (ending.isInferred ? longestScanDelayMs : announcementSkewMs);
}

void AnnouncementInbox::match(Ending& ending)
{
    auto [awaited, last] = std::as_const(m_awaited).equal_range(ending.key);
    while (awaited != last && !explains(*awaited, ending))
        ++awaited;
    if (awaited == last)
        return;
    AnnouncedEnd end = awaited->end;
    end.lock.endedMs = ending.atMs;
    end.isAudited = ending.isAudited;
    m_news.ends.append(std::move(end));
    ending.isExplained = true;
    m_awaited.erase(awaited);
}

size_t AnnouncementInbox::noteEndings(const LockDelta& delta)
{
    size_t first = m_endings.size();
    for (const LockEvent& event : delta.events) {
        const bool isHandover = event.kind == LockEventKind::HolderChanged;
        if (mayBeAnnounced(event)) {
            Ending ending { event.key, {}, event.atMs, event.database, !event.certain, event.forced };
            if (isHandover ? event.hasPreviousToken : event.hasToken)
                ending.token = isHandover ? event.previousToken : event.token;
            m_endings.push_back(std::move(ending));
        }
        const bool beginsHold
            = isHandover || event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found;
        if (!beginsHold || !event.hasToken || !isOperatorToken(event.token))
            continue;
        // A take-over that replaces the key appears as a release and an acquisition.
        const auto previous = std::find_if(m_endings.rbegin(), m_endings.rend(),
            [&event](const Ending& one) { return one.key == event.key && one.database == event.database; });
        if (previous != m_endings.rend()) {
            previous->isTakenOver = true;
            first = std::min(first, size_t(m_endings.rend() - previous) - 1);
        }
    }
    return first;
}

void AnnouncementInbox::apply(LockDelta& delta, qint64 nowMs)
{
    const size_t firstNew = noteEndings(delta);
    if (!m_surplus.empty() && (m_news.ignored > 0 || firstNew < m_endings.size()))
        acceptSurplusOfEndings(nowMs);
    m_news.received.removeIf(
        [&delta](const Announcement& one) { return !isWatchedDatabase(delta.status, one.database); });
    // Endings that were compared before need another look only for new announcements.
    const size_t compared = m_news.received.isEmpty() ? firstNew : 0;
    for (const Announcement& one : std::as_const(m_news.received)) {
        for (qsizetype i = 0; one.endsHolds() && i < one.locks.size(); ++i)
            m_awaited.insert(one.locks[i].key,
                { { one.id, one.receivedMs, one.locks[i] }, one.database, one.action == AnnouncedAction::TakeOver });
    }
    for (size_t i = m_endings.size(); i > compared && !m_awaited.isEmpty(); --i) {
        if (!m_endings[i - 1].isExplained)
            match(m_endings[i - 1]);
    }
    while (!m_endings.empty()
        && (m_endings.size() > mostRecentEndings || nowMs - m_endings.front().atMs > longestAnnouncementDelayMs))
        m_endings.pop_front();
    m_awaited.removeIf([nowMs](QMultiHash<QByteArray, Awaited>::iterator awaited) {
        return std::abs(nowMs - awaited->end.receivedMs) > longestScanDelayMs;
    });
    delta.announcements = std::exchange(m_news, {});
}

} // namespace lockscope
