// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QList>
#include <QPalette>
#include <QString>

#include <optional>

namespace lockscope {

enum class ThemeMode : quint8 { System, Light, Dark };
/// `system`, `light`, `dark`: command line and settings.
[[nodiscard]] QString themeModeName(ThemeMode mode);
[[nodiscard]] std::optional<ThemeMode> themeModeByName(const QString& name);

/// What a message or a state is about. Never shown by colour alone: each has an icon and a word besides.
enum class Tone : quint8 { Neutral, Info, Positive, Warning, Danger };

/// Every colour of the interface beyond the palette's. Text colours keep a contrast of 4.5:1 on the grounds they are
/// used on.
struct ThemeColors {
    QColor window; ///< the menu bar, tabs, rail and status bar, and an inset box
    QColor base; ///< the content of pages and dialogs
    QColor alternate, text, muted;
    QColor border; ///< dividers
    QColor buttonOutline, fieldOutline;
    QColor selection; ///< the background of a selected row
    QColor dangerFill; ///< a filled destructive button, below accentText
    QColor accent, accentText, link;
    QColor info, positive, warning, danger; ///< text and shapes on window, base and their own grounds
    /// The flag of an environment, and its word on it. Red and amber are reserved for trouble.
    QColor production, staging, development, environmentText;
    QColor infoGround, positiveGround, warningGround, dangerGround;

    [[nodiscard]] QColor tone(Tone tone) const;
    [[nodiscard]] QColor ground(Tone tone) const;
};
[[nodiscard]] const ThemeColors& themeColors(bool dark);
/// The colours that fit the application's palette.
[[nodiscard]] const ThemeColors& currentColors();
[[nodiscard]] bool isDarkPalette(const QPalette& palette);
[[nodiscard]] QPalette themePalette(bool dark);

/// Sets the style and the palette for the whole application; System follows the desktop, also when it changes later.
void applyTheme(ThemeMode mode);
/// The mode of the last applyTheme(); System before it.
[[nodiscard]] ThemeMode appliedTheme();
/// Remembers what the desktop prefers; call once, before the first applyTheme().
void rememberSystemTheme();

} // namespace lockscope
