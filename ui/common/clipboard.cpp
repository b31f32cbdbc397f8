// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/clipboard.h"

#include "base/text/bytetext.h"

#include <QApplication>
#include <QClipboard>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>

namespace lockscope {

namespace {

bool hasSelectedText(const QWidget* widget)
{
    if (const auto* label = qobject_cast<const QLabel*>(widget))
        return label->hasSelectedText();
    const auto* edit = qobject_cast<const QPlainTextEdit*>(widget);
    return edit && edit->textCursor().hasSelection();
}

class CopyKeyFilter final : public QObject {
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() != QEvent::ShortcutOverride || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Copy)
            || !hasSelectedText(QApplication::focusWidget()))
            return QObject::eventFilter(watched, event);
        event->accept();
        return true;
    }
};

} // namespace

void copyText(const QString& text) { QGuiApplication::clipboard()->setText(text); }

QString pasteableText(const QByteArray& bytes)
{
    const QString text = QString::fromUtf8(bytes);
    return text == unmaskedText(bytes) ? text : redisCliQuoted(bytes);
}

void copyBytes(const QByteArray& bytes) { copyText(pasteableText(bytes)); }

void leaveCopyKeyToText(QWidget& window) { window.installEventFilter(new CopyKeyFilter(&window)); }

} // namespace lockscope
