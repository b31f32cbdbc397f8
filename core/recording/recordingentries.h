// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/slottable.h"
#include "families/publictoken.h"
#include "locks/status/watchstatus.h"
#include "recording/packedbytes.h"
#include "recording/recordedlock.h"
#include "recording/recordedreplication.h"
#include "recording/recordedscope.h"
#include "recording/segmentdigest.h"
#include "recording/segmentholders.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <limits>

namespace lockscope {

// What the stream of a segment says, entry by entry; recordingentries.cpp defines the bytes.

/// Whether a LockEvent or RecordedEvent is the start of a hold that ended before its holder could be read.
template <typename Event> [[nodiscard]] bool beginsUnreadHold(const Event& event)
{
    return event.unread && (event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found);
}

/// What becomes of tokens on their way into a recording. This one is for those that a watch tells; one thread.
class TokenSource {
public:
    /// `prefixBytes`: RecordingOptions::tokenPrefix.
    explicit TokenSource(int prefixBytes = 0)
        : m_prefixBytes(prefixBytes)
    {
    }
    virtual ~TokenSource() = default;
    Q_DISABLE_COPY_MOVE(TokenSource)
    /// 0 for a secret.
    [[nodiscard]] virtual TokenPrint printOf(const PublicToken& token);
    /// What may be kept of its holder.
    [[nodiscard]] virtual RecordedHolder holderOf(const PublicToken& token);

private:
    const int m_prefixBytes;
    QByteArray m_lastToken; // most are asked for twice
    TokenPrint m_lastPrint = 0;
};

/// Writes entries. Time is that of the recording's clock and never goes back. One thread.
class EntryWriter {
public:
    /// Of a longer key and of more holders only the first are kept, so that no entry is larger than a chunk.
    static constexpr qsizetype mostKeyBytes = 4096;
    static constexpr size_t mostHolders = 256;
    static constexpr qsizetype mostStatusBytes = 16 * 1024;

    /// Takes some whole entries; at most segmentfile::mostChunkBytes.
    using Sink = std::function<void(QByteArrayView entries)>;
    /// `tokens` outlives it.
    EntryWriter(TokenSource& tokens, Sink sink)
        : m_tokens(tokens)
        , m_sink(std::move(sink))
    {
    }

    /// What follows is understood without what came before.
    void restart(qint64 nowMs);
    void setTime(qint64 nowMs); ///< earlier than before: as before
    [[nodiscard]] qint64 nowMs() const { return m_nowMs; }
    void status(const WatchStatus& status); ///< nothing where it says what the last one said
    void name(quint32 slot, const RecordedName& name);
    /// The record of a slot that was named, as far as it differs from `before` (null: all of it). `now`: the present on
    /// the records' clock.
    void lock(const LockRecord& record, const LockRecord* before, SteadyTime now);
    void gone(quint32 slot);
    /// Of a slot that was named; not for gaps.
    void event(const LockEvent& event);
    void gap(const RecordedGap& gap);
    void clockSet(qint64 byMs); ///< the wall clock was put forward by so much, or back
    void scope(const RecordedScope& scope);
    void damage(); ///< in an export: the rest of the source's segment could not be read
    void stateEnds(); ///< everything that lived at the segment's start has been told

    void flush(); ///< hands the sink what it does not have yet
    /// For SegmentWriter::appendDigest(): what has been written since restart(). No entry may follow in that segment.
    [[nodiscard]] QByteArray takeDigest();

private:
    void begin(quint8 tag);
    void outlineTime();
    void outlineEntry();
    [[nodiscard]] bool repeatsOutlinedStatus(WatchStatus status);
    [[nodiscard]] quint64 textNumber(const QByteArray& text);
    void tell(const PublicToken& token);
    void tellTracedClient(const LockRecord& record);
    void writeLength(const LockEvent& event);
    void writeHolder(TokenPrint print, const RecordedHolder& holder);
    void optionalTime(bool isKnown, SteadyTime time, SteadyTime now);
    void extras(const LockRecord& record, quint64 fields, SteadyTime now);

    TokenSource& m_tokens;
    const Sink m_sink;
    BytePacker m_out;
    qint64 m_nowMs = 0;
    QHash<QByteArray, quint64> m_texts;
    QSet<TokenPrint> m_told; // holders
    QHash<TokenPrint, QString> m_tracedClients;
    QByteArray m_status;
    RecordedReplication m_replication;
    DigestMaker m_digest;
    qsizetype m_entryStart = 0; // of the last entry in m_out
    qint64 m_outlinedMs = 0; // the time at the end of the digest's outline
    QByteArray m_outlinedStatus;
};

class EntryReader;

/// Is told what the entries say, in their order. By default nothing happens.
class EntryReceiver {
public:
    virtual ~EntryReceiver() = default;
    virtual void onStatus(const WatchStatus& /*status*/) { }
    /// Whether locks of this name are to be told of; the others cost little. Its key ends with the call.
    [[nodiscard]] virtual bool wants(const RecordedName& /*name*/) { return true; }
    /// Another tenant. `isSame`: it has the name of the one before.
    virtual void onName(quint32 /*slot*/, bool /*isSame*/) { }
    virtual void onLock(quint32 /*slot*/) { } ///< its record has changed
    virtual void onGone(quint32 /*slot*/) { } ///< and is the last one still
    virtual void onEvent(const RecordedEvent& /*event*/) { }
    virtual void onGap(const RecordedGap& /*gap*/) { }
    virtual void onClockSet(qint64 /*byMs*/) { }
    virtual void onStateEnds() { }
    virtual void onTime(qint64 /*nextMs*/) { } ///< before the reader's time advances
    virtual void onScope(const RecordedScope& /*scope*/) { }
    virtual void onDamage() { } ///< the rest of the segment is lost
};

/// Reads the entries of one segment from its start, out of bytes that may be anybody's. One thread.
class EntryReader {
public:
    explicit EntryReader(EntryReceiver& receiver)
        : m_receiver(receiver)
    {
    }
    /// Some whole entries, until one is later than `untilMs`. False: they are damaged; what was told is good.
    [[nodiscard]] bool read(QByteArrayView entries, qint64 untilMs = std::numeric_limits<qint64>::max());
    /// As read(), but stops at the end of the segment's initial state.
    [[nodiscard]] bool readState(QByteArrayView entries);
    [[nodiscard]] bool hasState() const { return m_hasState; } ///< the initial state has been read
    [[nodiscard]] bool isPast() const { return m_isPast; } ///< an entry was later than `untilMs`

    [[nodiscard]] qint64 nowMs() const { return m_nowMs; }
    [[nodiscard]] const RecordedName& nameOf(quint32 slot) { return m_slots.at(slot).name; }
    [[nodiscard]] const RecordedLock& lockIn(quint32 slot) { return m_slots.at(slot).lock; }
    /// Null where its token tells nothing. The pointer is valid until the next call.
    [[nodiscard]] const RecordedHolder* holderOf(TokenPrint token) { return m_holders.find(token); }
    [[nodiscard]] bool knowsHolders() const { return !m_holders.isEmpty(); }
    /// `visitor(slot, name, lock)` for all that are live.
    template <typename Visitor> void eachLive(const Visitor& visitor)
    {
        m_tenants.each([&](quint32 slot, Tenant tenant) {
            if (tenant == Tenant::Live)
                visitor(slot, m_slots.at(slot).name, m_slots.at(slot).lock);
        });
    }

private:
    struct Slot {
        RecordedLock lock;
        RecordedName name;
    };
    enum class Tenant : quint8 { None, Unwanted, Gone, Live };

    [[nodiscard]] bool readEntry(ByteUnpacker& in, qint64 untilMs);
    [[nodiscard]] Tenant* tenantOf(quint64 slot); ///< null: none
    [[nodiscard]] bool readName(ByteUnpacker& in);
    void readHolder(ByteUnpacker& in);
    [[nodiscard]] bool readDescription(quint8 tag, ByteUnpacker& in);
    [[nodiscard]] bool readLock(ByteUnpacker& in);
    void readFields(ByteUnpacker& in, RecordedLock& lock, quint64 fields);
    void readExtras(ByteUnpacker& in, RecordedLock& lock, quint64 fields);
    [[nodiscard]] bool readEvent(ByteUnpacker& in);
    [[nodiscard]] bool readGap(ByteUnpacker& in);
    [[nodiscard]] std::optional<qint64> optionalTime(ByteUnpacker& in) const;
    [[nodiscard]] const QByteArray& text(ByteUnpacker& in) const;

    EntryReceiver& m_receiver;
    qint64 m_nowMs = 0;
    bool m_isPast = false;
    bool m_hasState = false;
    quint64 m_length = 0; // for the next event, as encoded; 0: none
    std::vector<QByteArray> m_texts;
    SegmentHolders m_holders;
    SlotTable<Tenant> m_tenants; // small, so that what is skipped costs no look at the rest
    SlotTable<Slot> m_slots; // of those that are wanted
    RecordedName m_lastName; // its key is valid only while its entry is read
    RecordedLock m_unwanted; // takes what nobody wants to know
};

} // namespace lockscope
