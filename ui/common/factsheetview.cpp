// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/factsheetview.h"

#include "common/livetext.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/labels.h"
#include "deployment/factreader.h"

#include <QGridLayout>
#include <QLabel>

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

FactSheetView::FactSheetView(const SessionTrace& trace, QWidget* parent)
    : QWidget(parent)
    , m_trace(trace)
{
    setObjectName(QStringLiteral("factSheet"));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    for (size_t i = 0; i < m_rows.size(); ++i) {
        const QString title = factLabel(FactPart(i));
        const Row row = m_rows[i] = { mutedLabel(title, this), textLabel({}, this) };
        row.value->setAccessibleName(title);
        row.value->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        grid->addWidget(row.title, int(i), 0, Qt::AlignTop);
        grid->addWidget(row.value, int(i), 1);
    }

    connect(&m_tick, &QTimer::timeout, this, &FactSheetView::tick);
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        for (const Row& row : m_rows)
            clearSelection(row.value);
        refresh();
    });
    hide();
}

FactSheetView::~FactSheetView() = default;

void FactSheetView::follow(const std::optional<FactSubject>& subject)
{
    const bool isSameKey
        = subject && m_subject && subject->key == m_subject->key && subject->database == m_subject->database;
    if (!isSameKey) {
        m_subject = subject;
        m_reader.reset();
        m_nextRead = steadyNow() + firstFactReadDelay;
        for (const Row& row : m_rows)
            clearSelection(row.value);
    } else {
        if (bool(subject->lock) != bool(m_subject->lock) || tokenOfSubject(*subject) != tokenOfSubject(*m_subject)) {
            // The reading is of the previous hold.
            m_subject->reading.reset();
            m_nextRead = std::min(m_nextRead, steadyNow() + 5 * firstFactReadDelay);
        }
        m_subject->lock = subject->lock;
    }

    setVisible(subject.has_value());
    if (!isSameKey)
        refresh();
    if (!subject)
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start(factViewTick);
}

void FactSheetView::setDetail(FactDetail detail, const QList<FactPart>& omitted)
{
    m_detail = detail;
    m_omitted = omitted;
    refresh();
}

void FactSheetView::read()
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
        if (!isWatched || !result.reading || !result.reading->auxiliary.isEmpty())
            m_nextRead = std::min(m_nextRead, steadyNow() + factRereadInterval);
        refresh();
    });
}

void FactSheetView::showEvent(QShowEvent*) { refresh(); }

void FactSheetView::tick()
{
    if (!isVisible())
        return;
    if (steadyNow() >= m_nextRead)
        read();
    refresh();
}

void FactSheetView::refresh()
{
    QList<FactLine> lines;
    if (m_subject) {
        const FactSheet sheet = factSheetOf(*m_subject, presentFactSources(m_trace));
        lines = factLines(Presentation::isOn() ? anonymousFacts(sheet) : sheet, m_detail);
    }

    // One read knows less about the holder than the watch does, and the two must not disagree.
    const bool hidesHold = Presentation::isOn() || (m_subject && !m_subject->lock);
    for (size_t i = 0; i < m_rows.size(); ++i) {
        const auto part = FactPart(i);
        const auto line = std::ranges::find(std::as_const(lines), part, &FactLine::part);
        const bool isHidden = m_omitted.contains(part)
            || (hidesHold && (part == FactPart::Holder || part == FactPart::Waiters))
            || (Presentation::isOn() && part == FactPart::Clients);
        const bool isShown = line != lines.cend() && !isHidden;

        setLiveText(m_rows[i].value, isShown ? line->text : QString());
        m_rows[i].title->setVisible(isShown);
        m_rows[i].value->setVisible(isShown);
    }
}

} // namespace lockscope
