// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/search/queryanswer.h"
#include "cli/session/session.h"
#include "deployment/search/namelookup.h"

namespace lockscope {
class DiagnosisFeed;
}

namespace lockscope::cli {

/// An argument with a lock's name is an exact key if that key exists, and then needs no search of the whole server.
/// May open the session to find out.
[[nodiscard]] LockQuery narrowedQuery(Session& session, const LockQuery& query);

/// Searches the key names and the recording for the argument of `diagnose`, while the diagnosis observes. Without
/// an argument, it does nothing.
class DiagnosisSearch {
public:
    /// `session`, which is open, and `feed` outlive this object. `recording` is what memory has read. The servers are
    /// searched for at most `limit`.
    DiagnosisSearch(Session& session, DiagnosisFeed& feed, const QString& recording, Milliseconds limit);
    Q_DISABLE_COPY_MOVE(DiagnosisSearch)
    ~DiagnosisSearch() = default;

    [[nodiscard]] bool isScanning() const { return m_lookup && m_lookup->isSearchingServers(); }
    /// Passes the matches so far to the diagnosis.
    void collect();
    /// The report of the diagnosis. Sets `answer` if there is an argument.
    [[nodiscard]] ProblemReport report(std::shared_ptr<const QueryAnswer>& answer);

private:
    Session& m_session;
    DiagnosisFeed& m_feed;
    std::optional<NameLookup> m_lookup;
};

} // namespace lockscope::cli
