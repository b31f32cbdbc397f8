// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordingentries.h"

#include "assessment/assessmenttext.h"
#include "base/bringnear.h"
#include "families/familyregistry.h"
#include "locks/fencing.h"
#include "recording/recordedrenewals.h"

#include <QCborArray>
#include <QCborMap>
#include <QCborValue>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

// These numbers are in files: none is ever given another meaning.
enum EntryTag : quint8 {
    TimeTag = 1,
    TextTag,
    NameTag,
    HolderTag,
    LockTag,
    GoneTag,
    EventTag,
    GapTag,
    StatusTag,
    ClockSetTag,
    StateEndsTag,
    // Since version 2.
    PrefixTag,
    ScopeTag,
    DamageTag,
};

enum LockField : quint64 {
    NodeField = 1 << 0,
    TokenField = 1 << 1,
    NatureField = 1 << 2, // mode, state and verdict in one byte
    ConfidenceField = 1 << 3,
    DeadlineField = 1 << 4,
    FirstSeenField = 1 << 5,
    AcquiredField = 1 << 6,
    VerifiedField = 1 << 7,
    LeaseField = 1 << 8,
    RenewalsField = 1 << 9,
    WaitersField = 1 << 10,
    HoldersField = 1 << 11,
    RhythmField = 1 << 12,
    DoubtsField = 1 << 13,
    DoubtField = 1 << 14,
    VotesField = 1 << 15,
    WholeField = 1 << 16, // what is not among the fields is as in a fresh RecordedLock
    AgeField = 1 << 17, // since version 2: idle time, and whether the acquisition time is only a bound
};
constexpr quint64 everyField = (1 << 18) - 1;
constexpr quint64 extraFields = HoldersField | RhythmField | DoubtsField | DoubtField | VotesField;

enum EventFlag : quint8 { CertainFlag = 1, TokenFlag = 2, PreviousFlag = 4, TtlFlag = 8, DetailFlag = 16 };
/// The byte that DetailFlag announces, since version 2.
enum EventDetail : quint8 {
    LossBits = 7,
    ForcedBit = 8,
    InGapBit = 16,
    UnreadBit = 32,
    FieldReleasedBit = 64,
    FieldExpiredBit = 128
};

/// A recording has one flag for an acquisition that may have been later than its recorded time.
bool isRecordedAsEarliest(const LockRecord& lock)
{
    return lock.isAcquiredAtEarliest
        || (lock.acquiredAt != unknownTime && lock.hasDeadline() && lock.mayBeSeveralHolds());
}

/// Earlier versions take an ending for that of the whole key. The ending of a field is therefore stored as the change
/// of holder that says "one of several has left", and further bits say how.
constexpr quint8 fieldKindBits = FieldReleasedBit | FieldExpiredBit;

void restoreFieldEnding(RecordedEvent& event, quint8 detail)
{
    if ((detail & fieldKindBits) == 0 || event.kind != LockEventKind::HolderChanged)
        return;
    event.kind = (detail & FieldExpiredBit) != 0 ? LockEventKind::Expired : LockEventKind::Released;
    event.token = std::exchange(event.previous, std::nullopt);
    event.isOfField = true;
}

bool readEventDetail(ByteUnpacker& in, RecordedEvent& event)
{
    const quint8 detail = in.byte();
    event.loss = LossCause(std::min<int>(detail & LossBits, int(LossCause::Flush)));
    event.forced = (detail & ForcedBit) != 0;
    event.inGap = (detail & InGapBit) != 0;
    event.unread = (detail & UnreadBit) != 0;
    restoreFieldEnding(event, detail);
    if (event.unread && event.kind == LockEventKind::Acquired)
        event.leadMs = qint64(std::min<quint64>(in.number(), quint64(maximumTtlMs)));
    return event.loss == LossCause(detail & LossBits);
}

RecordedShare readRecordedShare(ByteUnpacker& in)
{
    RecordedShare share;
    share.token = in.four();
    share.ttlMs = in.signedNumber();
    share.count = in.signedNumber();
    share.mode = LockMode(in.byte() & 3);
    return share;
}

/// Most names have the family of the previous one, and an assignment would cost two atomic operations.
void shareText(QByteArray& target, const QByteArray& text)
{
    if (target.constData() != text.constData())
        target = text;
}

/// A slot can have a new key for every hold, so the buffer of the previous key is used again if nobody shares it.
void copyName(RecordedName& kept, const RecordedName& name)
{
    kept.database = name.database;
    kept.node = name.node;
    kept.type = name.type;
    shareText(kept.family, name.family);
    if (!kept.key.isDetached() || kept.key.capacity() < name.key.size()) {
        kept.key = QByteArray(name.key.constData(), name.key.size());
        return;
    }

    kept.key.resize(name.key.size());
    std::ranges::copy(name.key, kept.key.data());
}

qint64 msBetween(SteadyTime from, SteadyTime to) { return std::chrono::duration_cast<Milliseconds>(to - from).count(); }

quint8 natureOf(const LockRecord& record)
{
    return quint8(quint8(record.mode) | quint8(record.state) << 2 | quint8(record.ownVerdict) << 5);
}

void setNature(RecordedLock& lock, quint8 nature)
{
    lock.mode = LockMode(nature & 3);
    lock.state = LockState(std::min<int>((nature >> 2) & 7, int(LockState::Minority)));
    lock.ownVerdict = Verdict(std::min<int>(nature >> 5, int(Verdict::Lock)));
}

quint64 changedFields(const LockRecord& now, const LockRecord& before)
{
    quint64 fields = 0;
    const auto note = [&fields](bool isChanged, LockField field) { fields |= isChanged ? quint64(field) : 0; };
    note(now.node != before.node, NodeField);
    note(now.hasToken != before.hasToken || now.token != before.token, TokenField);
    note(natureOf(now) != natureOf(before), NatureField);
    note(now.confidence != before.confidence, ConfidenceField);
    note(now.deadline != before.deadline, DeadlineField);
    note(now.firstSeen != before.firstSeen, FirstSeenField);
    note(now.acquiredAt != before.acquiredAt, AcquiredField);
    note(now.packedIdle != before.packedIdle || isRecordedAsEarliest(now) != isRecordedAsEarliest(before), AgeField);
    note(now.verifiedAt != before.verifiedAt, VerifiedField);
    note(now.lease != before.lease, LeaseField);
    note(recordedRenewals(now) != recordedRenewals(before), RenewalsField);
    note(now.extras->waiters != before.extras->waiters, WaitersField);
    note(now.extras->holders != before.extras->holders || now.extras->holderCount != before.extras->holderCount,
        HoldersField);
    note(now.extras->rhythm != before.extras->rhythm, RhythmField);
    note(now.extras->doubts != before.extras->doubts, DoubtsField);
    note(now.extras->doubt != before.extras->doubt, DoubtField);
    note(now.extras->votes != before.extras->votes, VotesField);
    return fields;
}

/// The TTLs and counts of the holders change with each renewal, and are not compared.
bool haveSameHolders(const LockRecord& now, const LockRecord& before)
{
    if (now.hasToken != before.hasToken || now.token != before.token || now.mode != before.mode
        || now.extras->holderCount != before.extras->holderCount)
        return false;

    const auto& holders = now.extras->holders;
    const auto& earlier = before.extras->holders;
    return holders == earlier
        || (holders && earlier && std::ranges::equal(*holders, *earlier, {}, &LockHolder::token, &LockHolder::token));
}

QCborMap mapOf(const NodeStatus& node)
{
    QCborMap map { { QStringLiteral("name"), node.name }, { QStringLiteral("link"), int(node.link) },
        { QStringLiteral("complete"), node.completeness.complete }, { QStringLiteral("member"), node.isMember },
        { QStringLiteral("flavour"), node.flavour }, { QStringLiteral("version"), node.version },
        { QStringLiteral("role"), node.role }, { QStringLiteral("listening"), int(node.listening) } };
    if (const ServerIdentity& server = node.identity; server != ServerIdentity())
        map.insert(QStringLiteral("id"),
            QCborArray { server.runId, server.replicationId, server.formerReplicationId,
                replicationStateText(server.replication) });
    return map;
}

QCborMap mapOf(const WatchStatus& status)
{
    QCborArray nodes;
    for (const NodeStatus& node : status.nodes)
        nodes.append(mapOf(node));
    QCborArray databases;
    for (const qint32 database : status.databases)
        databases.append(database);
    QCborArray leftOut;
    for (const qint32 database : status.databasesLeftOut.mid(0, 256))
        leftOut.append(database);
    // Only what limits coverage, and without details, which change every second.
    QCborArray troubles;
    for (const Error& error : status.troubles.mid(0, 32)) {
        if (const Trouble trouble = troubleOf(error); hidesLocks(trouble) || trouble == Trouble::ReadOnlyReplica)
            troubles.append(QCborArray { QString(troubleName(trouble)), error.endpoint });
    }
    QCborMap map { { QStringLiteral("nodes"), nodes }, { QStringLiteral("databases"), databases },
        { QStringLiteral("left_out"), leftOut }, { QStringLiteral("troubles"), troubles },
        { QStringLiteral("sampled"), qint64(status.sampledOut) }, { QStringLiteral("db"), status.database },
        { QStringLiteral("link"), int(status.link) },
        { QStringLiteral("why"), status.error ? status.error->detail : QString() },
        { QStringLiteral("gap"), status.gapOpen ? status.gapSinceMs : 0 }, { QStringLiteral("quorum"), status.quorum },
        { QStringLiteral("flavour"), status.serverFlavour }, { QStringLiteral("version"), status.serverVersion },
        { QStringLiteral("role"), status.serverRole }, { QStringLiteral("listening"), int(status.listening) },
        { QStringLiteral("listen"), int(status.listenChoice) }, { QStringLiteral("from"), status.followedFrom },
        { QStringLiteral("complete"), status.completeness.complete },
        { QStringLiteral("possible"), qint64(status.possible) },
        { QStringLiteral("unreadable"), qint64(status.unreadable) } };
    if (status.hasDroppedChanges)
        map.insert(QStringLiteral("dropped"), true);
    return map;
}

/// An enumerator that this version does not know is the last one that it does.
template <typename Enum> Enum enumOf(const QCborValue& value, Enum last)
{
    return Enum(std::clamp<qint64>(value.toInteger(), 0, qint64(last)));
}

NodeStatus nodeFrom(const QCborMap& map)
{
    NodeStatus node;
    node.name = map.value(QStringLiteral("name")).toString();
    node.link = enumOf(map.value(QStringLiteral("link")), LinkState::Closed);
    node.completeness.complete = map.value(QStringLiteral("complete")).toBool();
    node.isMember = map.value(QStringLiteral("member")).toBool();
    node.flavour = map.value(QStringLiteral("flavour")).toByteArray();
    node.version = map.value(QStringLiteral("version")).toByteArray();
    node.role = map.value(QStringLiteral("role")).toByteArray();
    node.listening = enumOf(map.value(QStringLiteral("listening")), ListenMode::Polling);
    const QCborArray id = map.value(QStringLiteral("id")).toArray();
    node.identity = { {}, id.at(0).toByteArray(), id.at(1).toByteArray(), id.at(2).toByteArray(),
        parseReplicationState(id.at(3).toByteArray()) };
    return node;
}

WatchStatus statusFrom(const QCborMap& map)
{
    WatchStatus status;
    for (const QCborValue& node : map.value(QStringLiteral("nodes")).toArray())
        status.nodes.append(nodeFrom(node.toMap()));
    for (const QCborValue& database : map.value(QStringLiteral("databases")).toArray())
        status.databases.append(qint32(database.toInteger()));
    status.database = qint32(map.value(QStringLiteral("db")).toInteger());
    status.link = enumOf(map.value(QStringLiteral("link")), LinkState::Closed);
    if (const QString why = map.value(QStringLiteral("why")).toString(); !why.isEmpty())
        status.error = makeError(ErrorKind::ConnectionLost, why);
    status.gapSinceMs = map.value(QStringLiteral("gap")).toInteger();
    status.gapOpen = status.gapSinceMs > 0;
    status.quorum = int(map.value(QStringLiteral("quorum")).toInteger());
    status.serverFlavour = map.value(QStringLiteral("flavour")).toByteArray();
    status.serverVersion = map.value(QStringLiteral("version")).toByteArray();
    status.serverRole = map.value(QStringLiteral("role")).toByteArray();
    status.listening = enumOf(map.value(QStringLiteral("listening")), ListenMode::Polling);
    status.listenChoice = enumOf(map.value(QStringLiteral("listen")), ListenChoice::Poll);
    status.followedFrom = map.value(QStringLiteral("from")).toString();
    status.completeness.complete = map.value(QStringLiteral("complete")).toBool();
    status.possible = quint64(map.value(QStringLiteral("possible")).toInteger());
    status.unreadable = quint64(map.value(QStringLiteral("unreadable")).toInteger());
    status.hasDroppedChanges = map.value(QStringLiteral("dropped")).toBool();
    status.sampledOut = quint64(map.value(QStringLiteral("sampled")).toInteger());
    for (const QCborValue& database : map.value(QStringLiteral("left_out")).toArray())
        status.databasesLeftOut.append(qint32(database.toInteger()));
    for (const QCborValue& stored : map.value(QStringLiteral("troubles")).toArray()) {
        for (int trouble = 1; trouble < troubleCount; ++trouble) {
            if (stored[0].toString() == troubleName(Trouble(trouble)))
                status.troubles.append(makeTrouble(Trouble(trouble), {}, stored[1].toString()));
        }
    }
    return status;
}

} // namespace

TokenPrint TokenSource::printOf(const PublicToken& token)
{
    if (!token)
        return 0;
    if (token.bytes() != m_lastToken || m_lastToken.isEmpty()) {
        m_lastToken = token.bytes();
        m_lastPrint = tokenPrintOf(token.bytes());
    }
    return m_lastPrint;
}

/// A hint that is the whole token would be the token in clear text.
RecordedHolder TokenSource::holderOf(const PublicToken& token)
{
    const QByteArray& bytes = token.bytes();
    RecordedHolder holder { token.ownerHints(), fenceOfToken(bytes) };
    holder.owner.removeIf([&bytes](const OwnerHint& hint) { return hint.value.toUtf8() == bytes; });
    if (!token.standsForHost())
        holder.tokenPrefix = bytes.left(std::min<qsizetype>(m_prefixBytes, bytes.size() / 2));
    return holder;
}

// No entry is larger than two thirds of a chunk.
void EntryWriter::begin(quint8 tag)
{
    constexpr qsizetype enough = 8 * 1024;
    if (m_out.size() >= enough)
        flush();
    m_entryStart = m_out.size();
    m_out.byte(tag);
}

void EntryWriter::outlineTime()
{
    BytePacker time;
    time.byte(TimeTag);
    time.number(quint64(m_nowMs - std::exchange(m_outlinedMs, m_nowMs)));
    m_digest.addToOutline(time.written());
}

/// Copies the entry that has just been written.
void EntryWriter::outlineEntry()
{
    outlineTime();
    m_digest.addToOutline(QByteArrayView(m_out.written()).sliced(m_entryStart));
}

/// The number of possible locks changes all the time in a busy cache, and no history uses it.
bool EntryWriter::repeatsOutlinedStatus(WatchStatus status)
{
    status.possible = 0;
    const QByteArray bytes = QCborValue(mapOf(status)).toCbor();
    const bool isSame = std::exchange(m_outlinedStatus, bytes) == bytes;
    return isSame && status.link == LinkState::Ready && !status.gapOpen;
}

QByteArray EntryWriter::takeDigest()
{
    outlineTime();
    return std::exchange(m_digest, {}).encode(m_nowMs);
}

void EntryWriter::flush()
{
    if (m_out.size() > 0)
        m_sink(m_out.written());
    m_out.clear();
}

void EntryWriter::restart(qint64 nowMs)
{
    m_out.clear(); // the rest of a segment that was dropped
    m_texts.clear();
    m_told.clear();
    m_tracedClients.clear();
    m_status.clear();
    m_replication = {};
    m_digest = {};
    m_outlinedStatus.clear();
    m_nowMs = m_outlinedMs = 0;
    setTime(nowMs);
}

void EntryWriter::setTime(qint64 nowMs)
{
    if (nowMs <= m_nowMs)
        return;
    begin(TimeTag);
    m_out.number(quint64(nowMs - m_nowMs));
    m_nowMs = nowMs;
}

void EntryWriter::status(const WatchStatus& current)
{
    const WatchStatus status = m_replication.recordable(current);
    QByteArray bytes = QCborValue(mapOf(status)).toCbor();
    if (bytes.size() > mostStatusBytes) { // a large cluster is recognized by its first masters
        WatchStatus brief = status;
        for (qsizetype i = 8; i < brief.nodes.size(); ++i)
            brief.nodes[i].identity = {};
        bytes = QCborValue(mapOf(brief)).toCbor();
    }
    if (bytes.size() > mostStatusBytes) { // of a deployment with hundreds of nodes the sum is enough
        WatchStatus sum = status;
        sum.nodes.resize(std::min<qsizetype>(sum.nodes.size(), 32));
        sum.databases.resize(std::min<qsizetype>(sum.databases.size(), 256));
        sum.error.reset();
        bytes = QCborValue(mapOf(sum)).toCbor();
    }
    if (bytes == m_status || bytes.size() > mostStatusBytes)
        return;
    m_status = bytes;
    begin(StatusTag);
    m_out.bytes(bytes);
    if (m_digest.hasState() && !repeatsOutlinedStatus(status))
        outlineEntry();
}

quint64 EntryWriter::textNumber(const QByteArray& text)
{
    const auto known = m_texts.constFind(text);
    if (known != m_texts.constEnd())
        return *known;
    begin(TextTag);
    m_out.bytes(text);
    return *m_texts.insert(text, quint64(m_texts.size()));
}

/// Once a segment.
void EntryWriter::tell(const PublicToken& token)
{
    const TokenPrint print = m_tokens.printOf(token);
    if (!token || m_told.contains(print))
        return;
    m_told.insert(print);
    const RecordedHolder holder = m_tokens.holderOf(token);
    if (!holder.tokenPrefix.isEmpty()) {
        begin(PrefixTag);
        m_out.four(print);
        m_out.bytes(holder.tokenPrefix);
    }
    if (!holder.owner.isEmpty() || holder.fence)
        writeHolder(print, holder);
}

/// Records the client that a trace has identified, and the host of its process, as further hints about its token.
void EntryWriter::tellTracedClient(const LockRecord& record)
{
    constexpr qsizetype shortestUniqueToken = 16; // every holder may write the same short token
    const HoldEvidence* evidence = record.extras->evidence.get();
    const bool isTraced = evidence && evidence->holders.size() == 1;
    const QString& host = record.extras->tracedHost;
    if ((!isTraced && host.isEmpty()) || record.token.size() < shortestUniqueToken
        || (record.extras->holders && record.extras->holders->size() > 1))
        return;

    const PublicToken token(record);
    if (!token)
        return;

    const TokenPrint print = m_tokens.printOf(token);
    const QString client = isTraced ? tracedOwnerText(evidence->holders.first(), {}) : QString();
    if ((!isTraced && m_tracedClients.contains(print))
        || std::exchange(m_tracedClients[print], client + host) == client + host)
        return;

    tell(token);
    RecordedHolder holder = m_tokens.holderOf(token);
    if (isTraced)
        holder.owner.prepend({ "owner", client });
    if (!host.isEmpty())
        holder.owner.append({ "traced_host", host });
    writeHolder(print, holder);
    m_digest.noteChange(record.id.slot, LockChange::Holders);
}

void EntryWriter::writeHolder(TokenPrint print, const RecordedHolder& holder)
{
    begin(HolderTag);
    m_out.four(print);
    m_out.number(holder.fence ? quint64(*holder.fence) + 1 : 0);
    m_out.number(quint64(holder.owner.size()));
    for (const OwnerHint& hint : holder.owner) {
        m_out.bytes(hint.name);
        m_out.bytes(hint.value.toUtf8());
    }
}

void EntryWriter::name(quint32 slot, const RecordedName& name)
{
    const quint64 family = textNumber(name.family);
    const QByteArrayView key = QByteArrayView(name.key).first(std::min(name.key.size(), mostKeyBytes));
    m_digest.noteName(slot, key);
    begin(NameTag);
    m_out.number(slot);
    m_out.signedNumber(name.database);
    m_out.number(name.node);
    m_out.number(family);
    m_out.byte(quint8(name.type));
    m_out.bytes(key);
}

void EntryWriter::optionalTime(bool isKnown, SteadyTime time, SteadyTime now)
{
    const qint64 difference = isKnown ? msBetween(now, time) : 0;
    m_out.number(isKnown ? ((quint64(difference) << 1) ^ quint64(difference >> 63)) + 1 : 0);
}

void EntryWriter::lock(const LockRecord& record, const LockRecord* before, SteadyTime now)
{
    static const LockRecord fresh = [] {
        LockRecord nothing;
        nothing.hasToken = false;
        return nothing;
    }();
    tellTracedClient(record);
    const quint64 fields = before ? changedFields(record, *before)
                                  : changedFields(record, fresh) | FirstSeenField | VerifiedField | WholeField;
    if (fields == 0)
        return;
    const bool keepsHolders = before && haveSameHolders(record, *before);
    m_digest.noteChange(record.id.slot, keepsHolders ? LockChange::Details : LockChange::Holders);
    const PublicToken token = fields & TokenField ? PublicToken(record).recorded() : PublicToken();
    if (token)
        tell(token);
    if ((fields & HoldersField) && record.extras->holders) {
        for (const LockHolder& holder : *record.extras->holders)
            tell({ record.family, record.key, holder.token });
    }
    const quint64 doubt = (fields & DoubtField) && record.extras->doubt ? textNumber(record.extras->doubt) + 1 : 0;
    begin(LockTag);
    m_out.number(record.id.slot);
    m_out.number(fields);
    if (fields & NodeField)
        m_out.number(record.node);
    if (fields & TokenField) {
        m_out.byte(bool(token));
        if (token)
            m_out.four(m_tokens.printOf(token));
    }
    if (fields & NatureField)
        m_out.byte(natureOf(record));
    if (fields & ConfidenceField)
        m_out.real(record.confidence);
    if (fields & DeadlineField)
        optionalTime(record.hasDeadline(), record.deadline, now);
    if (fields & FirstSeenField)
        optionalTime(true, record.firstSeen, now);
    if (fields & AcquiredField)
        optionalTime(record.acquiredAt != unknownTime, record.acquiredAt, now);
    if (fields & AgeField)
        m_out.number(quint64(record.idleSeconds() + 1) << 1U | (isRecordedAsEarliest(record) ? 1U : 0U));
    if (fields & VerifiedField)
        optionalTime(true, record.verifiedAt, now);
    if (fields & LeaseField)
        m_out.number(quint64(std::max<qint64>(record.lease.count(), 0)));
    if (fields & RenewalsField)
        m_out.number(recordedRenewals(record));
    if (fields & WaitersField)
        m_out.signedNumber(record.extras->waiters);
    extras(record, fields, now);
    if (fields & DoubtField)
        m_out.number(doubt);
}

void EntryWriter::extras(const LockRecord& record, quint64 fields, SteadyTime now)
{
    const LockExtras& extras = *record.extras;
    if (fields & HoldersField) {
        const size_t count = extras.holders ? std::min(extras.holders->size(), mostHolders) : 0;
        const bool isCut = extras.holders && count < extras.holders->size();
        m_out.number(isCut ? std::max<quint64>(extras.holderCount, extras.holders->size()) : extras.holderCount);
        m_out.number(count);
        for (size_t i = 0; i < count; ++i) {
            const LockHolder& holder = (*extras.holders)[i];
            m_out.four(m_tokens.printOf({ record.family, record.key, holder.token }));
            m_out.signedNumber(holder.ttlMs);
            m_out.signedNumber(holder.count);
            m_out.byte(quint8(holder.mode));
        }
    }
    if (fields & RhythmField) {
        m_out.byte(extras.rhythm != nullptr);
        if (extras.rhythm) {
            optionalTime(true, extras.rhythm->lastBeat, now);
            m_out.number(extras.rhythm->periodMs);
            m_out.number(extras.rhythm->missed);
            m_out.number(extras.rhythm->overdue);
        }
    }
    if (fields & DoubtsField) {
        m_out.byte(extras.doubts != nullptr);
        if (extras.doubts) {
            const LockDoubts& doubts = *extras.doubts;
            const bool isToken = record.hasToken && doubts.identity == record.token;
            m_out.byte(quint8(doubts.link));
            m_out.bytes(
                isToken ? shownPrint(m_tokens.printOf(PublicToken(record))) : doubts.identity.left(mostKeyBytes));
            m_out.bytes(doubts.address.left(mostKeyBytes));
            optionalTime(true, doubts.lastConnected, now);
            optionalTime(true, doubts.goneSince, now);
            m_out.number(doubts.usualHoldMs);
            m_out.number(doubts.usualHolds);
            m_out.byte(doubts.holdFactorLog2);
            m_out.bytes(doubts.pattern.left(mostKeyBytes));
        }
    }
    if (fields & VotesField) {
        const LockVotes votes = extras.votes ? *extras.votes : LockVotes();
        m_out.number(votes.byNode.size());
        for (const LockVote& vote : votes.byNode) {
            const PublicToken token = PublicToken(record.family, record.key, vote.token).recorded();
            const bool hasToken = vote.hasToken && token;
            m_out.byte(quint8(vote.exists | hasToken << 1 | vote.isStale << 2));
            if (hasToken)
                m_out.four(m_tokens.printOf(token));
            optionalTime(vote.deadline != noDeadline, vote.deadline, now);
        }
        if (!votes.byNode.empty()) {
            m_out.number(quint64(votes.quorum));
            m_out.number(quint64(votes.winning));
            m_out.byte(votes.isSplit);
        }
    }
}

void EntryWriter::gone(quint32 slot)
{
    m_digest.noteChange(slot, LockChange::Holders);
    begin(GoneTag);
    m_out.number(slot);
}

/// The length of a hold precedes its ending as the fence of the holder 0, which is nobody. Versions before 0.8 ignore
/// that entry, whereas they would take a new tag for damage.
void EntryWriter::writeLength(const LockEvent& event)
{
    const HoldSummary& hold = event.hold;
    if (hold.isStartKnown && !event.inGap && hold.heldMs >= 0 && hold.heldMs <= std::numeric_limits<qint32>::max())
        writeHolder(0, { {}, 2 * hold.heldMs + (hold.isAmbiguous ? 1 : 0) });
}

void EntryWriter::event(const LockEvent& event)
{
    const PublicToken token = PublicToken(event).recorded();
    const PublicToken previous = PublicToken::before(event).recorded();
    if (token)
        tell(token);
    if (previous)
        tell(previous);
    m_digest.noteChange(
        event.id.slot, event.kind == LockEventKind::Renewed ? LockChange::Details : LockChange::Holders);
    if (beginsUnreadHold(event))
        m_digest.noteUnreadHold();
    writeLength(event);
    begin(EventTag);
    m_out.number(event.id.slot);
    const LockEventKind kind = event.isOfField ? LockEventKind::HolderChanged : event.kind;
    m_out.byte(quint8(quint8(kind) | quint8(event.source) << 4));
    const quint8 fieldBit = event.kind == LockEventKind::Expired ? FieldExpiredBit : FieldReleasedBit;
    const auto detail = quint8(quint8(event.loss) | (event.forced ? ForcedBit : 0) | (event.inGap ? InGapBit : 0)
        | (event.unread ? UnreadBit : 0) | (event.isOfField ? fieldBit : 0));
    const quint8 tokenFlag = event.isOfField ? PreviousFlag : TokenFlag;
    const auto flags = quint8((detail != 0 ? DetailFlag : 0) | (event.certain ? CertainFlag : 0)
        | (token ? tokenFlag : 0) | (previous ? PreviousFlag : 0) | (event.ttlMs >= 0 ? TtlFlag : 0));
    m_out.byte(flags);
    if (token)
        m_out.four(m_tokens.printOf(token));
    if (previous)
        m_out.four(m_tokens.printOf(previous));
    if (event.ttlMs >= 0)
        m_out.number(quint64(event.ttlMs));
    if (detail != 0)
        m_out.byte(detail);
    if (event.unread && event.kind == LockEventKind::Acquired)
        m_out.number(quint64(event.sinceMs > 0 ? std::max<qint64>(event.atMs - event.sinceMs, 0) : 0));
}

void EntryWriter::gap(const RecordedGap& gap)
{
    begin(GapTag);
    m_out.byte(quint8(gap.reason));
    m_out.number(quint64(std::max<qint64>(gap.sinceMs, 0)));
    m_out.number(quint64(std::max<qint64>(gap.untilMs, 0)));
    outlineEntry();
}

void EntryWriter::clockSet(qint64 byMs)
{
    begin(ClockSetTag);
    m_out.signedNumber(byMs);
    outlineEntry();
}

void EntryWriter::scope(const RecordedScope& scope)
{
    begin(ScopeTag);
    m_out.bytes(encodeScope(scope));
    outlineEntry();
}

void EntryWriter::damage()
{
    begin(DamageTag);
    outlineEntry();
}

void EntryWriter::stateEnds()
{
    begin(StateEndsTag);
    m_digest.endState();
    m_outlinedMs = m_nowMs;
}

bool EntryReader::read(QByteArrayView entries, qint64 untilMs)
{
    ByteUnpacker in(entries);
    while (!in.isAtEnd() && !m_isPast) {
        if (!readEntry(in, untilMs) || !in.isGood())
            return false;
    }
    return true;
}

bool EntryReader::readState(QByteArrayView entries)
{
    ByteUnpacker in(entries);
    while (!in.isAtEnd() && !m_hasState) {
        if (!readEntry(in, std::numeric_limits<qint64>::max()) || !in.isGood())
            return false;
    }
    return true;
}

bool EntryReader::readEntry(ByteUnpacker& in, qint64 untilMs)
{
    const quint8 tag = in.byte();
    switch (tag) {
    case TimeTag: {
        const quint64 passed = in.number();
        // Until 2.0.0, a segment at the start of a full file could state its start time twice.
        if (!m_hasState && m_nowMs > 0 && passed == quint64(m_nowMs))
            return true;
        constexpr qint64 farFuture = 1LL << 52; // of no clock
        if (passed > quint64(farFuture - m_nowMs))
            return false;
        m_isPast = m_nowMs + qint64(passed) > untilMs;
        if (m_isPast)
            return true;
        m_receiver.onTime(m_nowMs + qint64(passed));
        m_nowMs += qint64(passed);
        return true;
    }
    case TextTag:
        m_texts.push_back(in.bytes());
        return true;
    case NameTag:
        return readName(in);
    case HolderTag:
        readHolder(in);
        return true;
    case LockTag:
        return readLock(in);
    case GoneTag: {
        const quint64 slot = in.number();
        Tenant* tenant = tenantOf(slot);
        if (tenant && *tenant != Tenant::Unwanted) {
            *tenant = Tenant::Gone;
            m_receiver.onGone(quint32(slot));
        }
        return tenant != nullptr;
    }
    case EventTag:
        return readEvent(in);
    case GapTag:
        return readGap(in);
    case StatusTag: {
        // Of bytes that are not whole, Qt answers values that must not be looked into.
        QCborParserError error;
        const QCborValue value = QCborValue::fromCbor(in.bytes(), &error);
        if (error.error != QCborError::NoError || !value.isMap())
            return false;
        m_receiver.onStatus(statusFrom(value.toMap()));
        return true;
    }
    case ClockSetTag:
        m_receiver.onClockSet(in.signedNumber());
        return true;
    case StateEndsTag:
        m_hasState = true;
        m_receiver.onStateEnds();
        return true;
    default:
        return readDescription(tag, in);
    }
}

bool EntryReader::readDescription(quint8 tag, ByteUnpacker& in)
{
    if (tag == PrefixTag) {
        const TokenPrint token = in.four();
        m_holders.addPrefix(token, in.view());
        return true;
    }
    if (tag == DamageTag) {
        m_receiver.onDamage();
        return true;
    }
    const std::optional<RecordedScope> scope = tag == ScopeTag ? decodeScope(in.bytes()) : std::nullopt;
    if (scope)
        m_receiver.onScope(*scope);
    return scope.has_value();
}

EntryReader::Tenant* EntryReader::tenantOf(quint64 slot)
{
    Tenant* tenant = slot < SlotTable<Slot>::mostSlots ? m_tenants.find(quint32(slot)) : nullptr;
    return tenant && *tenant != Tenant::None ? tenant : nullptr;
}

/// The text ends with the next entry.
const QByteArray& EntryReader::text(ByteUnpacker& in) const
{
    static const QByteArray unknown;
    const quint64 number = in.number();
    return number < m_texts.size() ? m_texts[number] : unknown;
}

bool EntryReader::readName(ByteUnpacker& in)
{
    const quint64 slot = in.number();
    if (slot >= SlotTable<Slot>::mostSlots)
        return false;
    RecordedName& name = m_lastName;
    name.database = qint32(in.signedNumber());
    name.node = quint16(in.number());
    shareText(name.family, text(in));
    name.type = KeyType(std::min<quint8>(in.byte(), quint8(KeyType::Other)));
    const QByteArrayView key = in.view();
    name.key = QByteArray::fromRawData(key.data(), key.size());
    if (!in.isGood())
        return false;
    Tenant& tenant = m_tenants.at(quint32(slot));
    const bool isSame = tenant >= Tenant::Gone && m_slots.at(quint32(slot)).name == name;
    tenant = isSame || m_receiver.wants(name) ? Tenant::Gone : Tenant::Unwanted;
    if (tenant == Tenant::Unwanted)
        return true;
    if (!isSame)
        copyName(m_slots.at(quint32(slot)).name, name);
    m_receiver.onName(quint32(slot), isSame);
    return true;
}

void EntryReader::readHolder(ByteUnpacker& in)
{
    const TokenPrint token = in.four();
    const quint64 fence = in.number();
    if (token == 0 && in.rest().startsWith('\0')) { // see writeLength()
        in.byte();
        m_length = fence;
        return;
    }

    const QByteArrayView rest = in.rest();
    for (qsizetype texts = 2 * in.count(2); texts > 0; --texts)
        in.view();
    m_holders.addOwner(token, fence, rest.chopped(in.left()));
}

/// Inlined, because returning the optional through memory took a seventh of the time of a search.
[[gnu::always_inline]] inline std::optional<qint64> EntryReader::optionalTime(ByteUnpacker& in) const
{
    const quint64 folded = in.number();
    if (folded == 0)
        return {};
    const quint64 difference = folded - 1;
    constexpr qint64 mostMs = 1LL << 53; // no sum of two overflows
    return m_nowMs + std::clamp(qint64(difference >> 1) ^ -qint64(difference & 1), -mostMs, mostMs);
}

bool EntryReader::readLock(ByteUnpacker& in)
{
    const quint64 slot = in.number();
    const quint64 fields = in.number();
    Tenant* tenant = tenantOf(slot);
    if (!tenant || fields > everyField)
        return false;
    RecordedLock& lock = *tenant == Tenant::Unwanted ? m_unwanted : m_slots.at(quint32(slot)).lock;
    if (fields & WholeField)
        lock = {};
    readFields(in, lock, fields);
    if (fields & extraFields)
        readExtras(in, lock, fields);
    if (*tenant == Tenant::Unwanted)
        return true;
    *tenant = Tenant::Live;
    if (in.isGood())
        m_receiver.onLock(quint32(slot));
    return true;
}

void EntryReader::readFields(ByteUnpacker& in, RecordedLock& lock, quint64 fields)
{
    if (fields & NodeField)
        lock.node = quint16(in.number());
    if (fields & TokenField) {
        lock.hasToken = in.byte() != 0;
        lock.token = lock.hasToken ? in.four() : 0;
    }
    if (fields & NatureField)
        setNature(lock, in.byte());
    if (fields & ConfidenceField)
        lock.confidence = in.real();
    if (fields & DeadlineField)
        lock.deadlineMs = optionalTime(in).value_or(-1);
    if (fields & FirstSeenField)
        lock.firstSeenMs = optionalTime(in).value_or(0);
    if (fields & AcquiredField)
        lock.acquiredMs = optionalTime(in).value_or(-1);
    if (fields & AgeField) {
        const quint64 age = in.number();
        lock.idleSeconds = qint32(std::min<quint64>(age >> 1U, std::numeric_limits<qint32>::max())) - 1;
        lock.isAcquiredAtEarliest = (age & 1U) != 0;
    }
    if (fields & VerifiedField)
        lock.verifiedMs = optionalTime(in).value_or(0);
    if (fields & LeaseField)
        lock.leaseMs = qint64(std::min<quint64>(in.number(), quint64(maximumTtlMs)));
    if (fields & RenewalsField)
        lock.renewals = quint32(in.number());
    if (fields & WaitersField)
        lock.waiters = qint32(in.signedNumber());
}

void EntryReader::readExtras(ByteUnpacker& in, RecordedLock& lock, quint64 fields)
{
    auto extras = lock.extras ? std::make_shared<RecordedExtras>(*lock.extras) : std::make_shared<RecordedExtras>();
    if (fields & HoldersField) {
        extras->holderCount = in.number();
        extras->holders.clear();
        for (qsizetype holders = in.count(7); holders > 0; --holders)
            extras->holders.push_back(readRecordedShare(in));
    }
    if (fields & RhythmField) {
        extras->rhythm.reset();
        if (in.byte() != 0) {
            auto rhythm = std::make_shared<RenewalRhythm>();
            rhythm->lastBeat = pastTime(optionalTime(in).value_or(0));
            rhythm->periodMs = quint32(in.number());
            rhythm->missed = quint16(in.number());
            rhythm->overdue = quint16(in.number());
            extras->rhythm = std::move(rhythm);
        }
    }
    if (fields & DoubtsField) {
        extras->doubts.reset();
        if (in.byte() != 0) {
            auto doubts = std::make_shared<LockDoubts>();
            doubts->link = HolderLink(std::min<quint8>(in.byte(), quint8(HolderLink::Gone)));
            doubts->identity = in.bytes();
            doubts->address = in.bytes();
            doubts->lastConnected = pastTime(optionalTime(in).value_or(0));
            doubts->goneSince = pastTime(optionalTime(in).value_or(0));
            doubts->usualHoldMs = quint32(in.number());
            doubts->usualHolds = quint32(in.number());
            doubts->holdFactorLog2 = in.byte();
            doubts->pattern = in.bytes();
            extras->doubts = std::move(doubts);
        }
    }
    if (fields & VotesField) {
        extras->votes.clear();
        for (qsizetype votes = in.count(2); votes > 0; --votes) {
            const quint8 flags = in.byte();
            RecordedVote vote { (flags & 1) != 0, (flags & 4) != 0, std::nullopt, -1 };
            if (flags & 2)
                vote.token = in.four();
            vote.deadlineMs = optionalTime(in).value_or(-1);
            extras->votes.push_back(vote);
        }
        if (!extras->votes.empty()) {
            extras->quorum = int(in.number() & 0xFFFF);
            extras->winning = int(in.number() & 0xFFFF);
            extras->isSplit = in.byte() != 0;
        }
    }
    if (fields & DoubtField) {
        const quint64 number = in.number();
        extras->doubt = number > 0 && number <= m_texts.size() ? m_texts[number - 1] : QByteArray();
    }
    lock.extras = std::move(extras);
}

bool EntryReader::readEvent(ByteUnpacker& in)
{
    RecordedEvent event;
    const quint64 slot = in.number();
    const quint8 kind = in.byte();
    const quint8 flags = in.byte();
    Tenant* tenant = tenantOf(slot);
    if (!tenant || (kind & 15) > int(LockEventKind::Forgotten) || (kind >> 4) > int(LockEventSource::Tracking))
        return false;
    event.slot = quint32(slot);
    event.kind = LockEventKind(kind & 15);
    event.source = LockEventSource(kind >> 4);
    event.certain = (flags & CertainFlag) != 0;
    if (const quint64 length = std::exchange(m_length, 0); length > 0) {
        event.heldMs = qint32(std::min<quint64>((length - 1) / 2, std::numeric_limits<qint32>::max()));
        event.isAmbiguous = (length - 1) % 2 == 1;
    }
    if (flags & TokenFlag)
        event.token = in.four();
    if (flags & PreviousFlag)
        event.previous = in.four();
    if (flags & TtlFlag)
        event.ttlMs = qint64(std::min<quint64>(in.number(), quint64(maximumTtlMs)));
    if (((flags & DetailFlag) && !readEventDetail(in, event)) || !in.isGood())
        return false;
    if (*tenant == Tenant::Unwanted)
        return true;
    if (endsLock(event))
        *tenant = Tenant::Gone;
    else
        bringNear(&m_slots.at(event.slot), 1); // the lock's state follows
    m_receiver.onEvent(event);
    return true;
}

bool EntryReader::readGap(ByteUnpacker& in)
{
    const quint8 reason = in.byte();
    constexpr quint64 farFuture = 1ULL << 52;
    const quint64 since = in.number();
    const quint64 until = in.number();
    if (reason > quint8(GapReason::Damaged) || since > farFuture || until > farFuture)
        return false;
    if (in.isGood())
        m_receiver.onGap({ qint64(since), qint64(until), GapReason(reason) });
    return true;
}

} // namespace lockscope
