// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/activitysnapshot.h"
#include "trace/commands/scriptlines.h"
#include "trace/effects/retryloops.h"

#include <unordered_set>

namespace lockscope {

/// Keeps the commands on the named key and on the keys that the analysis of one server follows. It has no effect on
/// findings. Memory use is bounded: the commands of the least suspect keys are dropped first. No I/O. Not thread-safe.
class CommandRecorder {
public:
    /// The references outlive this object. `budget`: bytes for all keys together. A snapshot shares the commands of
    /// each key until they change.
    CommandRecorder(
        const TraceScope& scope, TracedKeys& keys, const RetryLoops& loops, size_t budget = size_t(7) * 1024 * 1024);

    /// For MonitorParser::setWordFilter().
    [[nodiscard]] bool needsAllWords(const MonitorLine& line) const;

    // For each command, call begin(), then note() for each effect, then end(). A script call also has steps.
    void begin(const MonitorLine& line, const PeerRef& peer);
    void addStep(const MonitorLine& line);
    void note(quint64 keyId, const CommandVerdict& verdict);
    /// Does nothing for a line of a script, which ends with the next begin() or with endScript().
    void end(const MonitorLine& line);
    void endScript();

    /// `clients` is sorted by address. `listedUs`: a server time before CLIENT LIST ran.
    void setClients(const std::vector<ListedClient>& clients, qint64 listedUs);
    /// The commands so far. The caller fills in the clock offset and the names.
    [[nodiscard]] NodeActivity snapshot(qint64 nowUs, bool isFinal);
    [[nodiscard]] size_t approximateBytes() const { return m_bytes; }

private:
    struct Slot {
        std::shared_ptr<KeyCommands> commands {};
        size_t bytes = 0;
        bool isInSnapshot = false; ///< `commands` must be copied before it is changed
        bool isNamed = false;
    };
    /// A followed key that the current command uses.
    struct Target {
        quint64 id = 0;
        qint32 database = 0;
        std::string_view key {};
        bool mayChange = false;
    };

    [[nodiscard]] bool isFollowed(quint64 id) const;
    [[nodiscard]] bool isWanted(qint32 database, std::string_view key) const;
    [[nodiscard]] bool isOwn(const TracePeer& peer) const;
    void noteOwn(const QByteArray& address);
    void findTargets(const MonitorLine& line);
    void record(std::span<const MonitorLine> lines);
    [[nodiscard]] CourseStep recordStep(
        KeyCommands& commands, const Target& target, const MonitorLine& line, CommandVerdict& verdict);
    void recordOn(const Target& target, std::span<const MonitorLine> lines);
    [[nodiscard]] Slot& writableSlot(const Target& target, qint64 nowUs);
    [[nodiscard]] QByteArray interned(std::string_view text);
    void addTo(CommandLog& log, const LoggedCommand& command);
    void takeEventsWithoutCommands();
    void measure(Slot& slot);
    void closeSlice();
    [[nodiscard]] int importanceOf(quint64 id, const Slot& slot) const;
    void limitMemory();

    const TraceScope& m_scope;
    const std::optional<QByteArray> m_namedKey;
    TracedKeys& m_keys; // only their HoldEvents are changed
    const RetryLoops& m_loops;
    const size_t m_budget;
    std::unordered_map<quint64, Slot> m_slots;
    std::unordered_set<quint64> m_dropped; // followed keys that have had commands
    size_t m_bytes = 0;
    qint64 m_firstUs = 0;

    // The current command.
    PeerRef m_peer;
    ScriptLines m_script;
    std::vector<std::pair<quint64, CommandVerdict>> m_verdicts;
    std::vector<Target> m_targets;
    std::vector<WordRole> m_roles;
    std::string m_name;
    CommandText m_text;
    std::unordered_map<quint64, QByteArray> m_interned;
    StepCommands m_stepCommands;

    // The commands on TraceScope::key.
    CommandLog m_slice; // of the current second
    QList<FollowedCommand> m_followed;

    std::shared_ptr<const std::vector<ListedClient>> m_clients;
    qint64 m_clientsListedUs = 0;
    QSet<QByteArray> m_ownAddresses;
    bool m_isOwnAnonymous = false;
};

} // namespace lockscope
