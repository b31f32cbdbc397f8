// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/commandeffects.h"

#include <string>

namespace lockscope {

/// Reduces one script call to one effect for each key. A script is classified by the commands that it ran, never by
/// its text or hash, which only tell which calls belong to one script. Reused for all calls of a server. No I/O. Not
/// thread-safe.
class ScriptCall {
public:
    /// `line` is the EVAL, EVALSHA or FCALL.
    void begin(const MonitorLine& line);
    /// Adds a command that the script ran, with its effects.
    void addStep(const MonitorLine& line, std::span<const CommandEffect> effects);

    [[nodiscard]] bool hasSteps() const { return m_hasSteps; }
    [[nodiscard]] size_t keyCount() const { return m_useCount; }
    [[nodiscard]] bool hasMoreKeys() const { return m_hasMoreKeys; } ///< beyond keyCount(), which are not analyzed
    /// The effect on one of the keys, without a client; empty if the script did nothing to it that matters to a lock.
    /// The views are valid until the next begin().
    [[nodiscard]] std::optional<LockEffect> effect(size_t index) const;
    /// Whether the key was one of several in an MSETNX whose outcome the script does not reveal.
    [[nodiscard]] bool isJointAttempt(size_t index) const { return m_uses[index].isJoint && !m_uses[index].setsTtl; }

private:
    struct KeyFlags {
        quint64 keyId = 0;
        qint32 database = 0;
        KeyType type = KeyType::String;
        KeyType collection = KeyType::Other;
        qint64 expiresUs = traceNever;
        LockEffect::TtlRule ttlRule = LockEffect::TtlRule::Always;
        std::optional<LockEffect::Kind> conditional; ///< a command that makes its own comparison
        int memberReads = 0;
        bool readsValue = false;
        bool readsOwnMember = false; ///< one that the caller named
        bool readsArgument = false; ///< like readsOwnMember, but the member may be a number
        bool testsVacancy = false;
        bool readsTtl = false;
        bool attempts = false;
        bool attemptsMember = false;
        bool testsWholeKey = false;
        bool isJoint = false;
        bool isByDigest = false;
        bool writes = false;
        quint64 addedMember = 0; ///< the hash of one that names no holder, and that the script has not removed again
        bool removesMember = false;
        bool deletes = false;
        bool setsTtl = false;
        bool hasRejectedTtl = false; ///< see LockEffect
        bool changesMembers = false; ///< in a way that names no holder
        bool changesKey = false; ///< in a way that is not modeled
        bool hasWriteCommand = false; ///< other than the removal of a range, with which locks drop expired entries
    };
    /// What the script did to one key.
    struct KeyUse : KeyFlags {
        std::string key;
        std::string token; ///< that the script wrote, removed or looked up
        std::string expected;
        std::string member; ///< the first that the script named
        std::string companionField;
        std::string companionValue;
    };

    void addArgument(std::string_view argument);
    [[nodiscard]] KeyUse* useOf(qint32 database, std::string_view key);
    static void addKeyStep(KeyUse& use, MonitorVerb verb, const CommandEffect& step);
    void addMemberStep(KeyUse& use, MonitorVerb verb, std::span<const CommandEffect> steps) const;
    void addMemberWrite(KeyUse& use, MonitorVerb verb, std::span<const CommandEffect> steps) const;
    [[nodiscard]] std::string_view callersMember(std::span<const CommandEffect> steps) const;
    [[nodiscard]] bool isArgument(std::string_view value) const;
    [[nodiscard]] std::string_view likeliestToken() const;
    [[nodiscard]] bool isProtectedData(const KeyUse& use) const;
    [[nodiscard]] bool isReadForOtherWork(const KeyUse& use) const;
    [[nodiscard]] static std::optional<LockEffect::Kind> kindOf(const KeyUse& use, const LockEffect& effect);

    qint64 m_callUs = 0;
    bool m_hasSteps = false;
    bool m_hasIncremented = false;
    bool m_hasMoreKeys = false;
    int m_numberCount = 0;
    qint64 m_number = 0; // the last numeric argument
    quint64 m_scriptId = 0;
    std::string m_script; // the text or the SHA1; empty if it was clipped
    std::vector<quint64> m_argumentIds;
    std::array<std::string, 8> m_candidates; // for the token; the first m_candidateCount are current
    size_t m_candidateCount = 0;
    std::vector<KeyUse> m_uses; // reused; the first m_useCount are current
    size_t m_useCount = 0;
};

} // namespace lockscope
