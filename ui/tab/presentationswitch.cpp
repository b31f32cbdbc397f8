// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/presentationswitch.h"

#include "board/wallboard.h"
#include "common/presentation.h"
#include "common/widgets/messagestrip.h"
#include "tab/pagelist.h"

#include <QActionGroup>

namespace lockscope {

namespace {

/// What shows tokens, hosts or accounts, or needs them to be seen.
constexpr std::initializer_list<ActionId> resting { ActionId::SaveConnection, ActionId::FindLocks,
    ActionId::LockFamilies, ActionId::ArmWrites, ActionId::ShowAudit, ActionId::Acquire, ActionId::ForceRelease,
    ActionId::ShowValue, ActionId::ShowHolder, ActionId::ShowServer, ActionId::ShowDoctor, ActionId::ShowStressLab,
    ActionId::ShowHoldings, ActionId::AlertOnFilter, ActionId::ExportIncident };

} // namespace

PresentationSwitch::PresentationSwitch(const WindowContext& context)
    : QObject(context.window)
    , m_context(context)
    , m_resting(new QActionGroup(this))
{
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
    m_context.notice.clear();
    if (isOn) {
        closeWindows();
        for (QAction* action : m_resting->actions())
            action->setChecked(false); // a panel
        m_context.notice.showMessage(Tone::Info, tr("Tokens and hosts are hidden until you press F8 again."));
    }
    m_resting->setEnabled(!isOn);
    for (QWidget* widget : m_context.window->findChildren<QWidget*>())
        widget->update();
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
