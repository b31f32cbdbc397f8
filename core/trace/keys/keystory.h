// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "trace/keys/tracedevent.h"

namespace lockscope {

/// Logs what clients do to one key. It has no effect on findings.
/// Memory use is bounded. No I/O. Not thread-safe.
class KeyStory {
public:
    /// A StoryEvent whose clients are still connections, because their names may be learned later.
    struct Entry {
        StoryStep step = StoryStep::Found;
        bool isCertain = true;
        bool hasOtherClients = false;
        quint32 count = 1;
        qint64 atUs = 0;
        qint64 untilUs = 0;
        qint64 measureUs = 0; ///< the TTL; for Deleted and UsedLate, the overlap
        quint64 tokenId = 0; ///< of the hold that the step concerns
        PeerRef peer {};
        PeerRef other {};
    };

    /// From now on, keeps mostStoryEvents entries instead of a few.
    void keepLongLog() { m_isLong = true; }
    /// `changedUs`: see KeyTrace. `isShared`: the key may have several holders.
    void take(const TracedEvent& event, qint64 changedUs, bool isShared);
    /// Call this after the events of an effect.
    void take(const LockEffect& effect, const KeyChange& change, bool isShared);

    /// The latest entries, oldest first, and before them those that led to the latest mistake. Decides what is
    /// still open, so call it on a copy if the trace continues.
    [[nodiscard]] std::vector<Entry> finish();
    [[nodiscard]] size_t approximateBytes() const;

private:
    void tellStart(const TracedHold& hold, bool isCertain);
    void tellBeginning(const TracedEvent& event, qint64 quietUs);
    void tellRenewal(const TracedHold& hold);
    void tellEnding(const TracedEvent& event, bool isShared);
    void settleFreeDeletes(const LockEffect* effect, qint64 nowUs);
    void addMistake(Entry entry, bool isShared);
    void add(Entry entry);

    std::vector<Entry> m_log;
    std::vector<Entry> m_lastMistake; // the end of the log at that time
    std::vector<Entry> m_freeDeletes; // not yet in the log
    qint64 m_quietUs = traceNever; // before an inferred acquisition, until its first renewal
    bool m_isLong = false;
};

} // namespace lockscope
