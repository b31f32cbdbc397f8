// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QAbstractButton>
#include <QTimer>

#include <optional>

class QMenu;

namespace lockscope {

class ActionRegistry;
class Session;

/// The status bar's item for the scan and the change detection. It is amber and names the gap whenever the list may be
/// incomplete or stale. Its tooltip has the figures, and its menu the actions that close a gap. GUI thread.
class StatusItem final : public QAbstractButton {
    Q_OBJECT

public:
    /// `session` and the actions of `registry` outlive it.
    StatusItem(const Session& session, const ActionRegistry& registry, QWidget* parent);

    /// The account of the connection; empty for the default user.
    void setUser(const QString& user) { m_user = user; }
    /// The number of locks that have changed since the list was paused; empty if it is not paused.
    void setPaused(std::optional<qsizetype> pendingChanges);
    [[nodiscard]] Tone tone() const { return m_tone; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void openMenu();

    const Session& m_session;
    QMenu* m_menu;
    QString m_user;
    std::optional<qsizetype> m_pendingChanges;
    Tone m_tone = Tone::Warning;
    QTimer m_timer; // the ages grow without a change of the status
};

} // namespace lockscope
