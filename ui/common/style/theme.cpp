// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/theme.h"

#include "common/style/themestyle.h"

#include <QApplication>
#include <QStyleHints>

namespace lockscope {

namespace {

constexpr const char* modeNames[] = { "system", "light", "dark" };

// What the desktop's own palette was before ours replaced it.
bool systemWasDark = false;
ThemeMode currentMode = ThemeMode::System;

ThemeColors lightColors()
{
    ThemeColors c;
    c.window = QColor(0xf6f7f9);
    c.base = QColor(0xffffff);
    c.alternate = QColor(0xf6f7f9);
    c.text = QColor(0x1b1f24);
    c.muted = QColor(0x5c6570);
    c.border = QColor(0xe3e6ea);
    c.buttonOutline = QColor(0xc9ced6);
    c.fieldOutline = QColor(0x858d98);
    c.selection = QColor(0xe6f0fd);
    c.dangerFill = QColor(0xb4232a);
    c.accent = QColor(0x0b5fcc);
    c.accentText = QColor(0xffffff);
    c.link = QColor(0x0b5fcc);
    c.info = QColor(0x0b5fcc);
    c.positive = QColor(0x17702f);
    c.warning = QColor(0x8a5a00);
    c.danger = QColor(0xb4232a);
    c.production = QColor(0x6227a8);
    c.staging = QColor(0x0b6570);
    c.development = QColor(0x116329);
    c.environmentText = QColor(0xffffff);
    c.infoGround = QColor(0xe6f0fd);
    c.positiveGround = QColor(0xe4f6e9);
    c.warningGround = QColor(0xfff4d6);
    c.dangerGround = QColor(0xfdeceb);
    return c;
}

ThemeColors darkColors()
{
    ThemeColors c;
    c.window = QColor(0x1e2228);
    c.base = QColor(0x171a1f);
    c.alternate = QColor(0x1e2228);
    c.text = QColor(0xe6e9ee);
    c.muted = QColor(0x9aa4b1);
    c.border = QColor(0x2c323a);
    c.buttonOutline = QColor(0x454d58);
    c.fieldOutline = QColor(0x6b7480);
    c.selection = QColor(0x1c3352);
    c.dangerFill = QColor(0xc4343a);
    c.accent = QColor(0x2569cf);
    c.accentText = QColor(0xffffff);
    c.link = QColor(0x6cadff);
    c.info = QColor(0x6cadff);
    c.positive = QColor(0x6fd08c);
    c.warning = QColor(0xedbe5c);
    c.danger = QColor(0xff8b86);
    c.production = QColor(0x7f48cf);
    c.staging = QColor(0x12737f);
    c.development = QColor(0x1f7a3a);
    c.environmentText = QColor(0xffffff);
    c.infoGround = QColor(0x1c3352);
    c.positiveGround = QColor(0x18331f);
    c.warningGround = QColor(0x372d16);
    c.dangerGround = QColor(0x3b2022);
    return c;
}

bool systemIsDark()
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    const Qt::ColorScheme scheme = QGuiApplication::styleHints()->colorScheme();
    if (scheme != Qt::ColorScheme::Unknown)
        return scheme == Qt::ColorScheme::Dark;
#endif
    return systemWasDark;
}

void setDark(bool dark)
{
    QPalette palette = themePalette(dark);
    QApplication::setPalette(palette);

    // A selected row is tinted and keeps its text color. Selected text needs the stronger accent.
    palette.setColor(QPalette::Highlight, themeColors(dark).selection);
    palette.setColor(QPalette::HighlightedText, themeColors(dark).text);
    QApplication::setPalette(palette, "QAbstractItemView");
}

} // namespace

QString themeModeName(ThemeMode mode) { return QString::fromLatin1(modeNames[int(mode)]); }

std::optional<ThemeMode> themeModeByName(const QString& name)
{
    for (int i = 0; i < int(std::size(modeNames)); ++i) {
        if (name == QLatin1StringView(modeNames[i]))
            return ThemeMode(i);
    }
    return std::nullopt;
}

QColor ThemeColors::tone(Tone tone) const
{
    switch (tone) {
    case Tone::Info:
        return info;
    case Tone::Positive:
        return positive;
    case Tone::Warning:
        return warning;
    case Tone::Danger:
        return danger;
    case Tone::Neutral:
        break;
    }
    return muted;
}

QColor ThemeColors::ground(Tone tone) const
{
    switch (tone) {
    case Tone::Info:
        return infoGround;
    case Tone::Positive:
        return positiveGround;
    case Tone::Warning:
        return warningGround;
    case Tone::Danger:
        return dangerGround;
    case Tone::Neutral:
        break;
    }
    return window;
}

const ThemeColors& themeColors(bool dark)
{
    static const ThemeColors light = lightColors();
    static const ThemeColors night = darkColors();
    return dark ? night : light;
}

const ThemeColors& currentColors() { return themeColors(isDarkPalette(QGuiApplication::palette())); }

bool isDarkPalette(const QPalette& palette)
{
    return palette.color(QPalette::Window).lightness() < palette.color(QPalette::WindowText).lightness();
}

QPalette themePalette(bool dark)
{
    const ThemeColors& c = themeColors(dark);
    QPalette palette(c.base);
    palette.setColor(QPalette::Window, c.base);
    palette.setColor(QPalette::WindowText, c.text);
    palette.setColor(QPalette::Base, c.base);
    palette.setColor(QPalette::AlternateBase, c.alternate);
    palette.setColor(QPalette::Text, c.text);
    palette.setColor(QPalette::PlaceholderText, c.muted);
    palette.setColor(QPalette::Button, c.base);
    palette.setColor(QPalette::ButtonText, c.text);
    palette.setColor(QPalette::BrightText, c.danger);
    palette.setColor(QPalette::ToolTipBase, dark ? QColor(0x2c323b) : QColor(0x2b3038));
    palette.setColor(QPalette::ToolTipText, QColor(0xf2f4f7));
    palette.setColor(QPalette::Highlight, c.accent);
    palette.setColor(QPalette::HighlightedText, c.accentText);
    palette.setColor(QPalette::Link, c.link);
    palette.setColor(QPalette::LinkVisited, c.link);
    palette.setColor(QPalette::Mid, c.border);
    const QColor faded = dark ? QColor(0x737c88) : QColor(0x8d96a0);
    for (const QPalette::ColorRole role : { QPalette::WindowText, QPalette::Text, QPalette::ButtonText })
        palette.setColor(QPalette::Disabled, role, faded);
    palette.setColor(QPalette::Disabled, QPalette::Highlight, c.border);
    return palette;
}

void rememberSystemTheme()
{
    systemWasDark = isDarkPalette(QGuiApplication::palette());
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    QObject::connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, qApp, [] {
        if (currentMode == ThemeMode::System)
            setDark(systemIsDark());
    });
#endif
}

void applyTheme(ThemeMode mode)
{
    currentMode = mode;
    if (!qobject_cast<ThemeStyle*>(QApplication::style()))
        QApplication::setStyle(new ThemeStyle);
    setDark(mode == ThemeMode::Dark || (mode == ThemeMode::System && systemIsDark()));
}

ThemeMode appliedTheme() { return currentMode; }

} // namespace lockscope
