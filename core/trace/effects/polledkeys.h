// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/evidence/tracerequest.h"
#include "locks/keysample.h"
#include "trace/effects/commandeffects.h"

#include <string>
#include <unordered_map>

namespace lockscope {

/// Requests of one kind since the last change. Times are microseconds of the server's clock.
struct PollTally {
    PollKind kind = PollKind::Read;
    qint64 count = 0;
    qint64 firstUs = 0;
    qint64 lastUs = 0;
    std::string command {}; ///< the latest, as sent
    bool hasNxOption = false; ///< of that command
    std::vector<PeerRef> peers {}; ///< the first few
    bool hasMorePeers = false;
};

/// A key that was requested repeatedly. It keeps hashes of values and members, and never their bytes. Times are
/// microseconds of the server's clock.
struct PolledEntry {
    enum class State : quint8 { Unread, Present, Missing, Unreadable };
    /// A member that requests have named since it was last written.
    struct NamedMember {
        quint64 id = 0;
        bool wasAdded = false; ///< it is known to exist
        qint64 credit = 0; ///< how many requests for other members it survives
        PollTally tally {};
    };
    /// A member that every reading has shown with the same value or score.
    struct LastingMember {
        quint64 id = 0;
        quint64 contentId = 0;
        qint64 timeMs = 0; ///< 0 unless it stores a past time
    };
    /// All that a change of the whole key discards.
    struct Spell {
        State state = State::Unread;
        KeyType type = KeyType::Other;
        qint64 sinceUs = 0;
        qint64 presentUs = 0; ///< the first reading that found the key
        qint64 expiresUs = traceNever;
        qint64 idleSeconds = -1; ///< at `presentUs`
        std::array<PollTally, 4> tallies {}; ///< by PollKind
        std::vector<NamedMember> named {};
        std::vector<LastingMember> lasting {};
        qint64 contentUs = 0; ///< the reading with which `lasting` began
        bool hasLasted = false; ///< a later reading has confirmed `lasting`
        bool mayHaveOtherMembers = false; ///< a command may have added or removed some
        bool isReadingDue = true;
        bool hasOwnIdleTime = false;
        quint64 swappedId = 0; ///< the value of the latest GETSET
        qint64 balance = 0; ///< increments minus decrements that may yet be undone
        qint64 unbalancedUs = 0;
    };

    QByteArray key;
    qint32 database = 0;
    size_t pool = 0;
    quint64 shape = 0;
    qint64 score = 0; ///< requests since the last change, including those before the key was followed
    qint64 requestedUs = 0; ///< of the latest reading
    bool hasChanged = false;
    Spell spell {};

    /// The most telling requests that clients have kept sending, in a trace of that length; null if there are none.
    [[nodiscard]] const PollTally* steadyRequests(qint64 nowUs, qint64 tracedUs) const;
};

/// Finds the keys that clients keep asking for, and that do not change, whatever their names. A fixed table counts the
/// requests for all keys, and only the most requested keys get an entry. Each kind of request and each form of name has
/// a limit of its own, so that a cache cannot displace a key that is polled rarely. No I/O. Not thread-safe.
class PolledKeys {
public:
    enum class Sender : quint8 { Application, Lockscope, Unknown };
    struct Reading {
        QByteArray key;
        qint32 database = 0;
        KeyType contentType = KeyType::Other; ///< Other: the content is not wanted
    };

    static constexpr size_t mostEntriesInPool = 1024;
    static constexpr size_t poolCount = 5; ///< one for each PollKind, and one for the keys that fit the query
    static constexpr size_t mostEntries = poolCount * mostEntriesInPool;
    static constexpr int mostReadMembers = 16;
    /// Before Redis 7.4, all keys with the same integer of up to so many digits share one idle time.
    static constexpr int longestSharedValue = 4;

    /// `scope` outlives this object.
    PolledKeys(const TraceScope& scope, std::function<Sender(const TracePeer&)> senderOf);

    /// Every command, in order. For a step of a script, `peer` is the caller.
    void take(const MonitorLine& line, const PeerRef& peer);
    /// The few keys that should be read now.
    [[nodiscard]] std::vector<Reading> takeDueReadings(qint64 nowUs);
    /// `sample` is null if the key does not exist. `idleSeconds` is -1 if it is unknown.
    void applyReading(quint64 keyId, const KeySample* sample, bool hasContent, qint64 idleSeconds, qint64 readUs);
    /// The user may not read this key.
    void refuseReading(quint64 keyId);
    /// Discards all requests, because commands may have been missed.
    void clear();

    /// By traceKeyId(); at most mostEntries.
    [[nodiscard]] const std::unordered_map<quint64, PolledEntry>& all() const { return m_entries; }

private:
    struct Request {
        PollKind kind = PollKind::Read;
        qint32 database = 0;
        quint64 keyId = 0;
        quint64 memberId = 0; ///< 0: the whole key
        bool addsMember = false; ///< it is refused only if that member exists
        bool isInScript = false;
    };
    struct ScriptUse {
        Request request {};
        std::string key {};
        bool isAsked = false;
        bool testsVacancy = false;
        bool setsTtl = false;
        bool isWritten = false;
        int additions = 0; ///< that the script has not undone
    };
    /// Entries that compete for a limited number of places.
    struct Contest {
        std::vector<quint64> ids {};
        qint64 leastScore = 0; ///< that a further key needs
    };
    struct Sighting {
        quint16 print = 0;
        quint16 count = 0;
    };

    void takeEffect(const MonitorLine& line, const CommandEffect& effect);
    [[nodiscard]] ScriptUse* useOf(const Request& request, std::string_view key);
    void takeStep(const MonitorLine& line, const CommandEffect& effect, const Request& request, bool asks);
    void endScript();
    void noteRequest(const Request& request, std::string_view key);
    void noteWrite(const MonitorLine& line, const CommandEffect& effect, const Request& request);
    void noteCount(PolledEntry& entry, int change);
    void count(PollTally& tally, PollKind kind) const;
    [[nodiscard]] bool isAdded(const Request& request) const;
    [[nodiscard]] bool isFromApplication(const Request& request) const;
    [[nodiscard]] PolledEntry* find(quint64 keyId);
    [[nodiscard]] Sighting& sightingOf(quint64 keyId);
    [[nodiscard]] PolledEntry* admit(const Request& request, std::string_view key);
    void dropWeakerHalf(Contest& contest);

    const TraceScope& m_scope;
    const std::function<Sender(const TracePeer&)> m_senderOf;
    std::vector<Sighting> m_sightings; // by a hash of the key; a later key replaces an earlier one
    std::unordered_map<quint64, PolledEntry> m_entries;
    std::array<Contest, poolCount> m_pools;
    std::unordered_map<quint64, Contest> m_shapes; // only those with entries
    std::vector<CommandEffect> m_effects; // of the current line
    qint64 m_selectedUs = 0;
    int m_refusedReadings = 0;

    // The latest command of a client.
    PeerRef m_peer;
    std::string m_command;
    MonitorVerb m_verb = MonitorVerb::Other;
    qint64 m_nowUs = 0;
    std::array<ScriptUse, 16> m_uses; // reused; the first m_useCount are current
    size_t m_useCount = 0;
    bool m_hasScriptWritten = false; // beyond `m_uses`
};

} // namespace lockscope
