// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problempanel.h"

#include "assessment/problemtext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/taborder.h"
#include "monitor/decisionfacts.h"
#include "problems/leadrow.h"
#include "problems/problemrow.h"
#include "trace/traceconsent.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr qsizetype mostProblemRows = 4;
constexpr qsizetype mostCompactProblemRows = 3;
constexpr int roomForHolderLines = 560; // pixels
constexpr std::chrono::seconds restingPointer { 10 }; // an unattended window must show its problems
constexpr QLatin1StringView firstProblemButton("showLocks");

QToolButton* problemStatusButton(const char* name, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    return button;
}

/// Clients seem to wait for a lock whose holder and waiters no trace has looked for.
bool needsTrace(const Problem& problem)
{
    return problem.isContended && std::ranges::any_of(problem.locks, [](const SharedLock& lock) {
        return !lock->extras->evidence || !lock->extras->evidence->isTraced();
    });
}

QString usualHoldOfProblem(const Problem& problem, const ProblemReport& report)
{
    return problem.isAboutCurrentHolds() && !problem.locks.empty() ? usualHoldComparison(*problem.locks.front(), report)
                                                                   : QString();
}

bool shareALock(const Problem& one, const Problem& other)
{
    if (one.keys.isEmpty() || other.keys.isEmpty())
        return one.keys == other.keys && one.rule == other.rule;
    return one.database == other.database
        && (one.keys.contains(other.keys.first()) || other.keys.contains(one.keys.first()));
}

} // namespace

ProblemPanel::ProblemPanel(const Session& session, QAction* exportAction, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_column(new QVBoxLayout)
    , m_question(new QWidget(this))
    , m_consent(new TraceConsent(session.trace().flow(), m_question))
    , m_summary(new ElidedLabel(this))
    , m_next(problemStatusButton("moreProblems", this))
    , m_export(problemStatusButton("exportIncidentButton", this))
{
    setAccessibleName(tr("Problems"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    for (qsizetype i = 0; i < mostProblemRows; ++i) {
        m_rows += new ProblemRow(m_target, this);
        m_rows.constLast()->hide();
        m_column->addWidget(m_rows.constLast());
        connect(m_rows.constLast(), &ProblemRow::normalRequested, this, &ProblemPanel::normalRequested);
        for (QToolButton* button : m_rows.constLast()->findChildren<QToolButton*>())
            button->installEventFilter(this);
    }
    for (qsizetype i = 0; i < mostShownLeads; ++i) {
        m_leads += new LeadRow(this);
        m_leads.constLast()->hide();
        m_column->addWidget(m_leads.constLast());
    }
    auto* question = new QVBoxLayout(m_question);
    question->setContentsMargins(8, 0, 8, 4);
    question->addWidget(m_consent);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    // The rows come last, so that a new problem does not move a button away from under the pointer.
    layout->addLayout(buildStatusLine(exportAction));
    layout->addWidget(m_question);
    layout->addLayout(m_column);
    orderTabs(layout);
    const SessionTrace& trace = session.trace();
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::refresh);
    connect(&trace.flow(), &TraceFlow::changed, this, &ProblemPanel::startIfSafe, Qt::QueuedConnection);
    connect(&trace.problems(), &ProblemWatch::changed, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &ProblemPanel::refresh);
    connect(&trace, &SessionTrace::tallyChanged, this, &ProblemPanel::refresh);
    m_kept.setSingleShot(true);
    connect(&m_kept, &QTimer::timeout, this, &ProblemPanel::refresh);
    connect(&session, &Session::momentChanged, this, &ProblemPanel::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemPanel::refresh);
    refresh();
}

QLayout* ProblemPanel::buildStatusLine(QAction* exportAction)
{
    m_summary->setObjectName(QStringLiteral("problemSummary"));
    m_summary->setMuted(true);
    m_export->setDefaultAction(exportAction);
    connect(m_next, &QToolButton::clicked, this, [this] {
        m_first += std::ranges::count_if(m_rows, [](const QWidget* row) { return !row->isHidden(); });
        refresh();
    });
    auto* line = new QHBoxLayout;
    line->setContentsMargins(10, 2, 8, 2);
    line->setSpacing(4);
    line->addStrut(m_export->sizeHint().height()); // the buttons come and go
    line->addWidget(m_summary, 1);
    for (QWidget* button : { m_next, m_export })
        line->addWidget(button);
    return line;
}

void ProblemPanel::setRoom(int height)
{
    if ((std::exchange(m_room, height) < roomForHolderLines) != (height < roomForHolderLines))
        refresh();
}

void ProblemPanel::askToDiagnose()
{
    m_hasConsent = false;
    m_session.trace().diagnose();
    m_consent->focusStartWhenReady();
}

void ProblemPanel::diagnoseNow()
{
    m_session.trace().diagnose();
    m_hasConsent = m_session.trace().flow().step() == TraceFlow::Step::Measuring;
    refresh();
}

void ProblemPanel::startIfSafe()
{
    TraceFlow& flow = m_session.trace().flow();
    if (flow.step() == TraceFlow::Step::Measuring || !std::exchange(m_hasConsent, false))
        return;
    if (m_session.trace().problems().isDiagnosing() && !flow.offersForce())
        flow.start(false);
    refresh();
}

void ProblemPanel::focusFirstProblem()
{
    window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the style would not mark the focus
    if (m_rows.constFirst()->isVisible())
        focusRow(0, firstProblemButton);
}

void ProblemPanel::refresh()
{
    const SessionTrace& trace = m_session.trace();
    const TraceFlow::Step step = trace.flow().step();
    const bool isDiagnosing = trace.problems().isDiagnosing();
    if (isDiagnosing || step != TraceFlow::Step::Idle)
        m_isLatestTrace = isDiagnosing;
    const bool isAsking = isDiagnosing && step != TraceFlow::Step::Running && !m_hasConsent;
    const bool isCompact = m_room < roomForHolderLines;
    // During an outage, the banner already has the error.
    const bool showsError = trace.flow().error() && trace.refusal().isEmpty();
    m_question->setVisible(m_isLatestTrace && !m_hasConsent && (isDiagnosing || showsError));
    const auto total = qsizetype(trace.problems().diagnosis().problems.size());
    if (m_first >= total)
        m_first = 0;
    const qsizetype most = !isCompact ? mostProblemRows : isAsking ? 0 : mostCompactProblemRows;
    const qsizetype count = std::min(total - m_first, most);
    if (isPointerAiming() && trace.tally().state != ProblemTally::State::Unknown) {
        const QList<qsizetype> shown = keepRows(isCompact);
        const bool isWorstNew = m_first == 0 && total > 0 && !shown.contains(0);
        showStatusLine(shown.size(), isWorstNew ? &trace.problems().diagnosis().problems.front() : nullptr);
        m_kept.start(std::chrono::milliseconds(500));
    } else {
        showRows(count, isCompact);
        // Problems have the first claim to the room. The summary counts the leads that have no row.
        showLeads(isCompact && count > 0 ? std::min<qsizetype>(most - count, 1) : most - count);
        showStatusLine(count, nullptr);
    }
    // The problems are those of the present.
    setVisible(m_session.deployment() && !m_session.past());
}

bool ProblemPanel::isPointerAiming()
{
    const auto isAimedAt = [](const QWidget* widget) { return widget->underMouse(); };
    if (std::ranges::none_of(m_below, isAimedAt) && std::ranges::none_of(m_rows, isAimedAt))
        return false;
    if (const QPoint pointer = QCursor::pos(); std::exchange(m_pointer, pointer) != pointer)
        m_pointerMovedAt = steadyNow();
    return steadyNow() - m_pointerMovedAt < restingPointer;
}

QList<qsizetype> ProblemPanel::keepRows(bool isCompact)
{
    const ProblemReport& report = m_session.trace().problems().diagnosis();
    QList<qsizetype> shown;
    for (ProblemRow* row : std::as_const(m_rows)) {
        if (row->isHidden())
            continue;
        qsizetype next = -1;
        for (qsizetype i = 0; i < qsizetype(report.problems.size()); ++i) {
            const Problem& problem = report.problems[size_t(i)];
            if (!shown.contains(i) && shareALock(problem, row->problem())
                && (next < 0 || problem.kind == row->problem().kind))
                next = i;
        }
        if (next < 0 && row->isAncestorOf(window()->focusWidget()))
            setFocus();
        row->setFixedHeight(row->height());
        row->setEnabled(next >= 0);
        // An ended problem is shown again, because presentation mode may have been turned on.
        row->showProblem(next < 0 ? Problem(row->problem()) : report.problems[size_t(next)], report.takenAt, isCompact);
        row->setUsualHold(usualHoldOfProblem(row->problem(), report));
        if (next >= 0)
            shown += next;
    }
    return shown;
}

void ProblemPanel::showLeads(qsizetype most)
{
    const SessionTrace& trace = m_session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    qsizetype count = 0;
    for (const QList<GroupSummary> leads = leadsOf(report, std::min(mostShownLeads, trace.tally().groups.unverified));
         const GroupSummary& lead : leads) {
        // A remark has a row among the problems.
        if (count == most || remarkOf(report, lead))
            continue;
        m_leads.at(count)->showLead(lead, report);
        m_leads.at(count++)->show();
    }
    for (; count < m_leads.size(); ++count)
        m_leads.at(count)->hide();
}

void ProblemPanel::showRows(qsizetype count, bool isCompact)
{
    const ProblemReport& report = m_session.trace().problems().diagnosis();
    const QWidget* focus = window()->focusWidget();
    const qsizetype focused = rowOf(focus);
    const Problem before = focused < 0 ? Problem() : m_rows.at(focused)->problem();
    qsizetype successor = -1;
    for (qsizetype i = 0; i < count; ++i) {
        const Problem& problem = report.problems[size_t(m_first + i)];
        m_rows.at(i)->showProblem(problem, report.takenAt, isCompact);
        m_rows.at(i)->setUsualHold(usualHoldOfProblem(problem, report));
        m_rows.at(i)->setMinimumHeight(0);
        m_rows.at(i)->setMaximumHeight(QWIDGETSIZE_MAX);
        m_rows.at(i)->setEnabled(true);
        m_rows.at(i)->show();
        if (focused >= 0 && (successor < 0 || i == focused) && shareALock(problem, before))
            successor = i;
    }
    // The focus follows its locks, so that Del never aims at a problem that has taken over the row.
    if (focused >= 0 && successor < 0)
        setFocus();
    else if (successor != focused)
        focusRow(successor, focus->objectName());
    for (qsizetype i = count; i < m_rows.size(); ++i)
        m_rows.at(i)->hide();
}

qsizetype ProblemPanel::rowOf(const QWidget* widget) const
{
    const auto row = std::ranges::find_if(m_rows, [widget](const QWidget* one) { return one->isAncestorOf(widget); });
    return row == m_rows.end() ? -1 : row - m_rows.begin();
}

void ProblemPanel::focusRow(qsizetype row, const QString& buttonName)
{
    auto* button = m_rows.at(row)->findChild<QWidget*>(buttonName);
    (button && button->isEnabled() && !button->isHidden() ? button
                                                          : m_rows.at(row)->findChild<QWidget*>(firstProblemButton))
        ->setFocus(Qt::TabFocusReason);
}

// A button would move the focus sideways on Up and Down.
bool ProblemPanel::eventFilter(QObject* watched, QEvent* event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Up && key != Qt::Key_Down)
        return QWidget::eventFilter(watched, event);
    const auto* button = static_cast<QWidget*>(watched);
    const qsizetype next = rowOf(button) + (key == Qt::Key_Up ? -1 : 1);
    if (next >= 0 && next < m_rows.size() && !m_rows.at(next)->isHidden())
        focusRow(next, button->objectName());
    return true;
}

void ProblemPanel::showStatusLine(qsizetype shownProblems, const Problem* withoutRow)
{
    const SessionTrace& trace = m_session.trace();
    const ProblemReport& report = trace.problems().diagnosis();
    const auto others = qsizetype(report.problems.size()) - shownProblems;
    // A trace that has just started has no report yet.
    const bool isTracing = trace.problems().isDiagnosing() && trace.flow().step() == TraceFlow::Step::Running;
    QStringList limits; // they can name servers
    for (const BlindSpot& spot : Presentation::isOn() ? QList<BlindSpot>() : report.coverage.blindSpots()) {
        if (spot.kind != BlindSpot::Kind::NotAssessed && !(isTracing && spot.kind == BlindSpot::Kind::TraceNotRun))
            limits += spot.message;
    }
    const ProblemTally& tally = trace.tally();
    const bool suggestsTrace = trace.refusal().isEmpty() && trace.flow().step() == TraceFlow::Step::Idle
        && tally.problems > 0 && (!report.wasTraced || std::ranges::any_of(report.problems, needsTrace));
    QString summary = tallySentence(tally);
    if (tally.problems > 0 && tally.groups.unverified > 0)
        summary += u' ' + tr("Unverified lock groups: %L1.").arg(tally.groups.unverified);
    m_summary->setMuted(!withoutRow && tally.quietSinceMs == 0);
    if (withoutRow)
        m_summary->setText(summary + u' '
            + tr("%1: %2").arg(problemTitle(withoutRow->kind, urgencyOf(*withoutRow)), problemSubject(*withoutRow)));
    else if (suggestsTrace)
        m_summary->setText(summary + u' ' + tr("Click Diagnose to identify holders and waiters."));
    else if (tally.state != ProblemTally::State::Incomplete || limits.isEmpty() || tally.quietSinceMs != 0)
        m_summary->setText(summary);
    else
        m_summary->setText(tr("%1 (%2)", "result and its limit").arg(summary, limits.constFirst()));
    m_summary->setToolTip(plainTip((QStringList { summary } + limits).join(u'\n')));
    m_next->setText(tr("%Ln more", "problems", int(others)));
    m_next->setVisible(others > 0 && shownProblems > 0);
    m_export->setVisible(tally.problems > 0 || tally.groups.unverified > 0);
}

} // namespace lockscope
