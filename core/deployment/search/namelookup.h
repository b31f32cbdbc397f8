// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"
#include "recording/search/recordingsearch.h"

namespace lockscope {

/// Searches the servers' key names and a recording at the same time, without blocking. Use it from the deployment's
/// thread.
class NameLookup {
public:
    /// Searches the servers only for a name, and for at most `limit`. `recording` is a path; an empty or missing one is
    /// skipped.
    NameLookup(Deployment& deployment, const LockQuery& query, const QString& recording, Milliseconds limit);
    NameLookup(const LockQuery& query, const QString& recording); ///< searches no server
    ~NameLookup(); ///< stops reading the recording
    Q_DISABLE_COPY_MOVE(NameLookup)

    [[nodiscard]] bool isSearchingServers() const { return m_keys && !m_keys->isFinished(); }
    [[nodiscard]] bool isSearchingRecording() const;
    /// Incomplete and empty while the search runs, and if it has failed.
    [[nodiscard]] FoundKeys keys() const;
    /// The results so far.
    [[nodiscard]] RecordedMatches recorded() const;

private:
    struct Reading;

    std::optional<QFuture<Result<FoundKeys>>> m_keys;
    std::shared_ptr<Reading> m_reading; // shared with the thread that reads
};

} // namespace lockscope
