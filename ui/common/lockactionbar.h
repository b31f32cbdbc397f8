// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"

#include <QWidget>

class QMenu;
class QToolButton;

namespace lockscope {

/// The Show, History, Release and Copy as buttons, which work alike wherever a lock appears. GUI thread.
class LockActionBar final : public QWidget {
    Q_OBJECT
public:
    /// A shell command with its menu text.
    using Command = std::pair<QString, QString>;

    explicit LockActionBar(QWidget* parent);

    void setSubject(const LockSubject& subject);
    /// False removes the Release button, instead of disabling it.
    void setOffersRelease(bool offersRelease);
    /// Copy as calls `commands` when its menu opens. Without this function, the menu offers only the keys.
    void setCommands(std::function<QList<Command>()> commands) { m_commands = std::move(commands); }
    /// While `widget` or one of its children has the focus, Del releases and F6 shows the history of the subject.
    void takeKeysOf(QWidget* widget);
    void request(LockRequest::Action action);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QToolButton* addButton(const char* name, const QString& text, const QString& icon);
    void fillCopyMenu();

    LockSubject m_subject;
    std::function<QList<Command>()> m_commands;
    QToolButton* m_show = nullptr;
    QToolButton* m_history = nullptr;
    QToolButton* m_release = nullptr;
    QToolButton* m_copy = nullptr;
    QMenu* m_copyMenu;
};

} // namespace lockscope
