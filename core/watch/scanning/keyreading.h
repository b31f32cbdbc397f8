// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "locks/keysample.h"
#include "watch/listening/keyevent.h"

#include <algorithm>
#include <memory>

namespace lockscope {

/// What reading a key brought: GETRANGE + PTTL of a string, size, elements and PTTL of anything else.
struct KeyReading {
    /// Nearly none fails, and thousands wait for their answers: a word of each has to do.
    class Failure {
    public:
        Failure& operator=(Error error)
        {
            m_error = std::make_shared<const Error>(std::move(error));
            return *this;
        }
        void clear() { m_error.reset(); }
        /// Where there is none, one that says nothing.
        [[nodiscard]] const Error& operator*() const
        {
            static const Error none;
            return m_error ? *m_error : none;
        }
        [[nodiscard]] const Error* operator->() const { return &**this; }

    private:
        std::shared_ptr<const Error> m_error;
    };
    enum class Outcome : quint8 {
        Present,
        Missing,
        OtherType, ///< of a type, or so large, that it is no lock
        Hidden, ///< the ACL keeps it from us
        Elsewhere, ///< another node of the cluster has it, as `error` (MOVED, ASK) says
        Failed, ///< no answer; `error` says why
    };
    Outcome outcome = Outcome::Missing;
    bool hasValue = true; ///< false where GETRANGE alone is denied
    bool isUnchanged = false; ///< only the TTL of a known lock was read, and it was as expected
    bool hasEnded = false; ///< StructureReading::hasEnded
    bool isRepeat = false; ///< ReadPlan::isRepeat
    qint32 idleSeconds = -1; ///< OBJECT IDLETIME before this read; -1: not asked for, refused or meaningless
    qint32 probedIdleSeconds = -1; ///< the same for a known lock, where it is no evidence of the age
    QString job; ///< LockExtras::job
    qint64 jobStartedMs = 0; ///< StoredJob::startedMs
    KeySample sample; ///< unless Present, only the key and, if the key has just vanished, its type
    SteadyTime sentAt {}; ///< the round that brought the TTL
    SteadyTime receivedAt {};
    quint32 serverClockErrorUs = 0; ///< ± of KeySample::serverMs
    Failure error;
};

/// Whether a key is read only to verify what is known, with no sign of a change.
enum class Routine : quint8 {
    No,
    Polled, ///< the key may have changed unannounced
    Announced, ///< the server would have announced a change
};

/// What a notification says about the type of its key. Client tracking says nothing.
enum class WrittenType : quint8 {
    Unknown,
    String,
    Structure, ///< it was written, and then got a TTL
    Element, ///< a structure was written, and has got no TTL since
};

/// What is known of the changes that led to a reading.
struct ChangeHints {
    KeyVerb finalVerb = KeyVerb::Ignored; ///< the key was gone at some instant since it was last read
    bool byEvent = false; ///< a notification, or tracking, led to this reading
    bool byPass = false; ///< a pass over the key space did
    bool wasSkipped = false; ///< an earlier scan may have skipped the key, so a lock in it need not be new
    bool wasDropped = false; ///< the key has changed, but there was no room to read it then
    bool unnamed = false; ///< it went by without naming the key, and nothing was heard of it since
    bool written = false; ///< `set`, `hincrby`, `restore`…: possibly acquired
    bool extended = false; ///< `expire`: its deadline was set
    bool touched = false; ///< client tracking named the key: whatever happened to it, nobody said what
    bool verbsHeard = false; ///< notifications tell each end of a lock with its verb, now or within moments
    bool isOvertaken = false; ///< a notification that the key is gone arrived while this read was in flight
    WrittenType writtenType = WrittenType::Unknown;
    Routine routine = Routine::No;
    quint8 hops = 0; ///< how often one node has sent us to another one for it
    SteadyTime writtenAt {}; ///< when `written` arrived

    void merge(const ChangeHints& later)
    {
        if (later.finalVerb != KeyVerb::Ignored)
            finalVerb = later.finalVerb;
        if (later.writtenType != WrittenType::Unknown)
            writtenType = later.writtenType;
        unnamed = (later.unnamed && !byEvent) || (unnamed && !later.byEvent);
        byEvent = byEvent || later.byEvent;
        routine = std::min(routine, later.routine);
        hops = std::max(hops, later.hops);
        byPass = byPass || later.byPass;
        wasSkipped = wasSkipped || later.wasSkipped;
        wasDropped = wasDropped || later.wasDropped;
        extended = extended || later.extended;
        touched = touched || later.touched;
        verbsHeard = verbsHeard || later.verbsHeard;
        if (later.written)
            writtenAt = later.writtenAt;
        written = written || later.written;
    }
};

} // namespace lockscope
