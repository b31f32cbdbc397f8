// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordingentries.h"

#include "assessment/assessmenttext.h"
#include "families/familyregistry.h"
#include "locks/fencing.h"
#include "recording/entrytags.h"
#include "recording/recordedrenewals.h"
#include "recording/recordedstatus.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// A recording has one flag for an acquisition that may have been later than its recorded time.
bool isRecordedAsEarliest(const LockRecord& lock)
{
    return lock.isAcquiredAtEarliest
        || (lock.acquiredAt != unknownTime && lock.hasDeadline() && lock.mayBeSeveralHolds());
}

qint64 msBetween(SteadyTime from, SteadyTime to) { return std::chrono::duration_cast<Milliseconds>(to - from).count(); }

quint8 natureOf(const LockRecord& record)
{
    return quint8(quint8(record.mode) | quint8(record.state) << 2 | quint8(record.ownVerdict) << 5);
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
    const QByteArray bytes = encodeRecordedStatus(status);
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
    QByteArray bytes = encodeRecordedStatus(status);
    if (bytes.size() > mostStatusBytes) { // a large cluster is recognized by its first masters
        WatchStatus brief = status;
        for (qsizetype i = 8; i < brief.nodes.size(); ++i)
            brief.nodes[i].identity = {};
        bytes = encodeRecordedStatus(brief);
    }
    if (bytes.size() > mostStatusBytes) { // of a deployment with hundreds of nodes the sum is enough
        WatchStatus sum = status;
        sum.nodes.resize(std::min<qsizetype>(sum.nodes.size(), 32));
        sum.databases.resize(std::min<qsizetype>(sum.databases.size(), 256));
        sum.error.reset();
        bytes = encodeRecordedStatus(sum);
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

} // namespace lockscope
