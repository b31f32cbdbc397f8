// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

// The type bytes and flags of the entries in a segment, for EntryWriter and EntryReader.

namespace lockscope {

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
inline constexpr quint64 everyField = (1 << 18) - 1;
inline constexpr quint64 extraFields = HoldersField | RhythmField | DoubtsField | DoubtField | VotesField;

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

/// Earlier versions take an ending for that of the whole key. The ending of a field is therefore stored as the change
/// of holder that says "one of several has left", and further bits say how.
inline constexpr quint8 fieldKindBits = FieldReleasedBit | FieldExpiredBit;

} // namespace lockscope
