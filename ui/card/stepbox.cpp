// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/stepbox.h"

#include "card/factrows.h"
#include "common/livetext.h"
#include "common/presentation.h"
#include "common/style/buttonroles.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/wraplayout.h"

#include <QPainter>
#include <QPushButton>

namespace lockscope {

namespace {

constexpr QMargins stepPadding { 12, 10, 12, 12 };

/// Empty for a release, which has a button of its own.
QString stepButtonText(StepAction action)
{
    switch (action) {
    case StepAction::Diagnose:
        return StepBox::tr("Find holders and waiters…");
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

} // namespace

StepBox::StepBox(QWidget* parent)
    : QWidget(parent)
    , m_text(keyWrappingLabel(this))
    , m_buttons(new QWidget(this))
{
    setAccessibleName(tr("Next step"));
    m_text->setObjectName(QStringLiteral("nextStep"));
    new WrapLayout(m_buttons, { 6, 6 });
    m_step = addButton({});
    m_step->setObjectName(QStringLiteral("takeStep"));
    m_release = addButton({});
    m_release->setObjectName(QStringLiteral("releaseCardLocks"));
    markDestructive(m_release);
    addParts(paddedLayout<QVBoxLayout>(this, stepPadding, 8), { m_text, m_buttons });

    connect(m_step, &QPushButton::clicked, this, &StepBox::takeStep);
    connect(m_release, &QPushButton::clicked, this,
        [this] { sendLockRequest(*this, LockRequest::Action::Release, m_target); });
}

QPushButton* StepBox::addButton(const QString& text)
{
    auto* button = new QPushButton(text, m_buttons);
    m_buttons->layout()->addWidget(button);
    return button;
}

bool StepBox::offersRelease() const { return !m_release->isHidden(); }

void StepBox::showStep(const LockCard& card, const LockSubject& target)
{
    m_action = card.next.action;
    m_target = target;
    const qsizetype allowed = target.mostReleased < 0 ? target.locks.size() : target.mostReleased;
    m_target.mostReleased = std::min({ card.releaseCount, target.locks.size(), allowed });

    // Presentation mode refuses releases and traces.
    const bool canAct = !Presentation::isOn() && (!target.locks.isEmpty() || m_action == StepAction::CheckServer);
    m_step->setText(stepButtonText(m_action));
    m_step->setVisible(canAct && !m_step->text().isEmpty());
    m_release->setText(
        m_target.mostReleased > 1 ? tr("Force-release %L1…").arg(m_target.mostReleased) : tr("Force-release…"));
    m_release->setVisible(canAct && m_target.mostReleased > 0);

    const QString text = stepBoxText(card);
    if (text.isEmpty() != m_text->isHidden()) {
        layout()->setContentsMargins(text.isEmpty() ? QMargins() : stepPadding);
        m_text->setHidden(text.isEmpty());
        update();
    }
    setLiveText(m_text, text);

    // The text is no tab stop, so a screen reader gets it with the buttons.
    for (QPushButton* button : { m_step, m_release }) {
        if (button->accessibleDescription() != text)
            button->setAccessibleDescription(text);
    }

    const QList<QPushButton*> buttons = m_buttons->findChildren<QPushButton*>();
    m_buttons->setHidden(std::ranges::all_of(buttons, &QWidget::isHidden));
}

void StepBox::takeStep()
{
    using Action = LockRequest::Action;
    const Action action = m_action == StepAction::Diagnose ? Action::Trace
        : m_action == StepAction::TestLock                 ? Action::Test
                                                           : Action::CheckServer;
    sendLockRequest(*this, action, m_target);
}

void StepBox::paintEvent(QPaintEvent*)
{
    if (m_text->isHidden())
        return;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(currentColors().window);
    painter.drawRoundedRect(rect(), 6, 6);
}

} // namespace lockscope
