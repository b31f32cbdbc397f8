// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/discovery/nameshapes.h"

#include <QByteArray>

#include <unordered_map>
#include <vector>

namespace lockscope {

/// Decides which keys of a scan are read when their names do not suggest a lock. Keys are grouped by name shape. Small
/// groups are read in full, large groups are sampled, and a group with a lock is read in full. No I/O; memory is
/// bounded by the constants below; one thread.
class KeySampler {
public:
    static constexpr size_t mostGroups = 16384; ///< further shapes share one group
    static constexpr quint32 smallGroup = 1000; ///< keys
    static constexpr size_t mostKeptBytes = 8 << 20; ///< for the names of skipped keys

    /// Starts the counts of a scan. `isFresh` also forgets which groups held locks and which quotas were used up.
    void beginScan(bool isFresh);
    /// Whether to read a key that the scan returned. Otherwise the key counts as skipped.
    [[nodiscard]] bool admit(QByteArrayView key);
    /// Whether to read a key although that disturbs eviction: only `quota` keys of each group and `profile` are read.
    /// If `isOfScan`, a refused key counts as skipped.
    [[nodiscard]] bool admitWithin(QByteArrayView key, size_t profile, quint32 quota, bool isOfScan);
    /// This key is a lock, so its group is read in full from now on. Returns the skipped keys to read now; if their
    /// names were not all kept, beginRescan() reports that instead.
    [[nodiscard]] std::vector<QByteArray> noteLock(QByteArrayView key);
    /// After the last key of a scan: the skipped keys of small groups, which are to be read now.
    [[nodiscard]] std::vector<QByteArray> takeSmallGroups();
    /// Whether a group with a lock still has skipped keys. If so, admit() accepts only such groups until the next scan.
    [[nodiscard]] bool beginRescan();
    /// Frees the kept names.
    void endScan();

    /// Keys skipped by the current or last scan.
    [[nodiscard]] quint64 skipped() const { return m_skipped; }
    /// Whether the previous scan skipped keys of this key's group.
    [[nodiscard]] bool wasSkipped(QByteArrayView key);
    [[nodiscard]] size_t groupCount() const { return m_groups.size(); }
    [[nodiscard]] size_t keptBytes() const { return m_keptBytes; }

private:
    struct Group {
        quint64 seen = 0;
        quint64 nextSample = 0; ///< the value of `seen` at which the next key is read
        quint64 skipped = 0;
        std::vector<QByteArray> kept; ///< the names of all skipped keys, or none
        bool hasLock = false;
        bool isRescanned = false;
    };
    [[nodiscard]] Group& groupOf(size_t shape);
    void skip(Group& group, QByteArrayView key);
    [[nodiscard]] std::vector<QByteArray> takeKept(Group& group);
    [[nodiscard]] std::vector<QByteArray> takeSkipped(Group& group);

    NameShapes m_shapes;
    std::unordered_map<size_t, Group> m_groups;
    QHash<size_t, quint32> m_quotaUse; ///< requests by shape and profile
    QSet<size_t> m_exhausted; ///< those that exceeded their quota
    QSet<size_t> m_skippedBefore; ///< shapes
    quint64 m_sampled = 0;
    quint64 m_skipped = 0;
    size_t m_keptBytes = 0;
    bool m_isRescan = false;
};

} // namespace lockscope
