// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/checksview.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "lab/report/stressoutcome.h"
#include "lab/report/stresswording.h"
#include "stresslab/checklanes.h"
#include "stresslab/resultparts.h"

#include <QGridLayout>
#include <QLabel>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostPassesInOneColumn = 8;

bool isSameCheckResult(const LockCheck& a, const LockCheck& b)
{
    return a.name == b.name && a.key == b.key && a.result == b.result && a.cause == b.cause;
}

} // namespace

ChecksView::ChecksView(QWidget* parent)
    : QWidget(parent)
    , m_passedFold(new QToolButton)
    , m_passedList(new QWidget)
    , m_passedSection(foldSection(m_passedFold, {}, m_passedList))
{
    m_passedFold->setObjectName(QStringLiteral("passedChecks"));
    paddedLayout<QGridLayout>(m_passedList, { widePaneMargin + tightMargin, 0, 0, tightMargin }, 4);
    m_passedSection->setParent(parent);
    m_passedSection->hide();

    setAccessibleName(tr("Checks"));
    flushLayout<QVBoxLayout>(this);
    hide();
}

void ChecksView::setChecks(const QList<LockCheck>& checks)
{
    const QList<LockCheck> sorted = worstChecksFirst(checks);
    if (std::ranges::equal(sorted, m_checks, isSameCheckResult))
        return;
    m_checks = sorted;

    delete m_cards;
    m_cards = new QWidget(this);
    auto* cards = flushLayout<QVBoxLayout>(m_cards, 14);
    for (const LockCheck& check : sorted) {
        if (check.result == CheckResult::Failed || check.result == CheckResult::Remark)
            cards->addWidget(makeFinding(check));
    }
    if (countChecks(sorted, CheckResult::NotTested) > 0)
        cards->addWidget(makeUntestedCard());

    layout()->addWidget(m_cards);
    m_cards->show();
    setHidden(cards->count() == 0);
    showPassed();
}

QString ChecksView::titleOf(const LockCheck& check) const
{
    const bool isOnlyKey = std::ranges::count(m_checks, check.key, &LockCheck::key) == m_checks.size();
    const bool isNamedByHeading = isOnlyKey && countChecks(m_checks, CheckResult::NotTested) < m_checks.size();
    return isNamedByHeading ? checkHeading(check) : checkTitleText(check);
}

QWidget* ChecksView::makeFinding(const LockCheck& check) const
{
    QLabel* cause = textLabel(check.cause);
    makeBold(cause);
    scaleFont(cause, 1.15);
    const bool isFailure = check.result == CheckResult::Failed;
    QLabel* property = textLabel((isFailure ? tr("Failed check: %1") : tr("Remark: %1")).arg(titleOf(check)));
    makeNote(property);

    QWidget* card = labparts::card();
    auto* parts = addParts(flushLayout<QVBoxLayout>(card, 6), { cause, property });
    if (!check.steps.isEmpty())
        parts->addWidget(new CheckLanes(check.steps));
    if (check.fix.isEmpty())
        return card;

    auto* label = new QLabel(tr("Fix:"));
    makeBold(label);
    QWidget* fix = labparts::inset();
    addParts(flushLayout<QHBoxLayout>(fix, 6), { { label, 0, Qt::AlignTop }, { textLabel(check.fix), 1 } });
    parts->addWidget(fix);
    return card;
}

QWidget* ChecksView::makeUntestedCard() const
{
    auto* badge = new Badge;
    labparts::showResult(*badge, TestResult::NotTested, Tone::Neutral);
    QLayout* checks = makeUntested();
    checks->setContentsMargins(0, tightMargin, 0, 0);

    QWidget* card = labparts::card();
    addParts(flushLayout<QHBoxLayout>(card, 16), { { badge, 0, Qt::AlignTop }, { checks, 1 } });
    return card;
}

QLayout* ChecksView::makeUntested() const
{
    QStringList reasons;
    for (const LockCheck& check : m_checks) {
        if (check.result == CheckResult::NotTested && !reasons.contains(check.cause))
            reasons += check.cause;
    }

    auto* lines = spacedLayout<QVBoxLayout>(3);
    for (const QString& reason : std::as_const(reasons)) {
        for (const LockCheck& check : m_checks) {
            if (check.result == CheckResult::NotTested && check.cause == reason)
                lines->addWidget(textLabel(titleOf(check)));
        }
        QLabel* note = textLabel(reason);
        makeNote(note);
        note->setIndent(14);
        lines->addWidget(note);
    }
    return lines;
}

void ChecksView::showPassed()
{
    const int count = countChecks(m_checks, CheckResult::Passed);
    const int rows = count > mostPassesInOneColumn ? (count + 1) / 2 : count;
    m_passedSection->setHidden(count == 0);
    m_passedFold->setText(tr("%Ln checks passed", nullptr, count));

    qDeleteAll(m_passedList->findChildren<QLabel*>());
    auto* grid = static_cast<QGridLayout*>(m_passedList->layout());
    for (const LockCheck& check : std::as_const(m_checks)) {
        if (check.result != CheckResult::Passed)
            continue;
        QLabel* title = textLabel(titleOf(check));
        grid->addWidget(title, grid->count() % rows, grid->count() / rows);
        title->show();
    }
}

} // namespace lockscope
