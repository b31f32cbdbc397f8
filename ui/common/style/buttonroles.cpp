// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/buttonroles.h"

#include <QEvent>
#include <QPushButton>
#include <QVariant>

namespace lockscope {

namespace {

constexpr const char* primaryRoleProperty = "isPrimary";
constexpr const char* destructiveRoleProperty = "isDestructive";

/// The first click of a double-click may have opened the page or dialog that put the button under the pointer.
class SecondClickFilter final : public QObject {
public:
    using QObject::QObject;
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        return event->type() == QEvent::MouseButtonDblClick;
    }
};

} // namespace

void markPrimary(QPushButton* button)
{
    button->setProperty(primaryRoleProperty, true);
    button->update();
}

void unmarkPrimary(QPushButton* button)
{
    button->setProperty(primaryRoleProperty, false);
    button->update();
}

void markDestructive(QAbstractButton* button)
{
    if (!isMarkedDestructive(button))
        button->installEventFilter(new SecondClickFilter(button));
    button->setProperty(destructiveRoleProperty, true);
    button->update();
}

bool isMarkedPrimary(const QWidget* widget) { return widget && widget->property(primaryRoleProperty).toBool(); }

bool isMarkedDestructive(const QWidget* widget) { return widget && widget->property(destructiveRoleProperty).toBool(); }

} // namespace lockscope
