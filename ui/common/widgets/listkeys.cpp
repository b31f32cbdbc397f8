// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/listkeys.h"

#include <QAbstractItemView>
#include <QKeyEvent>

namespace lockscope {

ListKeys::ListKeys(QWidget* panel, QAbstractItemView* list, std::function<void()> copy)
    : QObject(panel)
    , m_list(list)
    , m_copy(std::move(copy))
{
    panel->installEventFilter(this);
    list->installEventFilter(this);
}

bool ListKeys::eventFilter(QObject* watched, QEvent* event)
{
    // What the other parts of the panel leave aside comes to the panel; text in them copies what is selected of it.
    const bool isClaim = event->type() == QEvent::ShortcutOverride;
    if (!isClaim && (event->type() != QEvent::KeyPress || watched != m_list))
        return false;
    auto* key = static_cast<QKeyEvent*>(event);
    const bool isCopy = key->matches(QKeySequence::Copy);
    if (!isCopy && !key->matches(QKeySequence::Delete))
        return false;
    if (isCopy && !isClaim)
        m_copy();
    event->accept();
    return true;
}

} // namespace lockscope
