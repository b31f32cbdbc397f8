// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractScrollArea>
#include <QSplitterHandle>
#include <QWidget>

namespace lockscope {

/// Describes each visible widget below `root` that covers a sibling or is cut off by its parent.
inline QStringList overlapsIn(const QWidget& root)
{
    const auto nameOf = [](const QWidget* widget) {
        return QStringLiteral("%1 %2 %3")
            .arg(QLatin1StringView(widget->metaObject()->className()), widget->objectName(),
                QDebug::toString(widget->geometry()));
    };
    QList<QWidget*> children = root.findChildren<QWidget*>(Qt::FindDirectChildrenOnly);
    // Handles and frames lie on top of their neighbors by design.
    children.removeIf([](const QWidget* child) {
        return !child->isVisible() || child->isWindow() || child->size().isEmpty()
            || qobject_cast<const QSplitterHandle*>(child) || child->testAttribute(Qt::WA_TransparentForMouseEvents);
    });
    const auto* area = qobject_cast<QAbstractScrollArea*>(root.parentWidget());
    const bool scrolls = area && area->viewport() == &root;
    const auto floats = [](const QWidget* child) { return child->inherits("lockscope::BannerArea"); };
    QStringList found;
    for (qsizetype i = 0; i < children.size(); ++i) {
        const QWidget* child = children.at(i);
        if (!scrolls && !root.rect().contains(child->geometry()))
            found += nameOf(child) + QStringLiteral(" exceeds ") + nameOf(&root);
        for (qsizetype j = 0; j < i && !floats(child); ++j) {
            if (!floats(children.at(j)) && child->geometry().intersects(children.at(j)->geometry()))
                found += nameOf(child) + QStringLiteral(" covers ") + nameOf(children.at(j));
        }
        found += overlapsIn(*child);
    }
    return found;
}

} // namespace lockscope
