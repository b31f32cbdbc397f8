// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/retryloops.h"

#include "locks/names/namewords.h"
#include "trace/effects/commandeffects.h"
#include "trace/effects/tokenfacts.h"

#include <algorithm>

namespace lockscope {
namespace {

constexpr size_t mostRetryLoops = 1000;
constexpr size_t mostLoopClients = 64;
/// A refused client undoes its write after one or two round trips. A holder works first.
constexpr qint64 longestUndoUs = 100 * traceMillisecond;
constexpr qint64 slowestLoopUs = 3 * traceSecond;
constexpr qint64 leastLoopRequests = 3;
/// One request can consist of several commands, some of them for a library's other keys.
constexpr qint64 mostCommandsPerLoopCommand = 3;

enum class LoopStep : quint8 { None, Read, Add, Remove, Block, Observe, Renew, Write };

LoopStep loopStepOf(const MonitorLine& line)
{
    using enum MonitorVerb;
    switch (line.verb) {
    case Get:
    case Exists:
    case Inspect:
    case MemberCount:
    case MemberRead:
        return LoopStep::Read;
    case Increase:
    case SAdd:
    case ZAdd:
        return LoopStep::Add;
    case Decrease:
    case MemberRemove:
        return LoopStep::Remove;
    case HIncrBy:
        return line.arguments.back().starts_with('-') ? LoopStep::Remove : LoopStep::Add;
    case BlockingPop:
        return LoopStep::Block;
    case Ttl:
        return line.client.empty() ? LoopStep::None : LoopStep::Observe;
    case Prune: // a reading shows whether it removed anything
        return LoopStep::None;
    default:
        if (line.verb >= Expire && line.verb <= PExpireAt)
            return LoopStep::Renew;
        return canChangeKeys(line.verb) ? LoopStep::Write : LoopStep::None;
    }
}

bool isLoopName(QByteArrayView key, LoopStep step)
{
    const bool hasLockWord = lockWordIn(key) >= LockWord::Semaphore;
    // Idle workers block on their job queue, whatever work it is named after.
    if (!hasLockWord && (step == LoopStep::Block || !nameSuggestsWork(key)))
        return false;
    const NameSense sense = nameSenseOf(key);
    return !sense.ofOutcome && !sense.ofOtherLock;
}

void noteLoopProgress(RetryLoop& loop, qint64 nowUs)
{
    loop.sinceUs = std::max(loop.sinceUs, nowUs);
    loop.balance = loop.undoneWrites = 0;
    loop.style = RetryLoop::Style::Reading;
    // MONITOR does not show which blocked client has been served.
    for (RetryLoop::Client& client : loop.clients)
        client.blockedUntilUs = 0;
}

RetryLoop::Client& loopClientOf(RetryLoop& loop, const PeerRef& peer, qint64 nowUs)
{
    auto found = std::ranges::find(loop.clients, peer, &RetryLoop::Client::peer);
    if (found == loop.clients.end()) {
        found = loop.clients.size() < mostLoopClients
            ? loop.clients.emplace(loop.clients.end())
            : std::ranges::min_element(loop.clients, {}, &RetryLoop::Client::lastUs);
        *found = {};
    }
    if (!found->peer || nowUs > std::max(found->lastUs, found->blockedUntilUs - slowestLoopUs) + slowestLoopUs)
        *found = { .peer = peer, .sinceUs = nowUs, .firstWorkCount = peer->workCount, .isObserver = found->isObserver };
    found->lastUs = nowUs;
    found->blockedUntilUs = 0;
    ++found->commands;
    return *found;
}

/// A write that was not undone took or returned a permit. In a queue, it only adds or removes a waiter.
void noteKeptWrite(RetryLoop& loop, qint64 nowUs)
{

    if (loop.style == RetryLoop::Style::Reading && (loop.type == KeyType::List || loop.type == KeyType::SortedSet))
        loop.balance = loop.undoneWrites = 0;
    else
        noteLoopProgress(loop, nowUs);
}

/// `change` is 1 or -1.
void noteLoopWrite(RetryLoop& loop, int change, qint64 nowUs)
{
    if (loop.style == RetryLoop::Style::Blocking)
        return noteLoopProgress(loop, nowUs);
    // A loop is first seen at any of its steps. The longer pause is the one between two requests.
    if (loop.balance + change == 0 && loop.undoneWrites == 1
        && nowUs - loop.unbalancedUs > loop.unbalancedUs - loop.balancedUs)
        loop.balance = loop.undoneWrites = 0;
    if (loop.balance == 0) {
        // A holder has returned its permit, even if a waiter takes it at once.
        if (std::exchange(loop.takesByRemoval, change < 0) != (change < 0))
            noteKeptWrite(loop, nowUs);
        loop.unbalancedUs = nowUs;
    }
    loop.balance += change;
    if (loop.balance != 0)
        return;
    loop.balancedUs = nowUs;
    if (++loop.undoneWrites >= leastLoopRequests)
        loop.style = RetryLoop::Style::Undoing;
}

qint64 blockingEndUs(const MonitorLine& line)
{
    const std::string_view timeout = line.arguments.back();
    return timeout.find_first_not_of("0.") == std::string_view::npos
        ? traceNever
        : monitorExpiry(MonitorVerb::Expire, timeout, line.timeUs) + slowestLoopUs;
}

} // namespace

std::vector<const RetryLoop::Client*> RetryLoop::waiters(qint64 nowUs) const
{
    std::vector<const Client*> found;
    for (const Client& client : clients) {
        const bool doesLittleElse
            = qint64(client.peer->workCount - client.firstWorkCount) <= client.commands * mostCommandsPerLoopCommand;
        const bool isRetrying = nowUs - client.lastUs <= slowestLoopUs
            && (style == Style::Undoing || (client.requests >= leastLoopRequests && doesLittleElse));
        if (!client.isObserver && (style == Style::Blocking ? client.blockedUntilUs > nowUs : isRetrying))
            found.push_back(&client);
    }
    return found;
}

bool RetryLoop::isClosed() const
{
    const bool countsFreePermits = style == Style::Blocking || (style == Style::Undoing && takesByRemoval);
    return isEmpty == countsFreePermits;
}

RetryLoops::RetryLoops(std::optional<QByteArray> pinnedKey)
    : m_pinnedKey(std::move(pinnedKey))
{
}

RetryLoop* RetryLoops::admit(const MonitorLine& line, quint64 keyId, TracePeer& peer)
{
    const LoopStep step = loopStepOf(line);
    if (step > LoopStep::Block)
        return nullptr;
    // Most commands stop here, before the slower test of the name.
    if (step != LoopStep::Block && std::ranges::find(peer.recentKeys, keyId) == peer.recentKeys.end()) {
        std::shift_right(peer.recentKeys.begin(), peer.recentKeys.end(), 1);
        peer.recentKeys.front() = keyId;
        return nullptr;
    }
    if (m_loops.size() >= mostRetryLoops && line.timeUs - m_prunedUs > traceSecond) {
        m_prunedUs = line.timeUs;
        std::erase_if(m_loops, [&line](const auto& entry) { return entry.second.waiters(line.timeUs).empty(); });
    }
    const QByteArrayView key = traceBytes(line.arguments.front());
    const bool isPinned = m_pinnedKey && QByteArrayView(*m_pinnedKey) == key;
    if (!isPinned && (m_loops.size() >= mostRetryLoops || !isLoopName(key, step)))
        return nullptr;
    return &(m_loops[keyId] = { .key = key.toByteArray(), .database = line.database, .sinceUs = line.timeUs });
}

void RetryLoops::take(const MonitorLine& line, const PeerRef& peer)
{
    const LoopStep step = line.arguments.empty() ? LoopStep::None : loopStepOf(line);
    if (step == LoopStep::None || line.arguments.front().size() > MonitorParser::longestArgument)
        return;
    const quint64 keyId = traceKeyId(line.database, line.arguments.front());
    const auto found = m_loops.find(keyId);
    RetryLoop* loop = found != m_loops.end() ? &found->second : admit(line, keyId, *peer);
    if (!loop)
        return;
    if (loop->balance != 0 && line.timeUs - loop->unbalancedUs > longestUndoUs)
        noteKeptWrite(*loop, line.timeUs);
    // Refused clients often set the TTL of a semaphore too, whereas only its holder renews a flag.
    if (step == LoopStep::Write
        || (step == LoopStep::Renew && loop->style == RetryLoop::Style::Reading && loop->balance == 0
            && loop->undoneWrites == 0))
        return noteLoopProgress(*loop, line.timeUs);
    RetryLoop::Client& client = loopClientOf(*loop, peer, line.timeUs);
    client.isObserver = client.isObserver || step == LoopStep::Observe;
    client.requests += step <= LoopStep::Block ? 1 : 0;
    if (step == LoopStep::Add || step == LoopStep::Remove) {
        noteLoopWrite(*loop, step == LoopStep::Add ? 1 : -1, line.timeUs);
    } else if (step == LoopStep::Block) {
        if (std::exchange(loop->style, RetryLoop::Style::Blocking) != RetryLoop::Style::Blocking)
            loop->sinceUs = line.timeUs;
        loop->balance = 0;
        client.blockedUntilUs = blockingEndUs(line);
    }
}

std::vector<const RetryLoop*> RetryLoops::takeDueReadings(qint64 nowUs, size_t most)
{
    std::vector<const RetryLoop*> due;
    for (auto& [id, loop] : m_loops) {
        if (due.size() < most && nowUs - loop.requestedUs >= slowestLoopUs && !loop.waiters(nowUs).empty()) {
            loop.requestedUs = nowUs;
            due.push_back(&loop);
        }
    }
    return due;
}

void RetryLoops::applyReading(quint64 keyId, const KeySample* sample, qint64 readUs)
{
    const auto found = m_loops.find(keyId);
    if (found == m_loops.end())
        return;
    RetryLoop& loop = found->second;
    // The content of another type was not read, and a write that is about to be undone is not the key's state.
    if ((sample && std::exchange(loop.type, sample->type) != sample->type)
        || (loop.style == RetryLoop::Style::Undoing && loop.balance != 0)) {
        loop.requestedUs = 0;
        return;
    }
    const bool wasRead = loop.isEmpty.has_value();
    loop.isEmpty = !sample
        || (sample->type == KeyType::String
            && (isUnlockedValue(traceView(sample->value)) || sample->value.toLongLong() < 0));
    loop.ttlMs = sample ? sample->ttlMs : -1;
    const size_t headId = !sample ? 0 : qHash(sample->elements.empty() ? sample->value : sample->elements.front().name);
    const bool hasNewHead
        = std::exchange(loop.headId, headId) != headId && wasRead && loop.style == RetryLoop::Style::Reading;
    if (hasNewHead || !loop.isClosed())
        loop.sinceUs = std::max(loop.sinceUs, readUs);
}

} // namespace lockscope
