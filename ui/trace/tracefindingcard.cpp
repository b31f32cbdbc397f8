// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/tracefindingcard.h"

#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/lockactionbar.h"
#include "common/style/stylemetrics.h"
#include "common/urgencytone.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "reports/tracetext.h"
#include "trace/deadlockgraph.h"

#include <QFormLayout>
#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int charactersBesideGraph = 125;

} // namespace

TraceFindingCard::TraceFindingCard(QWidget* parent)
    : QWidget(parent)
    , m_heading(new Badge(this))
    , m_evidence(textLabel({}, this))
    , m_keys(textLabel({}, this))
    , m_culprits(textLabel({}, this))
    , m_victims(textLabel({}, this))
    , m_fix(textLabel({}, this))
    , m_actions(new LockActionBar(this))
    , m_graph(new DeadlockGraph(this))
    , m_form(new QFormLayout)
    , m_columns(new QBoxLayout(QBoxLayout::TopToBottom, this))
{
    m_form->setVerticalSpacing(3);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    for (const auto& [title, field] : { std::pair(tr("Evidence"), m_evidence), std::pair(tr("Keys"), m_keys),
             std::pair(tr("Culprit"), m_culprits), std::pair(tr("Victim"), m_victims), std::pair(tr("Fix"), m_fix) }) {
        QLabel* label = mutedLabel(title, this);
        label->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // stays beside the first line
        field->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        m_form->addRow(label, field);
    }
    auto* texts = new QVBoxLayout;
    texts->setSpacing(8);
    m_actions->ignoreWindowShortcuts();
    m_actions->omitCopy();
    addParts(texts, { { m_heading, 0, Qt::AlignLeading }, m_form, { m_actions, 0, Qt::AlignLeading } });
    m_columns->setContentsMargins(tightMargin, controlSpacing, tightMargin, paneMargin);
    m_columns->setSpacing(18);
    m_columns->addLayout(texts, 1);
    m_columns->addWidget(m_graph, 0, Qt::AlignVCenter);
}

QLabel* TraceFindingCard::labelOf(QLabel* field) const { return qobject_cast<QLabel*>(m_form->labelForField(field)); }

void TraceFindingCard::setField(QLabel* field, const QString& text)
{
    field->setText(text);
    field->setHidden(text.isEmpty());
    m_form->labelForField(field)->setHidden(text.isEmpty());
}

void TraceFindingCard::showHeading(const TraceFinding& finding, const Problem* ended, qint64 asOfMs)
{
    m_tone = std::array { Tone::Info, Tone::Warning, Tone::Danger }[size_t(finding.severity)];
    // As in the problem panel, red means that clients are blocked.
    if (m_tone == Tone::Warning
        && (finding.kind == TraceFinding::Kind::Blocking || finding.kind == TraceFinding::Kind::SilentHolder))
        m_tone = Tone::Danger;

    if (ended) {
        const QString dated = ended->state() == ProblemState::Ended ? tr("%1, ended at %2") : tr("%1, last seen at %2");
        m_tone = Tone::Neutral;
        m_heading->setState(m_tone, QStringLiteral("history"),
            dated.arg(traceKindTitle(finding.kind), wallTimeText(ended->endedAtMs).section(u'.', 0, 0)));
    } else {
        // The evidence is in the present tense, and its ages count from the end of the trace.
        const QString heading = traceFindingHeading(finding);
        m_heading->setState(
            m_tone, toneIcon(m_tone), asOfMs == 0 ? heading : tr("%1, as of %2").arg(heading, wallSecondText(asOfMs)));
    }
    setAccessibleName(m_heading->text());
}

void TraceFindingCard::showFinding(
    const TraceFinding& finding, const TraceReport& report, const Problem* ended, qint64 asOfMs)
{
    showHeading(finding, ended, asOfMs);

    const bool isRepeatedMistake = finding.count > 1 && finding.kind > TraceFinding::Kind::Deadlock
        && finding.kind < TraceFinding::Kind::SilentHolder;
    setField(m_evidence,
        isRepeatedMistake
            ? tr("%1 Occurrences: %2.").arg(finding.evidence, tracedCountText(finding.count, finding.isKeyCountExact))
            : finding.evidence);
    setField(m_keys, traceFindingKeysText(finding));
    // Holding a lock is no mistake, and neither is waiting for it.
    m_isAboutHold = finding.kind >= TraceFinding::Kind::SilentHolder && !ended;
    m_advisesOnHolder = m_isAboutHold && finding.kind != TraceFinding::Kind::Contention;
    m_asOfMs = asOfMs;
    const bool isMistake = finding.kind < TraceFinding::Kind::SilentHolder;
    labelOf(m_culprits)->setText(isMistake ? tr("Culprit") : tr("Holder"));
    labelOf(m_victims)->setText(isMistake ? tr("Victim") : tr("Waiters"));
    setField(m_culprits, traceFindingClientsText(finding.clients, finding.hasMoreClients));
    setField(m_victims, traceFindingClientsText(finding.victims, finding.hasMoreVictims));
    setField(m_fix, finding.fix);

    LockSubject subject;
    for (const TracedLock& lock : report.locks) {
        if (finding.names(lock.database, lock.key))
            subject.locks.append({ lock.key, lock.database, {}, lock.tokenIds });
    }
    // As in the problem panel, a finding about the application's code is not fixed by a release.
    if (finding.kind < TraceFinding::Kind::SilentHolder || finding.isDataCollision)
        subject.mostReleased = 0;
    if (finding.kind == TraceFinding::Kind::Deadlock)
        subject.mostReleased = 1; // enough to break the cycle
    m_actions->setOffersRelease(finding.severity != TraceSeverity::Info && !ended);
    m_actions->setSubject(subject);
    // The graph would present an unconfirmed cycle as a deadlock.
    const bool hasGraph = finding.kind == TraceFinding::Kind::Deadlock && !finding.cycle.isEmpty() && !ended;
    m_graph->setCycle(hasGraph ? finding.cycle : QList<DeadlockStep>());
    m_graph->setHidden(!hasGraph);
    update();
}

void TraceFindingCard::showProblem(const Problem& problem, SteadyTime now, const CommandTarget& target)
{
    const Urgency urgency = urgencyOf(problem);
    m_isAboutHold = false;
    m_tone = urgencyTone(urgency);
    m_heading->setState(
        m_tone, toneIcon(m_tone), urgency == Urgency::WorthChecking ? urgencyText(urgency) : problemTitle(problem));
    setAccessibleName(m_heading->text());
    setField(m_evidence, problemEvidence(problem, now).join(u' '));
    setField(m_keys, problemSubject(problem));
    setField(m_culprits, {});
    setField(m_victims, {});
    setField(m_fix, nextSteps(problem, target, 1).value(0).text);
    LockSubject subject;
    for (const QByteArray& key : problem.keys)
        subject.locks.append({ key, problem.database });
    subject.mostReleased = 0;
    m_actions->setOffersRelease(false);
    m_actions->setSubject(subject);
    m_graph->hide();
    update();
}

PageSection TraceFindingCard::section() const
{
    PageSection section { m_heading->text() };
    for (QLabel* field : { m_evidence, m_keys, m_culprits, m_victims, m_fix }) {
        if (!field->text().isEmpty())
            section.lines += labeledPageLine(labelOf(field)->text(), field->text());
    }
    return section;
}

void TraceFindingCard::setPageKey(const std::optional<QByteArray>& key, const QString& verdict)
{
    const auto isOfPage = [&key](const LockSubject::Lock& lock) { return lock.key == key; };
    const bool isOfPageLock = std::ranges::any_of(m_actions->subject().locks, isOfPage);
    m_actions->setHidden(isOfPageLock);
    if (isOfPageLock && m_isAboutHold && !verdict.isEmpty() && !m_heading->text().startsWith(verdict)) {
        m_tone = Tone::Neutral;
        m_heading->setState(m_tone, QStringLiteral("history"),
            m_asOfMs == 0 ? tr("Seen by the trace") : tr("Seen by the trace at %1").arg(wallSecondText(m_asOfMs)));
        setAccessibleName(m_heading->text());
        if (m_advisesOnHolder)
            setField(m_fix, {});
    }
    if (key && m_keys->text() == displayText(*key))
        setField(m_keys, {});
}

void TraceFindingCard::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const bool isWide = width() >= fontMetrics().averageCharWidth() * charactersBesideGraph;
    m_columns->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void TraceFindingCard::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(0, height() - 1, width(), 1, currentColors().border);
}

} // namespace lockscope
