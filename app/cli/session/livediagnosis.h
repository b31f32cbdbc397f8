// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/factreader.h"

#include <optional>

namespace lockscope {
class DiagnosisFeed;
}

namespace lockscope::cli {

class DiagnosisSearch;
class Session;

/// The content of the LiveView of `diagnose`. It reads a named key that the watch does not list. Main thread.
class LiveDiagnosis {
public:
    /// All three outlive this object.
    LiveDiagnosis(Session& session, const DiagnosisFeed& feed, DiagnosisSearch& search);

    /// What the diagnosis knows now; see liveReportLines().
    [[nodiscard]] QStringList lines(int cells);
    /// Whether the card of the named key still waits for a reply. Sends that read when it is due.
    [[nodiscard]] bool isReadingNamedKey();

private:
    /// Empty while the key has been neither listed nor read.
    [[nodiscard]] std::optional<FactSubject> namedSubject(const ProblemReport& report, const QueryAnswer& answer);

    Session& m_session;
    const DiagnosisFeed& m_feed;
    DiagnosisSearch& m_search;
    std::optional<FactReader> m_reader;
};

} // namespace lockscope::cli
