// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/effects/scriptcall.h"

namespace lockscope {

/// Receives what an EffectReader finds.
class EffectSink {
public:
    /// Returns true if the effect is something that a blocked thread does: a retry, a renewal or a look at a lock.
    virtual bool onEffect(const LockEffect& effect) = 0;
    /// A client blocks on a list in the database `listDatabase`, or else subscribes to a channel. `untilUs` is
    /// traceNever without a timeout. Returns true if the client waits for a lock.
    virtual bool onPark(const PeerRef& peer, std::string_view name, std::optional<qint32> listDatabase, qint64 untilUs)
        = 0;
    /// Every command. For a step of a script, `peer` is the caller.
    virtual void onCommand(const MonitorLine& line, const PeerRef& peer) = 0;
    virtual void onUnsubscribe(const PeerRef& peer, std::string_view channel) = 0;
    /// The state of every key has become unknown. `flushed`: a database whose keys a client has removed, if any.
    virtual void onFlush(std::optional<qint32> flushed) = 0;
    virtual void onPing(std::string_view message) = 0;
    [[nodiscard]] virtual TracedLock::State stateOf(quint64 keyId) = 0;

protected:
    ~EffectSink() = default;
};

/// Translates the MONITOR lines of one server into lock effects, taking scripts and transactions into account. No I/O.
/// Not thread-safe.
class EffectReader {
public:
    /// Both references outlive the reader.
    EffectReader(EffectSink& sink, PeerTable& peers);

    void read(const MonitorLine& line);
    /// Invalidates what a damaged command could have changed. `line` has the arguments before the damage.
    void readDamaged(const MonitorLine& line);
    /// Completes the current script call. A call otherwise ends only when the next command arrives.
    void endScript();
    /// Whether several scripts were called on keys, but the input never showed a command that a script ran.
    [[nodiscard]] bool areScriptsOpaque() const { return !m_hasSeenSteps && m_opaqueCalls > 2; }
    /// Whether a command that can change keys had more of them than are analyzed.
    [[nodiscard]] bool hasSkippedKeys() const { return m_hasSkippedKeys; }

private:
    void beginScript(const MonitorLine& line, const PeerRef& peer);
    void readScriptStep(const MonitorLine& line);
    void readUnwatch(const MonitorLine& line, const PeerRef& peer);
    void invalidate(const MonitorLine& line, std::string_view key);

    // These return true unless the command is application work.
    [[nodiscard]] bool readCommand(const MonitorLine& line, const PeerRef& peer);
    [[nodiscard]] bool readKeyCommand(const MonitorLine& line, const PeerRef& peer);
    [[nodiscard]] bool readWait(const MonitorLine& line, const PeerRef& peer);
    bool send(LockEffect& effect);
    [[nodiscard]] bool sendJointAttempts();

    EffectSink& m_sink;
    PeerTable& m_peers;
    std::vector<CommandEffect> m_effects; // of the current line
    std::vector<LockEffect> m_jointAttempts;
    ScriptCall m_script;
    PeerRef m_caller; // null outside a script call
    bool m_hasSeenSteps = false;
    bool m_hasSkippedKeys = false;
    qint64 m_opaqueCalls = 0;
};

} // namespace lockscope
