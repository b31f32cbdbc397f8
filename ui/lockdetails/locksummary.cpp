// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locksummary.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "reports/facts/factsources.h"
#include "reports/facts/facttext.h"
#include "table/lockorder.h"

#include <QDateTime>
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

QString problemAdvice(const SharedLock& lock, const Assessment& verdict, const CommandTarget& target)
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
    for (const QList<NextStep> all = nextSteps(problem, target, 1); const NextStep& step : all)
        steps += step.declaration.isEmpty() ? step.text.chopped(step.warning.size()).trimmed() : QString();
    steps.removeAll(QString());
    return steps.join(u' ');
}

/// `lock` may be recorded or anonymous, so the sheet has no other source.
FactSheet summarySheetOf(const LockRecord& lock, SteadyTime now)
{
    const EvidenceMoment moment { now, QDateTime::currentMSecsSinceEpoch() };
    FactSheet sheet = factSheetOf({ .key = lock.key, .database = lock.database, .now = moment, .lock = &lock });
    if (!sheet.holder)
        return sheet;

    // The age has a row of its own, and a recording has the holder's name but not its token.
    sheet.holder->heldMs = 0;
    if (Presentation::isOn())
        sheet.holder->name = Presentation::word();
    else if (!lock.extras->owner.isEmpty())
        sheet.holder->name = lock.extras->owner;
    return sheet;
}

} // namespace

QString lockAdvice(const SharedLock& lock, SteadyTime now, const CommandTarget& target)
{
    if (isPossible(lock))
        return LockSummary::tr("This key might not be a lock.");
    if (lock->state == LockState::Stale)
        return LockSummary::tr("This is the last known state. Wait until the connection is restored.");
    if (lock->state == LockState::Minority)
        return LockSummary::tr("Too few masters report this holder, so the lock is not held.");
    const Assessment verdict = assess(lock, now);
    if (verdict.problem)
        return problemAdvice(lock, verdict, target);
    if (verdict.holdsData)
        return dataCollisionFix();
    if (isProbablyStuck(lock) && target.isTraceRefused)
        return LockSummary::tr(
            "This lock may be stuck. Check whether the holder is still running before you force-release the lock.");
    if (isProbablyStuck(lock))
        return LockSummary::tr(
            "This lock may be stuck. Press F6 to trace the holder before you force-release the lock.");
    const bool isTraced = lock->extras->evidence && lock->extras->evidence->isTraced();
    if (!isTraced && !target.isTraceRefused && (verdict.liveness != Liveness::Alive || verdict.isContended))
        return LockSummary::tr("Press F6 to see whether the holder is active and who is waiting.");
    return {};
}

LockSummary::LockSummary(QWidget* parent)
    : QWidget(parent)
    , m_problem(textLabel({}, this))
    , m_rows(new QWidget(this))
    , m_advice(textLabel({}, this))
{
    QFont font = m_problem->font();
    font.setWeight(QFont::DemiBold);
    m_problem->setFont(font);
    m_problem->setObjectName(QStringLiteral("problem"));
    m_advice->setObjectName(QStringLiteral("advice"));
    m_advice->setAccessibleName(tr("Action"));
    m_problem->setContentsMargins(0, 0, 0, 4);
    m_advice->setContentsMargins(0, 4, 0, 0);
    auto* grid = new QGridLayout(m_rows);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);

    const std::array<QString, rowCount> titles { factLabel(FactPart::Holder), factLabel(FactPart::Waiters),
        tr("Held for"), tr("Usual hold"), tr("Remaining") };
    constexpr std::array<const char*, rowCount> names { "holder", "waiters", "heldFor", "usualHold", "remaining" };
    for (size_t row = 0; row < rowCount; ++row) {
        m_values[row] = textLabel({}, m_rows);
        m_values[row]->setObjectName(QString::fromLatin1(names[row]));
        m_values[row]->setAccessibleName(titles[row]);
        m_values[row]->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        grid->addWidget(mutedLabel(titles[row], m_rows), int(row), 0, Qt::AlignTop);
        grid->addWidget(m_values[row], int(row), 1);
    }
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 4, 0, 4 }, 4), { m_problem, m_rows, m_advice });
}

void LockSummary::setSheet(QWidget* sheet)
{
    // The rows and the sheet read as one table.
    const std::array grids { static_cast<QGridLayout*>(m_rows->layout()), static_cast<QGridLayout*>(sheet->layout()) };
    int titleWidth = 0;
    for (const QGridLayout* grid : grids) {
        for (int row = 0; row < grid->rowCount(); ++row)
            titleWidth = std::max(titleWidth, grid->itemAtPosition(row, 0)->widget()->sizeHint().width());
    }
    for (QGridLayout* grid : grids)
        grid->setColumnMinimumWidth(0, titleWidth);

    static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_advice), sheet);
}

void LockSummary::show(const LockRecord& lock, SteadyTime now, const QString& usualHold, const CommandTarget& target)
{
    const Assessment verdict = assess(lock, now);
    setLiveText(m_problem,
        verdict.problem ? tr("%1: %2", "kind of problem and its evidence")
                              .arg(problemKindTitle(*verdict.problem), problemPhrase(verdict))
                        : QString());
    m_problem->setVisible(verdict.problem.has_value());
    m_rows->show();

    const FactSheet sheet = summarySheetOf(lock, now);
    const QString holder = sheet.holder ? factText(sheet, FactPart::Holder) : lock.extras->owner;
    setLiveText(m_values[Holder], holder);
    showSummaryRow(m_values[Holder], !holder.isEmpty());
    setLiveText(m_values[Waiters], sheet.waiters ? factText(sheet, FactPart::Waiters) : tr("unknown"));

    setLiveText(m_values[Usual], usualHold);
    showSummaryRow(m_values[Usual], !usualHold.isEmpty());
    setLiveText(m_values[Held], heldText(lock, now));
    setLiveText(m_values[Remaining], lock.hasDeadline() ? remainingText(lock, now) : tr("no TTL"));

    const QString advice = lockAdvice(lock, now, target);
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
