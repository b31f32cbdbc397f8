// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/buttonroles.h"

#include <QPushButton>
#include <QVariant>

namespace lockscope {

namespace {

constexpr const char* primaryRoleProperty = "isPrimary";
constexpr const char* destructiveRoleProperty = "isDestructive";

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
    button->setProperty(destructiveRoleProperty, true);
    button->update();
}

bool isMarkedPrimary(const QWidget* widget) { return widget && widget->property(primaryRoleProperty).toBool(); }

bool isMarkedDestructive(const QWidget* widget) { return widget && widget->property(destructiveRoleProperty).toBool(); }

} // namespace lockscope
