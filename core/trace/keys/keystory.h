// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "trace/keys/keytrace.h"

namespace lockscope {

/// Logs what clients do to one key. It compares the key's trace before and after each input, and has no effect on
/// findings. Memory use is bounded. No I/O. Not thread-safe.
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
    /// Call this after each input to `trace`. `effect` is null for a reading, or if only time has passed.
    void follow(const KeyTrace& trace, const LockEffect* effect, qint64 nowUs);

    /// The latest entries, oldest first, and before them those that led to the latest mistake. Decides what is
    /// still open, so call it on a copy if the trace continues.
    [[nodiscard]] std::vector<Entry> finish(const KeyTrace& trace, qint64 nowUs);
    [[nodiscard]] size_t approximateBytes() const;

private:
    struct OpenHold {
        quint64 tokenId = 0;
        qint64 sinceUs = 0;
        qint64 expiresUs = traceNever;
        qint64 leaseUs = 0;
        qint64 renewedUs = 0;
        qint64 quietUs = traceNever; ///< Change::quietUs of an inferred acquisition, until the first renewal
        PeerRef peer {};
        bool isExact = false;
        bool isTold = false; ///< false while the hold is only assumed
    };
    /// What the latest input has changed.
    struct Change {
        const LockEffect* effect = nullptr;
        qint64 nowUs = 0;
        qint64 quietUs = 0; ///< since the last change of holder, or the start of observation
        qint64 refusals = 0;
        bool isRelease = false;
        bool isMistake = false;
        bool isForeignDelete = false;
        bool isShared = false;
    };

    void endHold(OpenHold hold, Change& change);
    void updateHold(OpenHold& open, const TracedHold& hold, Change& change);
    void tellStart(OpenHold& hold, bool isCertain);
    void tellFirstWrite(OpenHold& hold, const Change& change);
    void settleFreeDeletes(const LockEffect* effect, qint64 nowUs);
    void addMistake(Entry entry, bool isShared);
    void add(Entry entry);

    std::vector<Entry> m_log;
    std::vector<Entry> m_lastMistake; // the end of the log at that time
    std::vector<Entry> m_freeDeletes; // not yet in the log
    std::vector<OpenHold> m_holds;
    qint64 m_refusals = 0;
    qint64 m_releases = 0;
    qint64 m_rejections = 0;
    qint64 m_strayReleases = 0;
    qint64 m_lateUses = 0;
    qint64 m_foreignDeletes = 0;
    bool m_isLong = false;
};

} // namespace lockscope
