// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/monitorcontrol.h"

#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/traceadvice.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectionchoice.h"
#include "locks/status/omissiontext.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/trendsampler.h"
#include "problems/answerline.h"
#include "problems/groupdeclarer.h"
#include "problems/problemlist.h"
#include "tab/bannerarea.h"
#include "tab/pagelist.h"
#include "tab/tablecontrol.h"

#include <QDateTime>

namespace lockscope {

MonitorControl::MonitorControl(const WindowContext& context, TableControl& table, const ConnectionChoice& choice)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_choice(choice)
    , m_sampler(new TrendSampler(context.session, *table.model(), this))
    , m_problems(new ProblemList(context.session.trace().problems().diagnosis(), m_sampler->trends(), context.window))
    , m_answer(new AnswerLine(*m_problems, context.session.trace().flow(), context.window))
    , m_declarer(new GroupDeclarer(context.session, context.window))
{
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::followCauses);
    connect(m_sampler, &TrendSampler::sampled, this, &MonitorControl::refreshRows);
    connect(&context.session.trace().flow(), &TraceFlow::reportChanged, this, &MonitorControl::followTrace);
    connect(&context.session.trace().flow(), &TraceFlow::changed, this, &MonitorControl::followTrace);
    // The brief holds of the latest sample have ended by now, and others have begun.
    connect(&context.session.trace().problems(), &ProblemWatch::changed, m_sampler, &TrendSampler::recount);
    connect(&context.session.trace().problems(), &ProblemWatch::changed, this, &MonitorControl::refreshRows);
    connect(m_sampler, &TrendSampler::sampled, this,
        [this] { m_context.session.trace().setQuietSince(m_sampler->trends().quietSinceMs()); });
    connect(&context.session, &Session::statusChanged, this, &MonitorControl::followCircumstances);
    connect(&context.session.trace().flow(), &TraceFlow::changed, this, &MonitorControl::followCircumstances);
    connect(
        m_problems, &ProblemList::diagnoseRequested, context.registry.action(ActionId::Diagnose), &QAction::trigger);
    connect(
        m_problems, &ProblemList::timelineRequested, this, [this] { m_context.pages.open(ActionId::ShowIncidents); });
    connect(&context.session, &Session::momentChanged, this, &MonitorControl::refreshRows);
    connect(&context.session, &Session::deploymentChanged, this, [this] {
        m_outline = {};
        m_causes = {};
        m_activity = {};
        m_problems->setEntries({});
        refreshRows();
    });

    connect(&context.session.trace(), &SessionTrace::tallyChanged, this, &MonitorControl::refreshAnswer);
    connect(&Presentation::instance(), &Presentation::changed, this, &MonitorControl::refreshAnswer);
    connect(context.registry.action(ActionId::FocusProblems), &QAction::triggered, this, [this] {
        m_context.pages.open(ActionId::FocusTable);
        if (!m_answer->isHidden())
            m_answer->chooseFirst();
    });
}

void MonitorControl::setActivity(const ActivityTable& activity)
{
    m_activity = activity;
    refreshAnswer();
}

void MonitorControl::listHintsOf(BannerArea& banners)
{
    m_banners = &banners;
    connect(&banners, &BannerArea::listedChanged, this, &MonitorControl::refreshAnswer);
    connect(m_problems, &ProblemList::hintRequested, &banners, [&banners](const QByteArray& id) {
        for (const QList<MessageStrip*> strips = banners.listed(); const MessageStrip* strip : strips) {
            if (strip->objectName().toUtf8() == id)
                banners.reveal(strip);
        }
    });
}

QList<AnswerEntry> MonitorControl::hints() const
{
    QList<AnswerEntry> entries;
    for (const auto strips = m_banners ? m_banners->listed() : QList<MessageStrip*>();
         const MessageStrip* strip : strips) {
        const bool isWarning = strip->isAlarming();
        entries.append({ isWarning ? AnswerRank::WarningHint : AnswerRank::Hint, { .id = strip->objectName().toUtf8() },
            { isWarning ? tr("Warning") : tr("Note"), strip->text(), AnswerNote::Target::Hint } });
    }
    return entries;
}

void MonitorControl::refreshRows()
{
    // Problems and trends are those of the present.
    const bool showsPast = m_context.session.past().has_value();
    if (showsPast || !m_table.view()->isPaused())
        m_table.model()->setTrends(showsPast ? nullptr : &m_sampler->trends(), m_outline.standbys());
    refreshAnswer();
}

void MonitorControl::refreshAnswer()
{
    const Session& session = m_context.session;
    m_answer->setHidden(session.past().has_value());
    if (session.past()) {
        m_problems->setEntries({});
        Q_EMIT answered({});
        return;
    }

    const SessionTrace& trace = session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    m_outline.update({ report, m_sampler->trends().groups(), *m_table.model()->census().rows });
    const QList<AnswerEntry> entries = answerEntries({ .outline = m_outline,
        .report = report,
        .activity = m_activity,
        .tally = trace.tally(),
        .groups = m_sampler->trends().groups(),
        .causes = m_causes,
        .listCoverage = coverageOf(session.status()),
        .hints = hints(),
        .leftOut = omissionRemarks(session.status()),
        .mayBeWrongDatabase = otherDatabasesSpot(session.status()) && !m_choice.hasChosenDatabase(),
        .isTracing = trace.flow().step() == TraceFlow::Step::Running,
        .hidesNames = Presentation::isOn(),
        .evictions = trace.problems().evictions().text(),
        .nowMs = QDateTime::currentMSecsSinceEpoch() });
    m_problems->setEntries(entries);
    Q_EMIT answered(entries);
}

void MonitorControl::followTrace()
{
    const SessionTrace& trace = m_context.session.trace();
    std::optional<TraceReport> report = trace.flow().report();
    if (!report)
        return;

    // A trace that fails leaves its last live report.
    report->isFinal = report->isFinal || trace.flow().step() != TraceFlow::Step::Running;
    m_causes.take(*report, trace.flow().reportKey(), trace.problems().diagnosis());
    followCauses();
    refreshAnswer();
}

void MonitorControl::followCauses()
{
    m_causes.follow(m_sampler->trends());
    m_context.session.trace().noteCauses(m_causes.all());
}

void MonitorControl::followCircumstances()
{
    const SessionTrace& trace = m_context.session.trace();
    const bool canTrace
        = trace.refusal().isEmpty() && !isTraceRefused(trace) && trace.flow().step() == TraceFlow::Step::Idle;
    m_problems->setCircumstances(adviceTarget(trace), canTrace, isCurrent(healthOf(m_context.session.status())));
}

} // namespace lockscope
