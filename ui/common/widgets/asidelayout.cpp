// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/asidelayout.h"

#include <QFontMetrics>
#include <QStyle>
#include <QWidget>

namespace lockscope {

namespace {

constexpr int readableCharacters = 50;
constexpr int gapBelowText = 6;

} // namespace

AsideLayout::AsideLayout(QLayout* text, QLayout* buttons)
    : m_text(text)
    , m_buttons(buttons)
{
    addChildLayout(text);
    addChildLayout(buttons);
}

void AsideLayout::addItem(QLayoutItem* item) { delete item; } // there are two, from the beginning

int AsideLayout::count() const { return 2; }

QLayoutItem* AsideLayout::itemAt(int index) const { return index == 0 ? m_text : index == 1 ? m_buttons : nullptr; }

QLayoutItem* AsideLayout::takeAt(int /*index*/) { return nullptr; }

QSize AsideLayout::sizeHint() const
{
    const QSize text = m_text->sizeHint();
    const int buttons = buttonsWidth();
    return { text.width() + (buttons > 0 ? spacing() + buttons : 0), text.height() };
}

QSize AsideLayout::minimumSize() const
{
    return m_text->minimumSize().expandedTo({ buttonsWidth(), m_buttons->minimumSize().height() });
}

Qt::Orientations AsideLayout::expandingDirections() const { return {}; }

bool AsideLayout::hasHeightForWidth() const { return true; }

int AsideLayout::heightForWidth(int width) const
{
    const int buttons = buttonsWidth();
    if (buttons == 0)
        return m_text->totalHeightForWidth(width);
    const int high = m_buttons->sizeHint().height();
    if (isBeside(width))
        return qMax(m_text->totalHeightForWidth(width - buttons - spacing()), high);
    return m_text->totalHeightForWidth(width) + gapBelowText + high;
}

void AsideLayout::setGeometry(const QRect& rect)
{
    QLayout::setGeometry(rect);
    const int buttons = buttonsWidth();
    QRect text = rect;
    QRect rest = rect;
    if (buttons > 0 && isBeside(rect.width())) {
        rest.setLeft(rect.right() + 1 - buttons);
        text.setRight(rest.left() - 1 - spacing());
    } else if (buttons > 0) {
        rest.setTop(rect.bottom() + 1 - m_buttons->sizeHint().height());
        rest.setWidth(buttons);
        text.setBottom(rest.top() - 1 - gapBelowText);
    }
    const Qt::LayoutDirection direction = parentWidget()->layoutDirection();
    m_text->setGeometry(QStyle::visualRect(direction, rect, text));
    m_buttons->setGeometry(QStyle::visualRect(direction, rect, rest));
}

int AsideLayout::textRoom() const { return readableCharacters * parentWidget()->fontMetrics().averageCharWidth(); }

int AsideLayout::buttonsWidth() const { return m_buttons->isEmpty() ? 0 : m_buttons->sizeHint().width(); }

bool AsideLayout::isBeside(int width) const { return width - buttonsWidth() - spacing() >= textRoom(); }

} // namespace lockscope
