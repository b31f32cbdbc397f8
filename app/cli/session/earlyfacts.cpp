// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/earlyfacts.h"

#include "assessment/search/queryanswer.h"
#include "cli/output/clitext.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/session.h"
#include "deployment/diagnosisfeed.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/facts/facttext.h"

namespace lockscope::cli {

namespace {

/// More would push the question about MONITOR off the screen.
constexpr qsizetype mostEarlySheets = 2;
/// A read resets the idle time, which dates the hold, so the watch gets this long to read the key first.
constexpr Milliseconds earlyReadDelay { 2000 };
/// A shorter trace has no rates.
constexpr qint64 shortestEarlyActivityMs = 2000;
constexpr int earlyFactLabelWidth = 9;

bool hasEarlyClients(const FactSheet& sheet)
{
    return sheet.activity && !sheet.activity->accesses.isEmpty()
        && sheet.activity->untilMs - sheet.activity->sinceMs >= shortestEarlyActivityMs;
}

} // namespace

EarlyFacts::EarlyFacts(Session& session, const DiagnosisFeed& feed)
    : m_session(session)
    , m_feed(feed)
{
}

void EarlyFacts::show(const ProblemReport& report, const QueryAnswer* answer)
{
    for (const QList<LockPlace> places = m_awaitingClients; const LockPlace& place : places) {
        if (const FactSheet sheet = sheetOf({ place.first, place.second }, report); hasEarlyClients(sheet)) {
            m_awaitingClients.removeOne(place);
            print(sheet, true);
        }
    }

    QList<FactSubject> subjects;
    if (const std::optional<FactSubject> named = answer ? namedSubject(report, *answer) : std::nullopt)
        subjects.append(*named);
    subjects += contendedSubjects(report.takenAt);
    for (const FactSubject& subject : std::as_const(subjects)) {
        const LockPlace place(subject.database, subject.key);
        if (m_shown.contains(place) || (m_shown.size() >= mostEarlySheets && !subject.isNamed))
            continue;
        m_shown.insert(place);

        FactSheet sheet = sheetOf(subject, report);
        if (!hasEarlyClients(sheet)) {
            sheet.activity.reset();
            m_awaitingClients.append(place);
        }
        print(sheet, false);
    }
}

std::optional<FactSubject> EarlyFacts::namedSubject(const ProblemReport& report, const QueryAnswer& answer)
{
    const std::optional<LockPlace> place = namedPlaceOf(answer, report);
    if (!place || m_shown.contains(*place))
        return {};

    const LockMirror& locks = m_feed.period().locks();
    const FactSubject subject = factSubjectsOf(report, &answer, &locks).value(0);
    if (subject.lock)
        return subject;

    if (!m_reader && (locks.status().completeness.complete || report.duration >= earlyReadDelay))
        m_reader.emplace(m_session.deployment(), QList { subject });
    const bool wasRead = m_reader && m_reader->isFinished() && m_reader->subjects().first().reading;
    return wasRead ? std::optional(m_reader->subjects().first()) : std::nullopt;
}

QList<FactSubject> EarlyFacts::contendedSubjects(SteadyTime now) const
{
    QList<FactSubject> subjects;
    const QueryMatcher* matcher = m_feed.period().matcher();
    if (m_shown.size() >= mostEarlySheets)
        return subjects;

    m_feed.period().locks().each([&](const SharedLock& lock) {
        const bool mayBeContended = lock->extras->waiters > 0 || lock->extras->evidence || lock->extras->doubts;
        if (subjects.size() < mostEarlySheets && mayBeContended && (!matcher || matcher->concerns(*lock))
            && holdFactsOf(*lock, now).isContended)
            subjects.append({ lock->database, lock->key, lock });
    });
    return subjects;
}

FactSheet EarlyFacts::sheetOf(const FactSubject& subject, const ProblemReport& report) const
{
    return factSheetsOf({ subject }, report, m_feed.period().trace(), &m_feed.journal()).value(0);
}

void EarlyFacts::print(const FactSheet& sheet, bool hasOnlyClients)
{
    const WordWrap wrap(TerminalStyle::of(m_session.streams().err).width);
    QString text = Cli::tr("facts so far: %1").arg(tracedKeyText(sheet.database, sheet.key)) + u'\n';
    for (const QList<FactLine> lines = factLines(sheet, FactDetail::Brief); const FactLine& line : lines) {
        if (!hasOnlyClients || line.part == FactPart::Clients)
            text += wrap.line(u"   " + line.label.leftJustified(earlyFactLabelWidth) + u' ', line.text);
    }
    m_session.note(text.chopped(1));
}

} // namespace lockscope::cli
