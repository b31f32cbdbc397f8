// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/defaultfont.h"

#include <QApplication>
#include <QFontDatabase>

namespace lockscope {

QFont windowFont(const QFont& desktopFont)
{
    // Qt uses this font when no platform theme supplies one.
    const bool isFallback = desktopFont.family() == u"Sans Serif" && desktopFont.pointSize() == 9;
    const QString preferred = QStringLiteral("Roboto");
    if (!isFallback || !QFontDatabase::hasFamily(preferred))
        return desktopFont;

    QFont font(preferred);
    font.setPointSizeF(9.75); // 13 pixels at 96 dpi
    return font;
}

void useWindowFont()
{
    const QFont font = windowFont(QApplication::font());
    if (font != QApplication::font())
        QApplication::setFont(font);
}

} // namespace lockscope
