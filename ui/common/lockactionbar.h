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

    /// While the bar is visible, the window's shortcuts act on `subject`.
    void setSubject(const LockSubject& subject);
    [[nodiscard]] const LockSubject& subject() const { return m_subject; }
    /// For a bar that is one of many, such as on a card, and so does not stand for a selection.
    void ignoreWindowShortcuts() { m_takesShortcuts = false; }
    /// The outermost visible bar in `page` that has a subject for the window's shortcuts; null if there is none.
    [[nodiscard]] static const LockActionBar* selectedIn(const QWidget& page);
    /// False removes the Release button, instead of disabling it.
    void setOffersRelease(bool offersRelease);
    void offerOnlyRelease(); ///< for a page whose lock is the subject of the window's menus
    void omitCopy(); ///< for a page that has its own Copy button
    /// Copy as calls `commands` when its menu opens. Without this function, the menu offers only the keys.
    void setCommands(std::function<QList<Command>()> commands) { m_commands = std::move(commands); }
    /// While `widget` or one of its children has the focus, Del releases and F6 shows the history of the subject.
    void takeKeysOf(QWidget* widget);
    void request(LockRequest::Action action);
    /// The other buttons keep their places while no release is offered.
    void reserveRoomForRelease();
    void wrapForCard(); ///< the buttons have no icons, and wrap in a narrow place

Q_SIGNALS:
    void showRequested(); ///< after the request

protected:
    bool event(QEvent* event) override;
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
    bool m_takesShortcuts = true;
};

} // namespace lockscope
