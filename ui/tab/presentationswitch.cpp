// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/presentationswitch.h"

#include "board/wallboard.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "tab/bannerarea.h"
#include "tab/pagelist.h"

#include <QActionGroup>

namespace lockscope {

namespace {

/// What shows tokens, hosts or accounts, or needs them to be seen.
constexpr std::initializer_list<ActionId> resting { ActionId::SaveConnection, ActionId::FindLocks,
    ActionId::LockFamilies, ActionId::ArmWrites, ActionId::ShowAudit, ActionId::Acquire, ActionId::ForceRelease,
    ActionId::Undo, ActionId::ShowValue, ActionId::ShowHolder, ActionId::ShowServer, ActionId::ShowDoctor,
    ActionId::ShowStressLab, ActionId::AlertOnFilter, ActionId::AlertRules, ActionId::Silences,
    ActionId::ExportIncident };

} // namespace

PresentationSwitch::PresentationSwitch(const WindowContext& context, BannerArea& banners)
    : QObject(context.window)
    , m_context(context)
    , m_resting(new QActionGroup(this))
    , m_notice(new MessageStrip(context.window))
{
    banners.add(m_notice, BannerArea::Kind::Hint);
    const TraceFlow* flow = &context.session.trace().flow();
    connect(flow, &TraceFlow::changed, this, [this, flow] {
        if (!Presentation::isOn())
            m_wasTracing = flow->step() == TraceFlow::Step::Running;
    });
    m_resting->setExclusionPolicy(QActionGroup::ExclusionPolicy::None);
    for (const ActionId id : resting)
        m_resting->addAction(context.registry.action(id));
    connect(&Presentation::instance(), &Presentation::changed, this, &PresentationSwitch::follow);
    if (Presentation::isOn())
        follow();
}

void PresentationSwitch::follow()
{
    const bool isOn = Presentation::isOn();
    m_notice->clear();
    if (isOn) {
        m_page = m_context.pages.current();
        closeWindows();
        showNotice();
    }
    m_resting->setEnabled(!isOn);
    if (!isOn && m_context.pages.current() == ActionId::FocusTable && std::ranges::count(resting, m_page) > 0)
        m_context.pages.open(m_page);
    for (QWidget* widget : m_context.window->findChildren<QWidget*>())
        widget->update();
}

void PresentationSwitch::showNotice()
{
    const bool hidesError = !m_context.notice.isHidden() && m_context.notice.tone() == Tone::Danger;
    QStringList effects;
    if (hidesError)
        effects += tr("An error message is hidden too, because it may name a host.");
    if (std::exchange(m_wasTracing, false))
        effects += tr("The running trace was stopped.");
    m_notice->showMessage(hidesError ? Tone::Danger : Tone::Info,
        tr("Tokens and hosts are hidden until you press F8 again."), effects.join(u'\n'));
}

void PresentationSwitch::closeWindows() const
{
    for (const ActionId id : resting)
        m_context.pages.closePage(id);
    for (QWidget* widget : m_context.window->findChildren<QWidget*>()) {
        const bool isOwnWindow = widget->windowType() == Qt::Window || widget->windowType() == Qt::Dialog;
        if (isOwnWindow && widget->isVisible() && !qobject_cast<WallBoard*>(widget))
            widget->close();
    }
}

} // namespace lockscope
