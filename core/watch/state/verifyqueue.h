// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/hashedkey.h"
#include "families/structurereader.h"
#include "watch/load/loadbudget.h"
#include "watch/scanning/keyreading.h"
#include "watch/serverclock.h"
#include "watch/state/readplanner.h"
#include "watch/state/readscreen.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <array>
#include <deque>
#include <span>
#include <vector>

namespace lockscope {

/// The keys that have to be read: each once, however often it changed; urgent ones first. A change that comes in while
/// a read is in flight has the key read again, for only a read sent after an event is surely not older than it.
/// GETRANGE and PTTL are two commands of one write: they are torn only where a foreign write to that key falls between
/// two reads of the server's input buffer. A notification or the next reading then puts it right; wrapping each pair in
/// MULTI would double the commands. What answers WRONGTYPE is asked what it is, and then read by its type; of a known
/// lock the type is known, and one round is enough.
class VerifyQueue final : public QObject {
    Q_OBJECT
public:
    enum class Priority : quint8 {
        Urgent, ///< a deadline has passed, or somebody asked for this key
        Normal, ///< a notification named it
        Visible, ///< on screen, or a new name whose change was dropped; from here on within the budget
        Changed, ///< a notification named it, and nothing speaks for a lock
        Flood, ///< the same, among many changes of similar names
        Unknown, ///< found by a pass
        Background, ///< known, and to be read again: a fair share of the budget
    };
    using ReadingHandler = UniqueFunction<void(const KeyReading&, const ChangeHints&)>;

    /// `connection` must be destroyed first or outlive this object's last use, `budget` outlives it; `handler` gets
    /// every reading.
    VerifyQueue(Connection& connection, const Clock& clock, LoadBudget& budget, ReadingHandler handler,
        QObject* parent = nullptr);

    /// Only keys that the operator named may have long tokens; of others so much is read that a token can be told from
    /// text.
    void setExplicitMatch(bool explicitMatch) { m_explicitMatch = explicitMatch; }
    /// Whether CLIENT NO-TOUCH is on, so that an idle time can be read again.
    void setKeepsIdleTimes(bool keeps) { m_keepsIdleTimes = keeps; }
    /// The type to ask for first. Other: ask for the type and the size. Without a lookup, every key is tried as a
    /// string.
    using TypeLookup = UniqueFunction<KeyType(QByteArrayView, const ChangeHints&)>;
    void setTypeLookup(TypeLookup lookup) { m_knownType = std::move(lookup); }
    using NameTest = UniqueFunction<bool(QByteArrayView)>;
    /// Whether a key is a known lock. Other keys are asked for their idle time before they are read; none without it.
    void setKnownTest(NameTest test) { m_isKnown = std::move(test); }
    /// Whether a key of this name may have a long token, too.
    void setNameTest(NameTest test) { m_isLockName = std::move(test); }
    /// Called with the keys whose reads will be sent or answered next. The views are valid during the call.
    using Prefetch = UniqueFunction<void(std::span<const QByteArrayView>)>;
    void setPrefetch(Prefetch prefetch) { m_prefetch = std::move(prefetch); }
    /// Gets the readings that cancel() has outdated, which the main handler does not get.
    void setCancelledHandler(ReadingHandler handler) { m_cancelledHandler = std::move(handler); }
    /// Null: every key is read. Not owned.
    void setScreen(ReadScreen* screen) { m_screen = screen; }
    /// Null: every read includes the value. Not owned.
    void setPlanner(ReadPlanner* planner) { m_planner = planner; }
    /// Whether OBJECT IDLETIME has failed on this connection: an LFU policy, an ACL or a proxy.
    [[nodiscard]] bool isIdleTimeRefused() const { return m_idleRefused; }
    void retryIdleTime() { m_idleRefused = false; }
    [[nodiscard]] LoadBudget& budget() { return m_budget; }
    /// The key that tells what this one is (FamilyRegistry::tellingKey()), empty for most.
    using TellingKey = UniqueFunction<QByteArray(const KeySample&)>;
    void setTellingKey(TellingKey tellingKey) { m_tellingKey = std::move(tellingKey); }
    [[nodiscard]] QByteArray tellingKey(const KeySample& sample)
    {
        return m_tellingKey ? m_tellingKey(sample) : QByteArray();
    }
    [[nodiscard]] ServerClock& serverClock() { return m_serverClock; }
    [[nodiscard]] const ServerClock& serverClock() const { return m_serverClock; }

    /// `asking`: each command goes behind ASKING, for the key's slot is only being imported.
    void request(QByteArrayView key, Priority priority, const ChangeHints& hints, bool asking = false);
    /// A final event of this key arrived: what is queued is dropped, what is in flight will be ignored.
    void cancel(QByteArrayView key);
    /// Forgets everything; answers still to come are ignored.
    void clear();

    [[nodiscard]] bool contains(QByteArrayView key) const;
    /// Whether the server announced a change of this key that has not been read yet.
    [[nodiscard]] bool hasUnreadChange(QByteArrayView key) const;
    /// Returns a copy of hasUnreadChange() as it is now, which may outlive the queue. It compares only hashes, so in
    /// very rare cases it also accepts another key.
    [[nodiscard]] std::function<bool(QByteArrayView)> unreadChanges() const;
    [[nodiscard]] size_t backlog() const { return size_t(m_index.size()); }
    /// How many keys of this priority wait, or a few more.
    [[nodiscard]] size_t waiting(Priority priority) const { return m_queues[size_t(priority)].size(); }
    /// How many changes fell on a key that was waiting to be read, or being read, already.
    [[nodiscard]] quint64 merged() const { return m_merged; }
    /// How many of them were requested by a pass.
    [[nodiscard]] size_t passBacklog() const { return m_passBacklog; }

Q_SIGNALS:
    void passBacklogShrunk(); ///< at most once for each batch

private:
    struct Entry {
        KeyReading reading; ///< so far
        SteadyTime idleAskedAt {}; ///< when `reading.idleSeconds` was last asked for
        ChangeHints hints; ///< up to the moment the read was sent
        ChangeHints later; ///< what came in since
        quint32 ticket = 0; ///< changes with every use: tells old queue places and late answers apart
        Priority priority = Priority::Background;
        bool ofPass = false; ///< a pass waits for its next answer
        bool first = false; ///< of its batch: its answer tells the round trip
        quint8 torn = 0; ///< how often it changed under our hands
        bool inFlight = false;
        bool optional = false; ///< sent within the budget
        bool again = false;
        bool ignored = false;
        bool asking = false;
        bool idleFailed = false;
        ReadPlan plan; ///< of the read in flight
    };
    struct Place {
        quint32 entry;
        quint32 ticket;
    };

    [[nodiscard]] quint32 newEntry(QByteArrayView key);
    void enqueue(quint32 index);
    void dropStalePlaces(std::deque<Place>& places) const;
    void giveRoomBack();
    void forgetEntries();
    void schedule();
    void pump();
    [[nodiscard]] bool takeNext(Priority priority, quint32& index);
    /// Sends at most `most` keys of this priority; returns how many.
    int sendFrom(Priority priority, int most);
    [[nodiscard]] int shareOf(int allowed, int turns) const;
    void sendWithinBudget(int allowed);
    void pumpWithinBudget();
    [[nodiscard]] bool isWaiting(Priority priority) const { return waiting(priority) > 0; }
    void prefetchFirstOf(const std::deque<Place>& places);
    void prefetchForReplies();
    void send(quint32 index);
    void sendScreening(quint32 index);
    void receiveScreening(quint32 index, const KeyKind& kind);
    void sendRead(quint32 index, KeyType type, qint64 bytes = -1);
    void sendIdleRead(quint32 index, qint32 KeyReading::*result);
    void sendTtlRead(quint32 index);
    void receiveTtlCheck(quint32 index);
    void sendStringRead(quint32 index);
    void sendKindRead(quint32 index);
    void sendStructureRead(quint32 index, KeyType type, qint64 bytes = -1);
    [[nodiscard]] Entry* awaited(quint32 index, quint32 ticket);
    void receiveValue(quint32 index, quint32 ticket, const Result<ReplyView>& reply);
    void receiveTtl(quint32 index, quint32 ticket, const Result<ReplyView>& reply);
    void receiveKind(quint32 index, const KeyKind& kind);
    void receiveStructure(quint32 index, KeyType type, StructureReading structure);
    void checkIdleTime(quint32 index);
    void finishOrAsk(quint32 index);
    void finishWithJob(quint32 index);
    void finish(quint32 index, KeyReading::Outcome outcome);
    void servePass(Entry& entry);
    void release(quint32 index);

    Connection& m_connection;
    const Clock& m_clock;
    LoadBudget& m_budget;
    ReadingHandler m_handler;
    ReadingHandler m_cancelledHandler;
    QTimer m_pumpTimer;
    QTimer m_budgetTimer;
    std::deque<Entry> m_entries; // a vector would move a full backlog in one turn when it grows
    std::vector<quint32> m_free;
    QHash<HashedKey, quint32> m_index;
    std::array<std::deque<Place>, size_t(Priority::Background) + 1> m_queues;
    quint32 m_lastTicket = 0;
    std::deque<Place> m_sent; // in the order of sending, which is nearly that of the replies
    size_t m_prefetchedReplies = 0;
    Prefetch m_prefetch;
    TypeLookup m_knownType;
    ReadScreen* m_screen = nullptr;
    ReadPlanner* m_planner = nullptr;
    NameTest m_isKnown;
    NameTest m_isLockName;
    TellingKey m_tellingKey;
    ServerClock m_serverClock;
    int m_neededInFlight = 0; ///< keys that events and deadlines bring
    int m_optionalInFlight = 0; ///< those within the budget
    int m_turn = 0;
    size_t m_passBacklog = 0;
    quint64 m_merged = 0;
    bool m_explicitMatch = false;
    bool m_keepsIdleTimes = false;
    bool m_memoryRefused = false; ///< MEMORY USAGE, on this link
    bool m_idleRefused = false; ///< OBJECT IDLETIME, on this connection
    bool m_passShrunk = false;
};

} // namespace lockscope
