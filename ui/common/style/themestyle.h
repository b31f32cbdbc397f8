// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProxyStyle>

namespace lockscope {

/// Fusion, with three things mended. It sets lines of lists so close that the eye slips from one to the next; it
/// outlines an empty box with a darker shade of its window's colour, which nobody would see on a dark window; and it
/// hangs the arrow of a button with a menu below the button's text, at its corner.
class ThemeStyle final : public QProxyStyle {
    Q_OBJECT
public:
    ThemeStyle();
    /// Dynamic property of a header view: the room beside its titles, in pixels.
    static constexpr const char* headerMargin = "headerMargin";
    /// Dynamic property of a push button: if it is true, the button has the danger color while it is enabled.
    static constexpr const char* isDangerous = "isDangerous";

    void drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
        const QWidget* widget = nullptr) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
        const QWidget* widget = nullptr) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex* option, QPainter* painter,
        const QWidget* widget = nullptr) const override;
    [[nodiscard]] QSize sizeFromContents(
        ContentsType type, const QStyleOption* option, const QSize& contents, const QWidget* widget) const override;
    [[nodiscard]] int pixelMetric(
        PixelMetric metric, const QStyleOption* option = nullptr, const QWidget* widget = nullptr) const override;
};

} // namespace lockscope
