// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/keyfacts.h"

#include "common/sessiontrace.h"
#include "deployment/factreader.h"
#include "reports/facts/cardfacts.h"
#include "reports/membertext.h"

#include <QWidget>

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds factViewTick { 250 };
/// Walking through a list with the arrow keys must not read the key of every row.
constexpr Milliseconds firstFactReadDelay { 200 };
/// More frequent reads would hide the clients that poll the key from the watch.
constexpr Milliseconds factRereadInterval { 5000 };

QByteArray tokenOfSubject(const FactSubject& subject) { return subject.lock ? subject.lock->token : QByteArray(); }

} // namespace

FactSources presentFactSources(const SessionTrace& trace, FactSources sources)
{
    const std::optional<TraceReport>& report = trace.flow().report();
    sources.now = EvidenceMoment::of(SystemClock::instance());
    sources.trace = report ? &*report : nullptr;
    sources.journal = &trace.problems().journal();
    return sources;
}

std::optional<FactSubject> factSubjectOfFinding(const Problem* problem, const GroupSummary* lead)
{
    if (const std::optional<LockPlace> place = problem ? factPlaceOf(*problem) : std::nullopt) {
        const bool hasHold = problem->isAboutCurrentHolds() && !problem->locks.empty();
        return FactSubject { place->first, place->second, hasHold ? problem->locks.front() : SharedLock(), true };
    }
    if (!lead || lead->keys.isEmpty() || lead->lead.stoppedGroups > 0)
        return {};

    const bool mayBePayload = lead->lead.cause >= LeadCause::JobFailed && lead->lead.cause <= LeadCause::JobRepeated;
    return FactSubject { lead->database, lead->keys.first(), {}, !mayBePayload };
}

KeyFacts::KeyFacts(const SessionTrace& trace, const QWidget& view)
    : m_trace(trace)
    , m_view(view)
{
    connect(&m_tick, &QTimer::timeout, this, &KeyFacts::tick);
}

KeyFacts::~KeyFacts() = default;

void KeyFacts::follow(const std::optional<FactSubject>& subject)
{
    const bool isSameKey
        = subject && m_subject && subject->key == m_subject->key && subject->database == m_subject->database;
    if (!isSameKey) {
        m_subject = subject;
        m_reader.reset();
        m_sheet.reset();
        m_nextRead = steadyNow() + firstFactReadDelay;
    } else {
        if (bool(subject->lock) != bool(m_subject->lock) || tokenOfSubject(*subject) != tokenOfSubject(*m_subject)) {
            // The reading is of the previous hold.
            m_subject->reading.reset();
            m_sheet.reset();
            m_nextRead = std::min(m_nextRead, steadyNow() + 5 * firstFactReadDelay);
        }
        m_subject->lock = subject->lock;
    }

    if (!subject)
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start(factViewTick);
}

void KeyFacts::read()
{
    Deployment* deployment = m_trace.flow().deployment();
    if (!m_subject || !deployment)
        return;

    m_nextRead = SteadyTime::max();
    m_reader = std::make_unique<FactReader>(*deployment, QList { *m_subject });
    connect(m_reader.get(), &FactReader::finished, this, [this] {
        const FactSubject& result = m_reader->subjects().constFirst();
        m_subject->reading = result.reading;
        m_subject->isReadingSizeOnly = result.isReadingSizeOnly;

        // The watch follows only the lock itself.
        const bool isWatched = m_subject->lock && m_subject->lock->id.isValid();
        if (!isWatched || !result.reading || !result.reading->auxiliary.isEmpty() || hasMembersToShow(*result.reading))
            m_nextRead = std::min(m_nextRead, steadyNow() + factRereadInterval);
        m_sheet.reset();
        Q_EMIT wasRead();
    });
}

void KeyFacts::tick()
{
    m_sheet.reset();
    if (m_view.isVisible() && steadyNow() >= m_nextRead)
        read();
}

const FactSheet* KeyFacts::sheet()
{
    if (m_subject && !m_sheet)
        m_sheet = factSheetOf(*m_subject, presentFactSources(m_trace));
    return m_subject && m_sheet ? &*m_sheet : nullptr;
}

SuppliedFacts KeyFacts::supplied(Disclosure disclosure)
{
    const FactSheet* current = sheet();
    if (!current)
        return {};

    SuppliedFacts facts = suppliedFactsOf(*current, disclosure);
    // Members are no part of the sheet, because reports and notes copy that.
    if (const auto& seen = m_subject->reading;
        disclosure == Disclosure::Tokens && seen && seen->key == m_subject->key) {
        const auto sinceRead = std::chrono::duration_cast<Milliseconds>(steadyNow() - seen->at);
        if (const QStringList lines = shownMemberLines(*seen, sinceRead); !lines.isEmpty())
            facts.evidence.append({ membersLabel(), lines.join(u'\n'), !current->holder });
    }
    return facts;
}

} // namespace lockscope
