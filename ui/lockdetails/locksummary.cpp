// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "table/lockorder.h"

#include <QGridLayout>
#include <QLabel>

namespace lockscope {

namespace {

/// Shows or hides a value together with its title.
void showSummaryRow(QWidget* value, bool isShown)
{
    const auto* grid = static_cast<QGridLayout*>(value->parentWidget()->layout());
    grid->itemAt(grid->indexOf(value) - 1)->widget()->setVisible(isShown);
    value->setVisible(isShown);
}

QString problemAdvice(const SharedLock& lock, const Assessment& verdict)
{
    Problem problem;
    problem.kind = *verdict.problem;
    problem.rule = verdict.rule;
    problem.severity = verdict.severity;
    problem.keys = { lock->key };
    problem.locks = { lock };
    problem.verdict = verdict;
    if (verdict.finding)
        problem.finding = *verdict.finding;
    QStringList steps;
    // A step's warning is about its command, which is not shown here.
    for (const QList<NextStep> all = nextSteps(problem, {}, 1); const NextStep& step : all)
        steps += step.declaration.isEmpty() ? step.text.chopped(step.warning.size()).trimmed() : QString();
    steps.removeAll(QString());
    return steps.join(u' ');
}

} // namespace

QString lockAdvice(const SharedLock& lock, SteadyTime now)
{
    if (isPossible(lock))
        return LockSummary::tr("This key might not be a lock.");
    if (lock->state == LockState::Stale)
        return LockSummary::tr("This is the last known state. Wait until the connection is restored.");
    if (lock->state == LockState::Minority)
        return LockSummary::tr("Too few masters report this holder, so the lock is not held.");
    const Assessment verdict = assess(lock, now);
    if (verdict.problem)
        return problemAdvice(lock, verdict);
    if (verdict.holdsData)
        return dataCollisionFix();
    if (isProbablyStuck(lock))
        return LockSummary::tr(
            "This lock may be stuck. Press F6 to trace the holder before you force-release the lock.");
    const bool isTraced = lock->extras->evidence && lock->extras->evidence->isTraced();
    if (!isTraced && (verdict.liveness != Liveness::Alive || verdict.isContended))
        return LockSummary::tr("Press F6 to see whether the holder is active and who is waiting.");
    return {};
}

LockSummary::LockSummary(QWidget* parent)
    : QWidget(parent)
    , m_problem(textLabel({}, this))
    , m_rows(new QWidget(this))
    , m_holder(new ElidedLabel(m_rows))
    , m_advice(textLabel({}, this))
{
    QFont font = m_holder->font();
    font.setWeight(QFont::DemiBold);
    m_holder->setFont(font);
    m_problem->setFont(font);
    m_problem->setObjectName(QStringLiteral("problem"));
    m_advice->setObjectName(QStringLiteral("advice"));
    m_advice->setAccessibleName(tr("Action"));
    auto* grid = new QGridLayout(m_rows);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    const auto addRow = [this, grid](int row, const QString& title, QWidget* value) {
        QLabel* label = mutedLabel(title, m_rows);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
    };
    addRow(0, tr("Holder"), m_holder);
    const std::array<QString, rowCount> titles { tr("Held for"), tr("Usual hold"), tr("Remaining"), tr("Waiters"),
        tr("Signs of life") };
    constexpr std::array<const char*, rowCount> names { "heldFor", "usualHold", "remaining", "waiters", "signsOfLife" };
    for (size_t row = 0; row < rowCount; ++row) {
        m_values[row] = textLabel({}, m_rows);
        m_values[row]->setObjectName(QString::fromLatin1(names[row]));
        m_values[row]->setAccessibleName(titles[row]);
        m_values[row]->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        addRow(int(row) + 1, titles[row], m_values[row]);
    }
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 4, 0, 4 }, 8), { m_problem, m_rows, m_advice });
}

void LockSummary::show(const LockRecord& lock, SteadyTime now, const QString& usualHold)
{
    const Assessment verdict = assess(lock, now);
    setLiveText(m_problem,
        verdict.problem ? tr("%1: %2", "kind of problem and its evidence")
                              .arg(problemKindTitle(*verdict.problem), problemPhrase(verdict))
                        : QString());
    m_problem->setVisible(verdict.problem.has_value());
    m_rows->show();
    // A traced holder begins with its name.
    const bool isTraced = lock.extras->evidence && !lock.extras->evidence->holders.isEmpty();
    m_holder->setElideMode(isTraced ? Qt::ElideRight : Qt::ElideMiddle);
    m_holder->setText(lock.extras->owner.isEmpty() ? tr("Cannot identify the holder") : lock.extras->owner);
    showSummaryRow(m_holder, !lock.extras->owner.isEmpty() || !lock.hasToken);
    setLiveText(m_values[Usual], usualHold);
    showSummaryRow(m_values[Usual], !usualHold.isEmpty());
    setLiveText(m_values[Held], heldText(lock, now));
    setLiveText(m_values[Remaining], lock.hasDeadline() ? remainingText(lock, now) : tr("no TTL"));
    const QString waiters = lock.state == LockState::Stale ? QString() : waitersText(lock, verdict, now);
    setLiveText(m_values[Waiters], waiters.isEmpty() ? tr("unknown") : waiters);
    setLiveText(m_values[Life], livenessText(lock, verdict, now));
    const QString advice = lockAdvice(lock, now);
    setLiveText(m_advice, advice);
    m_advice->setHidden(advice.isEmpty());
}

void LockSummary::showGone(const QString& how)
{
    m_problem->hide();
    m_rows->hide();
    setLiveText(m_advice, how);
    m_advice->show();
}

void LockSummary::forgetSelections()
{
    for (QLabel* value : m_values)
        clearSelection(value);
    clearSelection(m_problem);
    clearSelection(m_advice);
}

} // namespace lockscope
