// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/livediagnosis.h"

#include "cli/session/diagnosissearch.h"
#include "cli/session/session.h"
#include "deployment/diagnosisfeed.h"
#include "reports/diagnosis/livereport.h"

namespace lockscope::cli {

namespace {

/// A read resets the idle time, which dates the hold, so the watch gets this long to read the key first.
constexpr Milliseconds namedKeyReadDelay { 2000 };

} // namespace

LiveDiagnosis::LiveDiagnosis(Session& session, const DiagnosisFeed& feed, DiagnosisSearch& search)
    : m_session(session)
    , m_feed(feed)
    , m_search(search)
{
}

QStringList LiveDiagnosis::lines(int cells)
{
    m_search.collect();
    const ObservationPeriod& period = m_feed.period();
    std::optional<QueryAnswer> answer;
    const ProblemReport report = period.report(&answer);

    return liveReportLines({ .period = period,
                               .report = report,
                               .answer = answer ? &*answer : nullptr,
                               .named = answer ? namedSubject(report, *answer) : std::nullopt,
                               .journal = &m_feed.journal() },
        cells);
}

bool LiveDiagnosis::isReadingNamedKey()
{
    if (!m_feed.period().matcher())
        return false;

    std::optional<QueryAnswer> answer;
    const ProblemReport report = m_feed.period().report(&answer);
    return answer && !namedSubject(report, *answer) && m_reader && !m_reader->isFinished();
}

std::optional<FactSubject> LiveDiagnosis::namedSubject(const ProblemReport& report, const QueryAnswer& answer)
{
    if (!namedPlaceOf(answer, report))
        return {};

    const LockMirror& locks = m_feed.period().locks();
    const FactSubject subject = factSubjectsOf(report, &answer, &locks).value(0);
    if (subject.lock) {
        // The reading may be of this hold, and must not outlast it.
        if (m_reader && m_reader->isFinished()
            && m_reader->subjects().first().reading.value_or(LockInspection()).exists)
            m_reader.reset();
        return subject;
    }

    // Further reads would look like a client that polls the key.
    if (!m_reader && (locks.status().completeness.complete || report.duration >= namedKeyReadDelay))
        m_reader.emplace(m_session.deployment(), QList { subject });
    const bool wasRead = m_reader && m_reader->isFinished() && m_reader->subjects().first().reading;
    return wasRead ? std::optional(m_reader->subjects().first()) : std::nullopt;
}

} // namespace lockscope::cli
