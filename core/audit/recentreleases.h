// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"

#include <QMultiHash>

#include <functional>
#include <set>

namespace lockscope {

/// A copy of the audit log's recent force-releases, which is updated by reading only what can have changed. A reader
/// locks the log against writers, so rereading all entries would delay the next release. No I/O; one thread.
class RecentReleases {
public:
    static constexpr qint64 keptMs = 120'000;

    /// Returns the query whose result finishUpdate() needs. `nowMs` is the wall clock.
    [[nodiscard]] AuditQuery beginUpdate(qint64 nowMs);
    /// Returns false if the log has been replaced. The copy is then empty, and needs another update.
    [[nodiscard]] bool finishUpdate(const QList<AuditEntry>& entries);

    [[nodiscard]] bool isEmpty() const { return m_unused.isEmpty(); }
    /// Returns a release of `key` that `matches` accepts. Each release is returned only once.
    [[nodiscard]] std::optional<AuditEntry> take(
        const QByteArray& key, const std::function<bool(const AuditEntry&)>& matches);

private:
    struct Position {
        qint64 id = 0;
        qint64 atMs = 0;

        // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 misreads the comparison that the compiler generates
        friend auto operator<=>(const Position&, const Position&) = default;
    };

    std::optional<Position> m_start; // of the next read: the first entry without an outcome, or else the last entry
    QMultiHash<QByteArray, AuditEntry> m_unused; // by key
    std::set<Position> m_taken;
};

} // namespace lockscope
