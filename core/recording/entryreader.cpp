// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bringnear.h"
#include "recording/entrytags.h"
#include "recording/recordedstatus.h"
#include "recording/recordingentries.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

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

void setNature(RecordedLock& lock, quint8 nature)
{
    lock.mode = LockMode(nature & 3);
    lock.state = LockState(std::min<int>((nature >> 2) & 7, int(LockState::Minority)));
    lock.ownVerdict = Verdict(std::min<int>(nature >> 5, int(Verdict::Lock)));
}

} // namespace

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
        const std::optional<WatchStatus> status = decodeRecordedStatus(in.bytes());
        if (status)
            m_receiver.onStatus(*status);
        return status.has_value();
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
