// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/tracepanel.h"

#include "assessment/traceproblems.h"
#include "base/async/workerpool.h"
#include "base/durationtext.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "card/factrows.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/traceadvice.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "deployment/evidencekeeper.h"
#include "errors/errortext.h"
#include "locks/lockrecord.h"
#include "problemlines/overruledfinding.h"
#include "reports/diagnosis/pagereport.h"
#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "trace/clienttable.h"
#include "trace/tracefindingcard.h"

#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype mostTraceCards = 20;
constexpr int mostOfferedTraceKeys = 200;
constexpr int longestTracePanelKey = 80;

struct HostNamesJob {
    QString path;
    Result<HostNames> names;
};

void readHostNames(HostNamesJob& job) { job.names = HostNames::load(job.path); }

/// Neither a finding nor a lane shows the evidence of such a problem.
bool needsOwnCard(const Problem& problem)
{
    return !problem.finding && problem.locks.empty() && !problem.keys.isEmpty();
}

} // namespace

TracePanel::TracePanel(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_trace(session.trace())
    , m_buttons(new QWidget(this))
    , m_stop(new QPushButton(tr("Stop"), m_buttons))
    , m_find(new QPushButton(themedIcon(QStringLiteral("doctor")), tr("&Diagnose…"), m_buttons))
    , m_message(new MessageStrip(this))
    , m_origin(textLabel({}, this))
    , m_summaryFold(new QToolButton(this))
    , m_summary(new MessageStrip(this))
    , m_findings(new QScrollArea(this))
    , m_resultColumn(new QVBoxLayout)
    , m_tableColumn(new QVBoxLayout)
    , m_cardColumn(new QVBoxLayout)
    , m_moreFindings(textLabel({}, this))
    , m_offer(new QWidget(this))
    , m_offeredKeys(new QComboBox(this))
{
    m_message->setObjectName(QStringLiteral("traceMessage"));
    m_message->setClosable(true);
    makeNote(m_origin);
    m_origin->setObjectName(QStringLiteral("traceOrigin"));
    m_origin->setMinimumHeight(2 * fontMetrics().lineSpacing()); // the table stays in place when the text wraps
    m_findings->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    buildButtons();
    TraceFlow& flow = m_trace.flow();
    auto* layout = paddedLayout<QVBoxLayout>(this, { 0, controlSpacing, 0, 0 });
    addParts(layout, { m_origin, m_message, { buildResults(), 1 }, buildOffer() });
    orderTabs(layout);

    connect(&flow, &TraceFlow::changed, this, &TracePanel::refreshControls);
    connect(&flow, &TraceFlow::reportChanged, this, &TracePanel::refreshReport);
    connect(&m_trace, &SessionTrace::tallyChanged, this, &TracePanel::refreshReport);
    connect(&m_trace.problems(), &ProblemWatch::changed, this, &TracePanel::followEndings);
    connect(&m_trace, &SessionTrace::causeChanged, this, &TracePanel::showClients);
    connect(&m_trace, &SessionTrace::refusalChanged, this, &TracePanel::refreshReport);
    connect(&Presentation::instance(), &Presentation::changed, this, &TracePanel::refreshReport);
    connect(&session, &Session::deploymentChanged, this, [this] {
        m_message->clear();
        m_namesFile.clear();
        setLocks({});
    });
    refreshReport();
}

void TracePanel::buildButtons()
{
    m_stop->setObjectName(QStringLiteral("stopPageTrace"));
    m_find->setObjectName(QStringLiteral("findClients"));
    addParts(flushLayout<QHBoxLayout>(m_buttons, controlSpacing), { m_stop, m_find });

    connect(m_stop, &QPushButton::clicked, &m_trace.flow(), &TraceFlow::cancel);
    connect(m_find, &QPushButton::clicked, this, &TracePanel::traceRequested);
    connect(m_find, &QPushButton::clicked, this, &TracePanel::offerTrace);
}

QWidget* TracePanel::buildResults()
{
    auto* cards = new QWidget;
    addParts(m_resultColumn, { m_tableColumn, m_cardColumn });
    m_summaryFold->setObjectName(QStringLiteral("traceSummaryFold"));
    setUpFold(m_summaryFold, tr("About this trace"), nullptr);
    connect(m_summaryFold, &QToolButton::toggled, this, &TracePanel::refreshReport);
    addParts(flushLayout<QVBoxLayout>(cards),
        { m_resultColumn, m_moreFindings, { m_summaryFold, 0, Qt::AlignLeading }, m_summary, boxStretch(1) });
    m_findings->setWidget(cards);
    setUpScrolling(m_findings, tr("Clients and findings"));
    return m_findings;
}

QWidget* TracePanel::buildOffer()
{
    m_offeredKeys->setObjectName(QStringLiteral("offeredKeys"));
    m_offeredKeys->setAccessibleName(tr("Keys that are used as locks"));
    // A long key must not widen the window.
    m_offeredKeys->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_offeredKeys->setMinimumContentsLength(16);
    auto* mark = new QPushButton(tr("&Mark as lock"), m_offer);
    connect(mark, &QPushButton::clicked, this, &TracePanel::markOfferedKey);
    addParts(flushLayout<QHBoxLayout>(m_offer),
        { { textLabel(tr("Clients use these keys as locks, but scans do not recognize them:"), m_offer), 1 },
            { m_offeredKeys, 1 }, mark });
    return m_offer;
}

void TracePanel::setLocks(const LockSelection& locks)
{
    m_locks = locks;
    m_resultColumn->setDirection(QBoxLayout::BottomToTop); // other locks may begin with their problem
    refreshReport();
}

void TracePanel::setHolds(const SharedHoldChart& chart, const HoldPeriod& figures)
{
    m_chart = chart;
    m_figures = figures;
    showClients();
    refreshControls();
}

void TracePanel::setPageVerdict(const QString& verdict)
{
    if (std::exchange(m_pageVerdict, verdict) != verdict)
        refreshReport();
}

void TracePanel::addTo(PageReport& report) const
{
    QList<PageSection> tables;
    for (const ClientTable* table : m_tables) {
        tables += table->section();
        for (const QStringList& row : tables.constLast().table)
            report.clients += row.value(0);
    }
    if (!tables.isEmpty())
        tables.first().lines.prepend(originText());
    QList<PageSection> findings;
    for (const TraceFindingCard* card : m_cards)
        findings += card->section();
    const bool isProblemFirst = m_resultColumn->direction() == QBoxLayout::BottomToTop;
    report.sections += isProblemFirst ? findings + tables : tables + findings;

    const TraceReport* trace = shownReport();
    if (!trace)
        return;
    if (const QString coverage = traceCoverageText(*trace); !coverage.isEmpty())
        report.sections.append({ .lines = { coverage } });
    for (const TracedLock& lock : trace->locks)
        report.keys += lock.key;
}

bool TracePanel::canSave() const { return shownReport() && shownReport()->isFinal; }

bool TracePanel::isSelected(qint32 database, const QList<QByteArray>& keys) const
{
    return m_locks.isEverything() || std::ranges::any_of(keys, [&](const QByteArray& key) {
        return m_locks.accepts(key, database, {}) || m_clients.chainKeys.contains({ database, key });
    });
}

bool TracePanel::hasDeadlock() const
{
    return shownReport() && !m_locks.isEverything()
        && std::ranges::any_of(shownReport()->findings, [this](const TraceFinding& finding) {
               return finding.kind == TraceFinding::Kind::Deadlock && isSelected(finding.database, finding.keys);
           });
}

bool TracePanel::givesAdvice(const QString& advice) const
{
    return std::ranges::any_of(
        m_fixes, [&advice](const QString& fix) { return !fix.isEmpty() && advice.contains(fix); });
}

void TracePanel::offerTrace()
{
    m_message->clear();
    LockRecord lock;
    lock.key = m_locks.key.value_or(QByteArray());
    lock.database = m_locks.database.value_or(0);
    m_trace.prepare(m_locks.key ? &lock : nullptr);
}

const TraceReport* TracePanel::shownReport() const
{
    const std::optional<TraceReport>& report = m_trace.flow().report();
    if (!report || Presentation::isOn())
        return nullptr;

    // A trace of one key says nothing about the locks outside its wait chain.
    const std::optional<QByteArray>& key = m_trace.flow().reportKey();
    const auto isAsked = [this](const TracedLock& lock) { return isSelected(lock.database, { lock.key }); };
    const bool isOfTheseLocks
        = !key || key == m_locks.key || m_locks.isEverything() || std::ranges::any_of(report->locks, isAsked);
    return isOfTheseLocks ? &*report : nullptr;
}

QString TracePanel::ageNote() const
{
    const TraceReport* report = shownReport();
    if (!report || !report->isFinal || m_clients.lists.isEmpty())
        return {};
    const qint64 untilMs = m_trace.flow().reportStart().toMSecsSinceEpoch() + report->durationMs;
    const QByteArray tracedKey = m_trace.flow().reportKey().value_or(QByteArray());
    return oldClientsNote(
        untilMs, m_session.clock().wallNow().toMSecsSinceEpoch(), adviceTarget(m_trace).hasJustDiagnosed(tracedKey));
}

QString TracePanel::originText() const
{
    if (const TraceFlow& flow = m_trace.flow(); flow.step() == TraceFlow::Step::Running) {
        const std::optional<TraceReport>& live = flow.report();
        const qint64 totalMs = flow.request().duration.count();
        return tr("Tracing, %1 of %2 s").arg(live ? std::min(live->durationMs, totalMs) / 1000 : 0).arg(totalMs / 1000);
    }

    const TraceReport* report = shownReport();
    if (report && report->stop == TraceStop::MonitorRefused)
        return tr("Without MONITOR, only tokens can name the holders, and Redis does not record who waits.");

    if (report) {
        const std::optional<QByteArray>& key = m_trace.flow().reportKey();
        const qint64 startMs = m_trace.flow().reportStart().toMSecsSinceEpoch();
        const QString from = wallSecondText(startMs);
        const QString until = wallSecondText(startMs + report->durationMs);
        const QString origin = key ? tr("%1 and its wait chain were traced from %2 to %3.")
                                         .arg(displayText(*key, longestTracePanelKey), from, until)
                                   : tr("Traced from %1 to %2.").arg(from, until);
        const bool isTableRecorded = m_clients.lists.isEmpty() && !m_tables.isEmpty();
        if (isTableRecorded)
            return tr("%1 The table shows the recorded holds, and not this trace.").arg(origin);
        return QString(origin + u' ' + ageNote()).trimmed();
    }

    if (const QString refusal = m_trace.refusal(); !refusal.isEmpty())
        return refusal;
    const QString unknown = !m_tables.isEmpty()
        ? tr("Tokens or earlier traces name these holders, but Redis does not record who waits.")
        : m_chart ? tr("The tokens do not name their holders, and Redis does not record who waits.")
                  : tr("Redis does not record which clients hold a lock or wait for it.");
    return tr("%1 Click Diagnose to find the clients.").arg(unknown);
}

void TracePanel::refreshControls()
{
    const bool isRunning = m_trace.flow().step() == TraceFlow::Step::Running;
    m_stop->setVisible(isRunning);
    m_find->setEnabled(m_trace.refusal().isEmpty() && !isRunning);
    m_origin->setText(originText());
    setTextTone(*m_origin, ageNote().isEmpty() ? CardTone::Muted : CardTone::Warning);

    // On an empty tab, the explanation is in the middle.
    const bool isEmpty = !isRunning && !shownReport() && m_tables.isEmpty();
    m_origin->setContentsMargins(tightMargin, isEmpty ? pageMargin + widePaneMargin : 0, 0, 0);
    m_origin->setAlignment(isEmpty ? Qt::AlignCenter : Qt::AlignLeading | Qt::AlignVCenter);
}

void TracePanel::refreshReport()
{
    showClients();
    refreshControls();

    const TraceReport* report = shownReport();
    showFindings(report ? *report : TraceReport());
    if (report) {
        showSummary(*report);
    } else {
        m_summaryFold->hide();
        m_summary->clear();
        m_marked.clear();
    }
    showOffer();
    Q_EMIT findingsShown();
}

/// The tally need not change when the last problem of a finding's holds ends, because it omits notes.
void TracePanel::followEndings()
{
    const TraceReport* report = shownReport();
    if (!report || !report->isFinal)
        return;

    QList<qint64> endings;
    for (const TraceFinding& finding : report->findings) {
        const std::optional<Problem> ended = m_trace.problems().endOf(finding);
        endings += ended ? ended->endedAtMs : 0;
    }
    if (std::exchange(m_endings, endings) != endings)
        refreshReport();
}

void TracePanel::showSummary(const TraceReport& report)
{
    QStringList details = report.notes;
    if (const QString coverage = traceCoverageText(report); !coverage.isEmpty())
        details.prepend(coverage);
    const auto isMissing = [&report](const Problem& problem) {
        if (problem.severity == TraceSeverity::Info || needsOwnCard(problem))
            return false;
        return std::ranges::none_of(report.findings, [&problem](const TraceFinding& finding) {
            // The keys of a finding are a sample, which need not include the first key of the problem.
            const auto isNamed = [&](const QByteArray& name) { return finding.names(problem.database, name); };
            return finding.severity != TraceSeverity::Info && std::ranges::any_of(problem.keys, isNamed);
        });
    };
    if (const auto others = std::ranges::count_if(m_trace.problems().diagnosis().problems, isMissing); others > 0)
        details.prepend(
            tr("The Locks page lists %n more problems that this trace does not show.", nullptr, int(others)));
    const bool isCutShort = std::ranges::any_of(report.coverage.blindSpots(), [&report](const BlindSpot& spot) {
        const bool isCancellation = spot.kind == BlindSpot::Kind::TraceStopped && report.stop == TraceStop::Cancelled;
        return spot.couldChangeAnswer && !isCancellation;
    });

    // Below the results of one lock, the totals of the whole trace are detail. Until it ends, they would come and go.
    const bool isRunning = !report.isFinal && m_trace.flow().step() == TraceFlow::Step::Running;
    const bool hasOwnResults = !isCutShort && !(m_tables.isEmpty() && m_cards.isEmpty());
    const bool isDetail = !m_locks.isEverything() && (isRunning || hasOwnResults);
    m_summaryFold->setVisible(isDetail);
    if (isDetail && !m_summaryFold->isChecked())
        return m_summary->clear();

    const QString tally = tallySentence(m_trace.tracedTally());
    const QString verdict = m_locks.isEverything() ? tally : tr("All locks: %1").arg(tally);
    m_summary->showMessage(
        isCutShort ? Tone::Warning : Tone::Neutral, verdict + u' ' + traceExtentText(report), details.join(u'\n'));
}

void TracePanel::showClients()
{
    const ClientNamer namer(m_chart.get(), Presentation::isOn());
    const std::optional<TraceReport>& report = m_trace.flow().report();
    m_clients = report ? tracedLockClients(*report, m_trace.problems().diagnosis(), m_locks, namer, m_trace.causes())
                       : LockClients();

    QList<ClientList> tables = m_clients.lists;
    if (tables.isEmpty() && m_chart)
        tables += tokenClients(*m_chart, m_figures, namer);
    tables.removeIf([](const ClientList& list) { return list.rows.isEmpty(); });

    while (m_tables.size() > tables.size())
        delete m_tables.takeLast();

    for (qsizetype i = 0; i < tables.size(); ++i) {
        if (i == m_tables.size()) {
            m_tables += new ClientTable(m_findings->widget());
            m_tableColumn->addWidget(m_tables.constLast());
        }
        m_tables.at(i)->showTable(tables.at(i));
    }
    Q_EMIT clientsShown();
}

void TracePanel::showFindings(const TraceReport& report)
{
    const bool omitsContention = report.hasWarnings() || !m_clients.lists.isEmpty();
    const ProblemReport& diagnosis = m_trace.problems().diagnosis();
    QList<Card> findings;
    for (const TraceFinding& finding : report.findings) {
        // A semaphore without permits has no holder that could be silent.
        const auto replaces = [&finding](const Problem& problem) {
            return problem.rule == Rule::NoFreePermit && finding.names(problem.database, problem.keys.first());
        };
        if (isExplainedByRole(finding, m_trace.problems().account(), diagnosis) || isOverruled(finding, diagnosis)
            || std::ranges::any_of(diagnosis.problems, replaces))
            continue;

        // A trace of one lock follows its wait chain, so all its findings belong to that lock.
        const bool isAsked = m_trace.flow().reportKey() || isSelected(finding.database, finding.keys);
        // The lanes and the tables show plain contention, which must not bury the problems.
        if (isAsked && (!omitsContention || finding.kind != TraceFinding::Kind::Contention || !finding.cycle.isEmpty()))
            findings.append({ &finding, nullptr, finding.severity });
    }
    for (const Problem& problem : diagnosis.problems) {
        const bool isAsked = shownReport() && isSelected(problem.database, problem.keys);
        if (isAsked && needsOwnCard(problem) && (m_locks.key || problem.severity != TraceSeverity::Info))
            findings.append({ nullptr, &problem, problem.severity });
    }

    std::ranges::stable_sort(findings, std::greater(), &Card::severity);
    showCards(findings, report);
}

void TracePanel::showCards(const QList<Card>& findings, const TraceReport& report)
{
    const ProblemReport& diagnosis = m_trace.problems().diagnosis();
    const qsizetype count = std::min(findings.size(), mostTraceCards);
    // A problem that is found later must not push down a table that is on the screen.
    const bool keepsTableFirst
        = m_resultColumn->direction() == QBoxLayout::TopToBottom && std::ranges::any_of(m_tables, &QWidget::isVisible);
    const bool isProblemFirst = !keepsTableFirst && count > 0 && findings.first().severity != TraceSeverity::Info;
    m_resultColumn->setDirection(isProblemFirst ? QBoxLayout::BottomToTop : QBoxLayout::TopToBottom);

    const qint64 untilMs = m_trace.flow().reportStart().toMSecsSinceEpoch() + report.durationMs;
    m_fixes.clear();
    while (m_cards.size() > count)
        delete m_cards.takeLast();
    for (qsizetype i = 0; i < count; ++i) {
        if (i == m_cards.size()) {
            m_cards += new TraceFindingCard(m_findings->widget());
            m_cardColumn->addWidget(m_cards.constLast());
        }

        if (const TraceFinding* finding = findings.at(i).finding) {
            const std::optional<Problem> ended = m_trace.problems().endOf(*finding);
            m_cards.at(i)->showFinding(*finding, report, ended ? &*ended : nullptr, report.isFinal ? untilMs : 0);
            if (!ended)
                m_fixes << finding->fix << traceKindFix(finding->kind);
        } else {
            m_cards.at(i)->showProblem(*findings.at(i).problem, diagnosis.takenAt, adviceTarget(m_trace));
        }
        m_cards.at(i)->setPageKey(m_locks.key, m_pageVerdict);
    }
    m_moreFindings->setText(
        tr("Findings not shown: %1. Export the trace to see all findings.").arg(findings.size() - count));
    m_moreFindings->setVisible(findings.size() > count);
}

void TracePanel::showOffer()
{
    const TraceReport* report = shownReport();
    m_offeredKeys->clear();
    for (qsizetype i = 0; report && report->isFinal && i < report->locks.size(); ++i) {
        const TracedLock& lock = report->locks[i];
        const bool isListed = lock.isRecognised || isUsedAsLockInTrace(lock);
        const bool isOffered = !isListed && lock.hasActivity() && !m_marked.contains(lock.id);
        if (isOffered && m_offeredKeys->count() < mostOfferedTraceKeys)
            m_offeredKeys->addItem(displayText(lock.key, longestTracePanelKey), int(i));
    }
    m_offer->setVisible(m_offeredKeys->count() > 0);
    m_offer->setEnabled(m_trace.refusal().isEmpty());
}

void TracePanel::markOfferedKey()
{
    if (!shownReport() || !m_session.deployment() || m_offeredKeys->count() == 0)
        return;
    const TracedLock lock = shownReport()->locks.at(m_offeredKeys->currentData().toInt());
    if (const Status marked = m_session.deployment()->markKey(lock.database, lock.key, KeyMark::Lock); !marked)
        return m_message->showError(marked.error());
    m_marked += lock.id;
    m_message->showMessage(Tone::Positive,
        tr("The lock table will now list %1 whenever the key exists.")
            .arg(displayText(lock.key, longestTracePanelKey)));
    showOffer();
}

void TracePanel::askForFile(bool isHtml)
{
    const QString suffix = isHtml ? QStringLiteral("html") : QStringLiteral("json");
    SaveRequest request { tr("Save the trace"), isHtml ? tr("HTML (*.html)") : tr("JSON (*.json)"), suffix,
        QStringLiteral("trace.") + suffix };
    if (!m_namesFile.isEmpty())
        request.inputs += m_namesFile;
    openSaveDialog(this, request, [this](const QString& path) { exportTo(path); });
}

void TracePanel::exportTo(const QString& path)
{
    const TraceReport* report = shownReport();
    if (!report)
        return m_message->showMessage(Tone::Danger, tr("There is no report to save. Click Diagnose first."));
    const bool isHtml = path.endsWith(u".html", Qt::CaseInsensitive) || path.endsWith(u".htm", Qt::CaseInsensitive);
    const Status saved = saveFile(path,
        isHtml ? traceToHtml(*report, problemsBeyondFindings(*report), m_clients.sentence)
               : QByteArray(traceToJson(*report) + '\n'));
    if (saved)
        m_message->showMessage(Tone::Positive, tr("Saved the report as %1.").arg(path));
    else
        m_message->showError(saved.error());
}

void TracePanel::askForNames()
{
    auto* dialog = new QFileDialog(this, tr("Open a hosts file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &TracePanel::loadNames);
    dialog->open();
}

void TracePanel::loadNames(const QString& path)
{
    runInPool<HostNamesJob>(this, { path, {} }, &readHostNames, [this](const HostNamesJob& job) {
        if (!job.names) {
            const Error& error = job.names.error();
            return m_message->showMessage(Tone::Danger, tr("Could not load host names from %1.").arg(job.path),
                error.kind == ErrorKind::Usage ? error.detail : errorMessage(error));
        }
        m_namesFile = job.path;
        m_trace.flow().setNames(*job.names);
        m_message->showMessage(Tone::Positive, tr("Loaded host names from %1.").arg(job.path));
    });
}

} // namespace lockscope
