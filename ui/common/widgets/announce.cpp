// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/announce.h"

#include <QAccessible>
#include <QLoggingCategory>
#include <QWidget>

namespace lockscope {

namespace {

Q_LOGGING_CATEGORY(screenReaderLog, "lockscope-screen-reader", QtWarningMsg)

} // namespace

void announce(QWidget& widget, [[maybe_unused]] const QString& text)
{
    // Qt drops the event without a screen reader, so only the log shows it. The text can contain a token.
    qCDebug(screenReaderLog, "announced %s", qUtf8Printable(widget.objectName()));

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    QAccessibleAnnouncementEvent event(&widget, text);
#else
    QAccessibleEvent event(&widget, QAccessible::Alert);
#endif
    QAccessible::updateAccessibility(&event);
}

} // namespace lockscope
