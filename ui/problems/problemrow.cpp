// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemrow.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "common/lockactionbar.h"
#include "common/presentation.h"
#include "common/urgencytone.h"
#include "common/widgets/badge.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "monitor/normalgroup.h"
#include "operations/model/safetysettings.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr int charactersWithBlockedCount = 130;

/// What is only worth checking takes one line, and blocks nobody.
ProblemRowText quietRowText(const Problem& problem, const ProblemRowText& full)
{
    const QString subject = problemSubject(problem);
    const QString remark = isLeaderWithStandbys(problem) ? leaderText(problem.waiters) : full.headline;
    return { remark.contains(subject) && !isLeaderWithStandbys(problem) ? remark
                                                                        : ProblemRow::tr("%1: %2").arg(subject, remark),
        {}, full.detail };
}

QString commandsForProblem(const Problem& problem, const CommandTarget& target)
{
    QStringList commands;
    for (const QList<NextStep> steps = nextSteps(problem, target, SafetySettings::read().maximumLocksPerAct);
         const NextStep& step : steps) {
        if (!step.warning.isEmpty())
            commands += u"# " + step.warning;
        commands += step.command;
    }
    commands.removeAll(QString());
    return commands.join(u'\n');
}

} // namespace

ProblemRow::ProblemRow(const CommandTarget& target, QWidget* parent)
    : QWidget(parent)
    , m_kind(new Badge(this))
    , m_summary(new ElidedLabel(this))
    , m_holder(new ElidedLabel(this))
    , m_usual(new QLabel(this))
    , m_blocked(new QLabel(this))
    , m_normal(new QToolButton(this))
    , m_actions(new LockActionBar(this, true))
{
    m_holder->setMuted(true);
    m_actions->setCommands([this, &target] {
        return QList<LockActionBar::Command> { { tr("Suggested commands"), commandsForProblem(m_problem, target) } };
    });
    m_normal->setObjectName(QStringLiteral("declareNormal"));
    m_normal->setText(tr("This is normal…"));
    m_normal->setToolTip(tr("Declare what is normal for this lock group"));
    m_normal->setAutoRaise(true);
    connect(m_normal, &QToolButton::clicked, this, [this] {
        if (const std::optional<LockRole> role = normalRoleOf(m_problem))
            Q_EMIT normalRequested(m_problem.locks.front()->key, *role);
    });
    // All rows start their text at the same place.
    int widest = 0;
    for (const ProblemKind kind : { ProblemKind::Blocking, ProblemKind::Abandoned, ProblemKind::LeaseTooShort }) {
        m_kind->setState(Tone::Danger, toneIcon(Tone::Danger), problemTitle(kind, Urgency::Warning));
        widest = std::max(widest, m_kind->sizeHint().width());
    }
    m_kind->setState(Tone::Neutral, {}, urgencyText(Urgency::WorthChecking));
    widest = std::max(widest, m_kind->sizeHint().width());
    auto* kindColumn = new QVBoxLayout;
    kindColumn->setSpacing(0);
    kindColumn->addStrut(widest);
    kindColumn->addWidget(m_kind, 0, Qt::AlignVCenter | Qt::AlignLeading);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(0);
    texts->addWidget(m_summary);
    texts->addWidget(m_holder);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 3, 8, 4);
    row->setSpacing(8);
    row->addLayout(kindColumn);
    row->addLayout(texts, 1);
    row->addWidget(m_usual);
    row->addWidget(m_blocked);
    row->addWidget(m_normal);
    row->addWidget(m_actions);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void ProblemRow::showProblem(const Problem& problem, SteadyTime now, bool isCompact)
{
    m_problem = problem;
    const bool hidesClients = Presentation::isOn();
    const Urgency urgency = urgencyOf(problem);
    const bool isQuiet = urgency == Urgency::WorthChecking;
    const Tone tone = urgencyTone(urgency);
    m_kind->setState(tone, isQuiet ? QString() : toneIcon(tone),
        isQuiet ? urgencyText(urgency) : problemTitle(problem.kind, urgency));
    const ProblemRowText full = problemRowText(problem, now, !hidesClients);
    const ProblemRowText text = isQuiet ? quietRowText(problem, full) : full;
    m_summary->setMuted(isQuiet);
    m_summary->setText(text.headline);
    m_blocked->setText(text.blocked);
    m_holder->setText(text.detail);
    m_holder->setHidden(isCompact || isQuiet || text.detail.isEmpty());
    QStringList lines { text.headline, text.blocked, text.detail };
    if (!hidesClients)
        lines << problemEvidence(problem, now);
    lines.removeAll(QString());
    m_summary->setToolTip(plainTip(lines.join(u'\n')));
    QStringList spoken { urgencyText(urgency), m_kind->text(), text.headline, text.blocked };
    spoken.removeDuplicates();
    setAccessibleName(spoken.join(u'\n'));
    m_actions->setAccessibleName(accessibleName());
    m_actions->setOffersRelease(!isQuiet);
    m_actions->setSubject(subjectOfProblem(problem));
    fitToWidth();
}

void ProblemRow::setUsualHold(const QString& comparison)
{
    m_usual->setText(comparison);
    fitToWidth();
}

LockSubject subjectOfProblem(const Problem& problem)
{
    LockSubject subject;
    for (const SharedLock& lock : problem.locks)
        subject.locks.append({ lock->key, lock->database, lock->id.isValid() ? lock : SharedLock() });
    for (const QByteArray& key : subject.locks.isEmpty() ? problem.keys : QList<QByteArray>())
        subject.locks.append({ key, problem.database });
    if (problem.kind == ProblemKind::Deadlock)
        subject.mostReleased = 1; // enough to break the cycle
    else if (!problem.isAboutCurrentHolds() || problem.severity == TraceSeverity::Info || problem.verdict.holdsData)
        subject.mostReleased = 0;
    return subject;
}

void ProblemRow::resizeEvent(QResizeEvent*)
{
    fitToWidth();
    m_actions->setNarrow(m_blocked->isHidden());
}

// In a narrow window the headline needs the room, and the table has the number of waiters.
void ProblemRow::fitToWidth()
{
    const bool isNarrow = width() < fontMetrics().averageCharWidth() * charactersWithBlockedCount;
    m_usual->setHidden(isNarrow || m_usual->text().isEmpty());
    m_blocked->setHidden(isNarrow);
    m_normal->setHidden(isNarrow || Presentation::isOn() || !normalRoleOf(m_problem));
}

void ProblemRow::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    if (m_problem.severity != TraceSeverity::Info)
        painter.fillRect(rect(), currentColors().base);
    painter.fillRect(0, height() - 1, width(), 1, currentColors().border);
}

} // namespace lockscope
