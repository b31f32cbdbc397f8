// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/checksview.h"

#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/viewsetup.h"
#include "lab/report/stresswording.h"
#include "stresslab/checklanes.h"

#include <QEvent>
#include <QHeaderView>
#include <QLabel>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr int fewestCheckRows = 8;

Tone toneOfCheck(const LockCheck& check)
{
    switch (check.result) {
    case CheckResult::Passed:
        return Tone::Positive;
    case CheckResult::Failed:
        return Tone::Danger;
    case CheckResult::Remark:
        return Tone::Warning;
    case CheckResult::NotTested:
        break;
    }
    return Tone::Info;
}

QByteArray checkIdentity(const LockCheck& check) { return check.name + ' ' + check.key; }

} // namespace

ChecksView::ChecksView(QWidget* parent)
    : QWidget(parent)
    , m_heading(headingLabel({}, this))
    , m_list(new QTreeWidget(this))
    , m_columns(new QHBoxLayout)
{
    setUpList(m_list, tr("Checks"), { tr("Result"), tr("Property") });
    m_list->setHeaderHidden(true);
    m_list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_list->setMinimumHeight(fewestCheckRows * (fontMetrics().height() + 4));
    connect(m_list, &QTreeWidget::currentItemChanged, this, [this] {
        m_chosen = checkIdentity(m_checks.value(m_list->currentIndex().row()));
        explainCurrent();
    });

    m_columns->setSpacing(14);
    m_columns->addWidget(m_list, 1);
    addParts(flushLayout<QVBoxLayout>(this, 4), { m_heading, m_columns });
    hide();
}

void ChecksView::setChecks(const QList<LockCheck>& checks)
{
    if (checks.size() == m_checks.size())
        return;
    if (checks.isEmpty())
        m_chosen.clear();

    m_checks = worstChecksFirst(checks);
    m_heading->setText(tr("Checks: %1").arg(checkCountsText(m_checks)));

    const QSignalBlocker quiet(m_list);
    m_list->clear();
    for (const LockCheck& check : std::as_const(m_checks)) {
        auto* item = new QTreeWidgetItem(m_list, { checkResultText(check.result), checkTitleText(check) });
        item->setToolTip(1, plainTip(checkTitleText(check)));
        if (checkIdentity(check) == m_chosen || m_list->topLevelItemCount() == 1)
            m_list->setCurrentItem(item);
    }
    tintIcons();
    explainCurrent();
    setHidden(m_checks.isEmpty());
}

void ChecksView::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        tintIcons();
}

void ChecksView::tintIcons()
{
    constexpr int iconSize = 14;
    for (int row = 0; row < m_checks.size(); ++row) {
        const Tone tone = toneOfCheck(m_checks.at(row));
        QIcon icon(tintedPixmap(toneIcon(tone), currentColors().tone(tone), iconSize));
        icon.addPixmap(tintedPixmap(toneIcon(tone), currentColors().accentText, iconSize), QIcon::Selected);
        m_list->topLevelItem(row)->setIcon(0, icon);
    }
}

void ChecksView::explainCurrent()
{
    const LockCheck check = m_checks.value(m_list->currentIndex().row());
    delete m_explanation;
    m_explanation = new QWidget(this);
    m_explanation->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* layout = flushLayout<QVBoxLayout>(m_explanation, 4);

    QLabel* title = textLabel(checkTitleText(check));
    makeBold(title);
    layout->addWidget(title);
    if (!check.steps.isEmpty())
        layout->addWidget(new CheckLanes(check.steps));
    const QStringList lines = checkExplanationLines(check);
    for (const QString& line : lines)
        layout->addWidget(textLabel(line));

    if (check.steps.isEmpty()) {
        QLabel* limits = textLabel(leaseLimitsText());
        makeNote(limits);
        layout->addWidget(limits);
    }
    layout->addStretch();
    m_columns->addWidget(m_explanation, 1);
}

} // namespace lockscope
