// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/commandrecorder.h"

#include "trace/keys/tracedkeys.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostAccessRows = 12;
constexpr size_t mostAccessRowsOfNamedKey = 48;
constexpr qsizetype mostFollowedCommands = 2000;
constexpr qsizetype mostOwnAddresses = 1000;
constexpr size_t mostInternedNames = 1000;
/// The node of the map, and the headers of the allocations.
constexpr size_t bytesPerCommandSlot = sizeof(KeyCommands) + 128;
constexpr int contendedCommandsImportance = 4;

LoggedCommand loggedCommandOf(const MonitorLine& line, const CommandVerdict& verdict, CommandSignature signature)
{
    const quint32 stepShape = signature.shape;
    const quint64 mistake = verdict.mistake * 0x9e3779b97f4a7c15U;
    const quint32 result = quint32(verdict.outcome) * 4 + (verdict.isAnomaly ? 2 : 0) + (verdict.isNotable ? 1 : 0);
    signature.shape = ((signature.shape * 31 + quint32(line.database)) * 31 + result) ^ quint32(mistake >> 32U);

    LoggedCommand command;
    command.atUs = command.untilUs = line.timeUs;
    command.signature = signature;
    command.stepShape = stepShape;
    command.database = line.database;
    command.outcome = verdict.outcome;
    command.isTurn = verdict.isTurn || verdict.isNotable;
    command.isNotable = verdict.isNotable;
    command.isAnomaly = verdict.isAnomaly;
    return command;
}

} // namespace

CommandRecorder::CommandRecorder(const TraceScope& scope, TracedKeys& keys, const RetryLoops& loops, size_t budget)
    : m_scope(scope)
    , m_namedKey(scope.namedKey())
    , m_keys(keys)
    , m_loops(loops)
    , m_budget(budget)
{
}

bool CommandRecorder::isFollowed(quint64 id) const
{
    return m_keys.all().contains(id) || m_loops.all().contains(id) || !m_keys.membersOf(id).empty();
}

bool CommandRecorder::isWanted(qint32 database, std::string_view key) const
{
    if (key.size() > MonitorParser::longestArgument)
        return false;
    const quint64 id = traceKeyId(database, key);
    return isFollowed(id) || m_slots.contains(id) || isNamedTraceKey(m_namedKey, traceBytes(key));
}

bool CommandRecorder::needsAllWords(const MonitorLine& line) const
{
    return isWanted(line.database, line.words.front()) || hasLaterKey(line);
}

bool CommandRecorder::isOwn(const TracePeer& peer) const
{
    return !peer.isAnonymous && (isLockscopeClientName(peer.name) || m_ownAddresses.contains(peer.address));
}

void CommandRecorder::noteOwn(const QByteArray& address)
{
    if (m_ownAddresses.size() < mostOwnAddresses && !m_ownAddresses.contains(address))
        m_ownAddresses.insert(address);
}

void CommandRecorder::setClients(const std::vector<ListedClient>& clients, qint64 listedUs)
{
    m_clients = std::make_shared<const std::vector<ListedClient>>(clients);
    m_clientsListedUs = listedUs;
    for (const ListedClient& client : clients) {
        if (isLockscopeClientName(client.name))
            noteOwn(client.address);
    }
}

void CommandRecorder::begin(const MonitorLine& line, const PeerRef& peer)
{
    endScript();
    m_verdicts.clear();
    m_firstUs = m_firstUs == 0 ? line.timeUs : m_firstUs;
    m_peer = peer;

    // The trace's control connection reads keys before the first CLIENT LIST, and also if that is refused.
    if (line.verb == MonitorVerb::Ping && !line.words.empty() && line.words.front().starts_with("lockscope-trace:")) {
        m_isOwnAnonymous = m_isOwnAnonymous || peer->isAnonymous;
        if (!peer->isAnonymous)
            noteOwn(peer->address);
    }
    if (line.verb == MonitorVerb::Script)
        m_script.add(line);
}

void CommandRecorder::addStep(const MonitorLine& line)
{
    if (!m_script.lines().empty())
        m_script.add(line);
}

/// A command on a hash can have an effect on each of several fields. The most telling one stands for all.
void CommandRecorder::note(quint64 keyId, const CommandVerdict& verdict)
{
    const auto weight = [](const CommandVerdict& one) {
        return std::tuple(one.isAnomaly, one.outcome != CommandOutcome::Unknown, one.tokenIds[0] != 0);
    };
    // The steps of a script whose call is missing belong to no command.
    if (m_verdicts.size() == MonitorParser::mostArguments)
        return;
    if (m_verdicts.empty() || m_verdicts.back().first != keyId)
        m_verdicts.emplace_back(keyId, verdict);
    else if (weight(verdict) > weight(m_verdicts.back().second))
        m_verdicts.back().second = verdict;
}

void CommandRecorder::end(const MonitorLine& line)
{
    if (!line.client.empty() && line.verb != MonitorVerb::Script)
        record({ &line, 1 });
}

void CommandRecorder::endScript()
{
    if (!m_script.lines().empty())
        record(m_script.lines());
    m_script.clear();
    m_verdicts.clear();
}

void CommandRecorder::findTargets(const MonitorLine& line)
{
    bool hasRoles = false;
    const size_t count = possibleKeyWords(line);
    for (size_t i = line.verb == MonitorVerb::Script ? 2 : 0; i < count; ++i) {
        if (!isWanted(line.database, line.words[i]))
            continue;
        if (!std::exchange(hasRoles, true))
            readWordRoles(line, m_roles);
        if (m_roles[i] != WordRole::Key && m_roles[i] != WordRole::KeyOrValue)
            continue;

        const quint64 id = traceKeyId(line.database, line.words[i]);
        auto target = std::ranges::find(m_targets, id, &Target::id);
        if (target == m_targets.end())
            target = m_targets.insert(target, { id, line.database, line.words[i] });
        target->mayChange = target->mayChange || canChangeKeys(line.verb);
    }
}

void CommandRecorder::record(std::span<const MonitorLine> lines)
{
    m_targets.clear();
    for (const MonitorLine& line : lines)
        findTargets(line);
    if (m_targets.empty() || isOwn(*m_peer))
        return;

    m_name.clear();
    appendCommandName(m_name, lines.front().name);
    for (const Target& target : m_targets)
        recordOn(target, lines);
    if (m_bytes > m_budget)
        limitMemory();
}

CommandRecorder::Slot& CommandRecorder::writableSlot(const Target& target, qint64 nowUs)
{
    Slot& slot = m_slots[target.id];
    if (!slot.commands) {
        slot.isNamed = isNamedTraceKey(m_namedKey, traceBytes(target.key));
        slot.commands = std::make_shared<KeyCommands>();
        slot.commands->sinceUs = slot.isNamed ? m_firstUs : nowUs;
    } else if (std::exchange(slot.isInSnapshot, false)) {
        slot.commands = std::make_shared<KeyCommands>(*slot.commands);
    }
    return slot;
}

QByteArray CommandRecorder::interned(std::string_view text)
{
    if (m_interned.size() > mostInternedNames)
        m_interned.clear();
    const auto [entry, isNew] = m_interned.try_emplace(traceHash(text));
    if (isNew)
        entry->second = traceBytes(text).toByteArray();
    return entry->second;
}

void CommandRecorder::addTo(CommandLog& log, const LoggedCommand& command)
{
    if (log.repeat(command))
        return;
    LoggedCommand added = command;
    added.text = m_text.text();
    log.append(std::move(added));
}

/// The step decides the outcome in `verdict`, and the outcomes of the earlier commands that it has settled.
CourseStep CommandRecorder::recordStep(
    KeyCommands& commands, const Target& target, const MonitorLine& line, CommandVerdict& verdict)
{
    TracedKey* key = m_keys.find(target.id);
    const std::span<const HoldEvent> events = key ? std::span(key->trace.holdEvents()) : std::span<HoldEvent>();
    CourseStep step = commands.holds.take(events,
        { .atUs = line.timeUs,
            .untilUs = line.timeUs,
            .address = m_peer->address,
            .command = m_stepCommands.textOf(line, m_text.signature().shape),
            .shape = m_text.signature().shape },
        verdict.step);
    if (verdict.step.isStep && commands.holds.isExclusive())
        verdict.outcome = outcomeLikeStep(verdict, step.outcome, step.isCertain);

    const OpenOutcomes::Records records { commands.holds, commands.accesses, commands.log };
    commands.openOutcomes.settleAttempts(verdict, line.timeUs, records);
    if (!events.empty() || step.isCertain || step.isMistake)
        commands.openOutcomes.followSteps(events, records);
    if (key)
        key->trace.holdEvents().clear();
    return step;
}

void CommandRecorder::recordOn(const Target& target, std::span<const MonitorLine> lines)
{
    const qint64 nowUs = lines.front().timeUs;
    Slot& slot = writableSlot(target, nowUs);
    KeyCommands& commands = *slot.commands;
    commands.lastUs = nowUs;

    const auto noted = std::ranges::find(m_verdicts, target.id, &std::pair<quint64, CommandVerdict>::first);
    CommandVerdict verdict = noted != m_verdicts.end() ? noted->second : CommandVerdict { .isTurn = target.mayChange };
    // An expiry is no command, so the next acquisition stands for it.
    if (verdict.isTurn && verdict.expiries > commands.expiries) {
        commands.expiries = verdict.expiries;
        verdict.isNotable = true;
    }

    m_text.read(target.key, lines, verdict);
    const CourseStep step = recordStep(commands, target, lines.front(), verdict);
    LoggedCommand command = loggedCommandOf(lines.front(), verdict, m_text.signature());
    command.address = m_peer->address;
    const qint64 provenRefusalUs = verdict.step.provenRefusalUs;
    LoggedCommand logged = command;
    if (provenRefusalUs != 0)
        commands.log.correctToRefusal(provenRefusalUs, logged);
    addTo(commands.log, logged);
    if (slot.isNamed && m_scope.key && (m_scope.databases.isEmpty() || m_scope.databases.contains(target.database))) {
        if (!m_slice.entries().empty() && nowUs - m_slice.entries().front().atUs >= traceSecond)
            closeSlice();
        addTo(m_slice, command);
    }

    CountedAccess access { m_peer->address, interned(m_name), nowUs, nowUs };
    access.outcomes[size_t(verdict.outcome)] = 1;
    OpenCommands open { .address = access.address,
        .name = access.command,
        .firstUs = nowUs,
        .lastUs = nowUs,
        .stepShape = command.stepShape,
        .outcome = verdict.outcome,
        .isOpenAttempt = verdict.isOpenAttempt };
    if (provenRefusalUs != 0)
        commands.accesses.correctToRefusal(provenRefusalUs, access);
    commands.accesses.add(std::move(access), slot.isNamed ? mostAccessRowsOfNamedKey : mostAccessRows);
    if (verdict.isLock)
        commands.openOutcomes.add(std::move(open), step, { commands.holds, commands.accesses, commands.log });

    if (verdict.grantedUs > 0) {
        commands.leaseUs = verdict.grantedUs;
        commands.leaseCommand = interned(m_text.leaseCommand().empty() ? m_name : m_text.leaseCommand());
        commands.isLeaseFromScript = lines.size() > 1 && !m_text.leaseCommand().empty();
    }
    measure(slot);
}

/// An expiry, a flush or a reading may be the last thing that happens to a key.
void CommandRecorder::takeEventsWithoutCommands()
{
    for (const auto& [id, key] : m_keys.all()) {
        if (key.trace.holdEvents().empty() || !m_slots.contains(id))
            continue;

        Slot& slot = writableSlot({ id }, 0);
        std::vector<HoldEvent>& events = m_keys.find(id)->trace.holdEvents();
        KeyCommands& commands = *slot.commands;
        for (const HoldEvent& event : events)
            commands.holds.take(event);
        commands.openOutcomes.followSteps(events, { commands.holds, commands.accesses, commands.log });
        events.clear();
        measure(slot);
    }
    if (m_bytes > m_budget)
        limitMemory();
}

void CommandRecorder::measure(Slot& slot)
{
    const KeyCommands& commands = *slot.commands;
    m_bytes -= slot.bytes;
    slot.bytes = bytesPerCommandSlot + commands.log.approximateBytes() + commands.accesses.approximateBytes()
        + commands.holds.approximateBytes() + commands.openOutcomes.approximateBytes();
    m_bytes += slot.bytes;
}

void CommandRecorder::closeSlice()
{
    qint64 total = m_followed.isEmpty() ? 0 : m_followed.constLast().total;
    for (const LoggedCommand& entry : m_slice.entries()) {
        total += entry.omittedBefore + entry.count;
        m_followed.append({ entry, total });
    }
    m_slice = {};
    m_followed.remove(0, std::max<qsizetype>(m_followed.size() - mostFollowedCommands, 0));
}

int CommandRecorder::importanceOf(quint64 id, const Slot& slot) const
{
    const auto importanceOfKey = [this](quint64 keyId) {
        const auto found = m_keys.all().find(keyId);
        if (found == m_keys.all().end())
            return 0;
        const TracedKey& key = found->second;
        if (!key.trace.mistakes().isEmpty() || key.trace.usage().errors() > 0)
            return contendedCommandsImportance + 1;
        if (key.trace.waits().refusalsOnHold() > 1 || !key.trace.waits().polls().all().empty())
            return contendedCommandsImportance;
        if (key.isSought || key.trace.waits().failedAttempts() > 0)
            return 3;
        return key.isLock() ? (key.trace.holds().empty() ? 1 : 2) : 0;
    };

    if (slot.isNamed)
        return contendedCommandsImportance + 2;
    int importance = std::max(importanceOfKey(id), m_loops.all().contains(id) ? contendedCommandsImportance : 0);
    for (const quint64 member : m_keys.membersOf(id))
        importance = std::max(importance, importanceOfKey(member));
    return importance;
}

void CommandRecorder::limitMemory()
{
    // Contended keys are used in turn, so dropping the least recently used would leave all of them incomplete.
    std::vector<std::tuple<int, qint64, quint64>> ranks;
    ranks.reserve(m_slots.size());
    for (const auto& [id, slot] : m_slots) {
        const int importance = importanceOf(id, slot);
        const bool isContended = importance >= contendedCommandsImportance;
        ranks.emplace_back(importance, isContended ? -slot.commands->sinceUs : slot.commands->lastUs, id);
    }

    // Only a quarter is dropped, so a heap is cheaper than sorting.
    std::make_heap(ranks.begin(), ranks.end(), std::greater());
    for (auto end = ranks.end(); m_bytes > m_budget / 4 * 3; --end) {
        std::pop_heap(ranks.begin(), end, std::greater());
        const auto dropped = m_slots.extract(std::get<quint64>(*(end - 1)));
        m_bytes -= dropped.mapped().bytes;
        m_dropped.insert(dropped.key());
    }

    // Checking each entry every time would cost as much as the ranking.
    if (m_dropped.size() > 2 * (m_keys.all().size() + m_loops.all().size()))
        std::erase_if(m_dropped, [this](quint64 id) { return !isFollowed(id); });
}

NodeActivity CommandRecorder::snapshot(qint64 nowUs, bool isFinal)
{
    if (!m_slice.entries().empty() && (isFinal || nowUs - m_slice.entries().front().atUs >= traceSecond))
        closeSlice();
    takeEventsWithoutCommands();

    NodeActivity activity { .firstUs = m_firstUs,
        .nowUs = nowUs,
        .followed = m_followed,
        .clients = m_clients,
        .clientsListedUs = m_clientsListedUs,
        .ownAddresses = m_ownAddresses,
        .mayIncludeLockscope = m_isOwnAnonymous || (!m_clients && !m_ownAddresses.isEmpty()) };
    activity.keys.reserve(std::max(m_slots.size(), m_keys.all().size()));
    for (auto& [id, slot] : m_slots) {
        slot.isInSnapshot = true;
        activity.keys.emplace_back(id, slot.commands);
    }
    for (const auto& [id, key] : m_keys.all()) {
        if (key.member.isEmpty() && !m_slots.contains(id) && !m_dropped.contains(id))
            activity.keys.emplace_back(id, nullptr);
    }
    return activity;
}

} // namespace lockscope
