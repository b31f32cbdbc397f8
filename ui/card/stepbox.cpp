// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/stepbox.h"

#include "card/factrows.h"
#include "common/livetext.h"
#include "common/presentation.h"
#include "common/style/buttonroles.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/wraplayout.h"

#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <functional>

namespace lockscope {

namespace {

constexpr QMargins stepPadding { paneMargin, paneMargin, paneMargin, paneMargin };

/// Empty for a release, which has a button of its own.
QString stepButtonText(StepAction action)
{
    switch (action) {
    case StepAction::Diagnose:
        return StepBox::tr("Diagnose…");
    case StepAction::CheckServer:
        return StepBox::tr("Check the server");
    case StepAction::TestLock:
        return StepBox::tr("Test this lock");
    case StepAction::None:
    case StepAction::ForceRelease:
        break;
    }
    return {};
}

/// A release button never appears without the step that states its condition.
QString stepBoxText(const LockCard& card)
{
    const auto release = std::ranges::find(card.furtherSteps, StepAction::ForceRelease, &CardStep::action);
    if (card.next.action == StepAction::ForceRelease || release == card.furtherSteps.end())
        return card.next.text;
    return card.next.text + u' ' + release->text;
}

bool keepsButtonPlace(const QPushButton* button) { return button->sizePolicy().retainSizeWhenHidden(); }

void setKeepsButtonPlace(QPushButton* button, bool keepsPlace)
{
    QSizePolicy policy = button->sizePolicy();
    policy.setRetainSizeWhenHidden(keepsPlace);
    button->setSizePolicy(policy);
}

QString releaseButtonText(qsizetype count)
{
    return count > 1 ? StepBox::tr("Force-release %L1…").arg(count) : StepBox::tr("Force-release…");
}

} // namespace

StepBox::StepBox(QWidget* parent)
    : QWidget(parent)
    , m_text(keyWrappingLabel(this))
    , m_buttons(new QWidget(this))
{
    setAccessibleName(tr("Next step"));
    m_text->setObjectName(QStringLiteral("nextStep"));
    new WrapLayout(m_buttons, { 6, 6 });
    addStepButton(StepAction::TestLock, LockRequest::Action::Test);
    addStepButton(StepAction::CheckServer, LockRequest::Action::CheckServer);
    addStepButton(StepAction::Diagnose, LockRequest::Action::Trace);
    m_release = addButton({});
    m_release->setObjectName(QStringLiteral("releaseCardLocks"));
    markDestructive(m_release);
    paddedLayout<QVBoxLayout>(this, stepPadding)->addWidget(m_text);

    connect(m_release, &QPushButton::clicked, this,
        [this] { sendLockRequest(*this, LockRequest::Action::Release, m_target); });
}

QPushButton* StepBox::addButton(const QString& text)
{
    auto* button = new QPushButton(text, m_buttons);
    m_buttons->layout()->addWidget(button);
    m_all.prepend(button);
    return button;
}

void StepBox::addStepButton(StepAction action, LockRequest::Action request)
{
    QPushButton* button = addButton(stepButtonText(action));
    button->setObjectName(QStringLiteral("takeStep"));
    m_steps.insert(action, button);
    connect(button, &QPushButton::clicked, this, [this, request] { sendLockRequest(*this, request, m_target); });
}

bool StepBox::hasText() const { return !m_text->text().isEmpty(); }

bool StepBox::offersRelease() const { return !m_release->isHidden(); }

void StepBox::showStep(const LockCard& card, const LockSubject& target)
{
    m_target = target;
    const qsizetype allowed = target.mostReleased < 0 ? target.locks.size() : target.mostReleased;
    m_target.mostReleased = std::min({ card.releaseCount, target.locks.size(), allowed });

    // Presentation mode refuses releases and traces.
    const StepAction action = card.next.action;
    const bool canAct = !Presentation::isOn() && (!target.locks.isEmpty() || action == StepAction::CheckServer);
    const bool isOmitted = m_omitsPageButtons && action == StepAction::Diagnose;
    for (QPushButton* button : std::as_const(m_steps))
        button->setVisible(canAct && !isOmitted && button == m_steps.value(action));
    showRelease(canAct && !m_omitsPageButtons);
    placeButtons();

    const QString text = stepBoxText(card);
    setLiveText(m_text, text);

    // The text is no tab stop, so a screen reader gets it with the buttons.
    for (QPushButton* button : { m_steps.value(action), m_release }) {
        if (button && button->accessibleDescription() != text)
            button->setAccessibleDescription(text);
    }
}

/// The button has room for the count of all locks, because more or fewer of them can become stuck.
void StepBox::showRelease(bool canAct)
{
    m_release->setText(releaseButtonText(m_target.mostReleased));
    m_release->setVisible(canAct && m_target.mostReleased > 0);

    const QFontMetrics metrics = m_release->fontMetrics();
    const int forCount = metrics.horizontalAdvance(releaseButtonText(m_target.locks.size()))
        - metrics.horizontalAdvance(m_release->text());
    if (!keepsButtonPlace(m_release))
        m_release->setMinimumWidth(m_release->sizeHint().width() + forCount);
}

/// New buttons follow those that have their places.
void StepBox::placeButtons()
{
    QList<QPushButton*> unplaced = m_all;
    unplaced.removeIf(keepsButtonPlace);
    if (std::ranges::all_of(unplaced, &QWidget::isHidden))
        return;

    std::stable_partition(unplaced.begin(), unplaced.end(), std::not_fn(&QWidget::isHidden));
    for (QPushButton* button : std::as_const(unplaced)) {
        m_buttons->layout()->removeWidget(button);
        m_buttons->layout()->addWidget(button);
        setKeepsButtonPlace(button, !button->isHidden());
    }
}

void StepBox::forgetPlaces()
{
    for (QPushButton* button : std::as_const(m_all))
        setKeepsButtonPlace(button, false);
}

void StepBox::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(currentColors().window);
    painter.drawRoundedRect(rect(), 6, 6);
}

} // namespace lockscope
