// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/lockeffect.h"
#include "trace/monitorparser.h"

#include <string>

namespace lockscope {

/// Receives what an EffectReader finds.
class EffectSink {
public:
    /// Returns true if the effect is something that a blocked thread does: a retry, a renewal or a look at a lock.
    virtual bool onEffect(const LockEffect& effect) = 0;
    /// A client blocks on a list or subscribes to a channel. `untilUs` is traceNever without a timeout. Returns true if
    /// the client waits for a lock.
    virtual bool onPark(const PeerRef& peer, std::string_view name, bool isSubscription, qint64 untilUs) = 0;
    virtual void onUnsubscribe(const PeerRef& peer, std::string_view channel) = 0;
    virtual void onFlush() = 0;
    virtual void onPing(std::string_view message) = 0;

protected:
    ~EffectSink() = default;
};

/// Translates the MONITOR lines of one server into lock effects. It classifies a script by the commands that the script
/// ran, never by its text or hash. No I/O. Not thread-safe.
class EffectReader {
public:
    /// Both references outlive the reader.
    EffectReader(EffectSink& sink, PeerTable& peers);

    void read(const MonitorLine& line);
    /// Completes the current script call. A call otherwise ends only when the next command arrives.
    void endScript();

private:
    /// What the current script did to one key.
    struct KeyUse {
        std::string key;
        quint64 keyId = 0;
        qint32 database = 0;
        KeyType type = KeyType::String;
        std::string token; ///< that the script wrote, removed or looked up
        qint64 expiresUs = traceNever;
        int memberReads = 0;
        bool readsValue = false;
        bool testsVacancy = false;
        bool readsTtl = false;
        bool attempts = false;
        bool writes = false;
        bool removesMember = false;
        bool deletes = false;
        bool setsTtl = false;
    };

    void beginScript(const MonitorLine& line, const PeerRef& peer);
    void readScriptStep(const MonitorLine& line);
    void readMemberStep(const MonitorLine& line, KeyUse& use);
    void chooseMember(KeyUse& use, std::span<const std::string_view> candidates) const;
    [[nodiscard]] KeyUse* useOf(const MonitorLine& line, std::string_view key);
    [[nodiscard]] bool isScriptArgument(std::string_view value) const;
    [[nodiscard]] std::string_view likeliestToken() const;
    [[nodiscard]] bool report(const KeyUse& use);

    /// These return true unless the command is application work.
    [[nodiscard]] bool readCommand(const MonitorLine& line, const PeerRef& peer);
    [[nodiscard]] bool readKeyCommand(const MonitorLine& line, const PeerRef& peer);
    [[nodiscard]] bool readSet(const MonitorLine& line, LockEffect& effect);
    [[nodiscard]] bool readWait(const MonitorLine& line, const PeerRef& peer);
    bool send(LockEffect& effect, LockEffect::Kind kind, std::string_view key);

    EffectSink& m_sink;
    PeerTable& m_peers;

    // The current script call.
    PeerRef m_caller;
    qint64 m_callUs = 0;
    bool m_hasSteps = false;
    bool m_hasNumber = false;
    std::vector<quint64> m_argumentIds;
    std::vector<std::string> m_candidates; // reused; the first m_candidateCount are current
    size_t m_candidateCount = 0;
    std::vector<KeyUse> m_uses; // reused; the first m_useCount are current
    size_t m_useCount = 0;
};

} // namespace lockscope
