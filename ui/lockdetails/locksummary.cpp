// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "base/text/bytetext.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "table/lockorder.h"

#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int summaryTokenCharacters = 40;

QString whoText(const LockRecord& lock)
{
    if (!lock.extras->owner.isEmpty())
        return lock.extras->owner;
    return lock.hasToken ? displayText(lock.token, summaryTokenCharacters)
                         : LockSummary::tr("Cannot identify the holder");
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
    for (const QList<NextStep> all = nextSteps(problem, {}, 1); const NextStep& step : all)
        steps += step.declaration.isEmpty() ? step.text : QString();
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
        auto* label = new QLabel(title, m_rows);
        label->setForegroundRole(QPalette::PlaceholderText);
        grid->addWidget(label, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1);
    };
    addRow(0, tr("Holder"), m_holder);
    const std::array<QString, rowCount> titles { tr("Held for"), tr("Remaining"), tr("Waiters"), tr("Signs of life") };
    constexpr std::array<const char*, rowCount> names { "heldFor", "remaining", "waiters", "signsOfLife" };
    for (size_t row = 0; row < rowCount; ++row) {
        m_values[row] = textLabel({}, m_rows);
        m_values[row]->setObjectName(QString::fromLatin1(names[row]));
        m_values[row]->setAccessibleName(titles[row]);
        m_values[row]->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        addRow(int(row) + 1, titles[row], m_values[row]);
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 4);
    layout->setSpacing(8);
    layout->addWidget(m_problem);
    layout->addWidget(m_rows);
    layout->addWidget(m_advice);
}

void LockSummary::show(const LockRecord& lock, SteadyTime now)
{
    const Assessment verdict = assess(lock, now);
    setLiveText(m_problem,
        verdict.problem ? tr("%1: %2", "kind of problem and its evidence")
                              .arg(problemKindTitle(*verdict.problem), problemPhrase(verdict))
                        : QString());
    m_problem->setVisible(verdict.problem.has_value());
    m_rows->show();
    // A traced holder begins with its name. Tokens differ at both ends.
    const bool isTraced = lock.extras->evidence && !lock.extras->evidence->holders.isEmpty();
    m_holder->setElideMode(isTraced ? Qt::ElideRight : Qt::ElideMiddle);
    m_holder->setText(whoText(lock));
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
