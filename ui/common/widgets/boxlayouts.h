// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QBoxLayout>

namespace lockscope {

/// A widget or a layout, with the other arguments of QBoxLayout::addWidget(). Without either, it is a stretch.
struct BoxPart {
    Q_IMPLICIT BoxPart(QWidget* part, int factor = 0, Qt::Alignment place = {})
        : widget(part)
        , stretch(factor)
        , alignment(place)
    {
    }
    Q_IMPLICIT BoxPart(QLayout* part, int factor = 0)
        : layout(part)
        , stretch(factor)
    {
    }

    QWidget* widget = nullptr;
    QLayout* layout = nullptr;
    int stretch = 0;
    Qt::Alignment alignment {};
};

[[nodiscard]] inline BoxPart boxStretch(int factor = 0) { return { static_cast<QWidget*>(nullptr), factor }; }

/// Appends the parts in order, and returns `box`.
template <typename Box> Box* addParts(Box* box, std::initializer_list<BoxPart> parts)
{
    for (const BoxPart& part : parts) {
        if (part.widget)
            box->addWidget(part.widget, part.stretch, part.alignment);
        else if (part.layout)
            box->addLayout(part.layout, part.stretch);
        else
            box->addStretch(part.stretch);
    }
    return box;
}

/// A layout to nest in another one, with `spacing` pixels between its parts.
template <typename Box> [[nodiscard]] Box* spacedLayout(int spacing)
{
    auto* box = new Box;
    box->setSpacing(spacing);
    return box;
}

/// Gives `owner` a layout with these margins. A `spacing` of -1 is the style's.
template <typename Box> Box* paddedLayout(QWidget* owner, const QMargins& margins, int spacing = -1)
{
    auto* box = new Box(owner);
    box->setContentsMargins(margins);
    box->setSpacing(spacing);
    return box;
}

/// The same without margins.
template <typename Box> Box* flushLayout(QWidget* owner, int spacing = -1)
{
    return paddedLayout<Box>(owner, {}, spacing);
}

} // namespace lockscope
