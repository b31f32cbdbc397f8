// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"

#include <QFrame>

#include <optional>

class QAction;
class QLabel;
class QProgressBar;
class QTimer;
class QToolButton;

namespace lockscope {

class Badge;

/// How complete the list is and how changes are heard: always on screen, so that a partial list is never taken for a
/// whole one. Small where all is well; the figures and the reasons are in its tip.
class CompletenessStrip final : public QFrame {
    Q_OBJECT
public:
    /// `enableAction` opens the question whether to switch notifications on. Both outlive it.
    CompletenessStrip(const Session& session, QAction* enableAction, QWidget* parent = nullptr);
    /// The account of the connection; empty for the default one.
    void setUser(const QString& user) { m_user = user; }
    /// Says that the table is paused, and how many locks have changed behind it; nothing: it is not.
    void setPaused(std::optional<qsizetype> waiting);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void refresh(); // the age moves on by itself

    const Session& m_session;
    QString m_user;
    Badge* m_paused;
    Badge* m_badge;
    QLabel* m_calm;
    QProgressBar* m_progress;
    Badge* m_listening;
    QToolButton* m_enable;
    QTimer* m_timer;
};

/// `812 344 keys scanned, pass 3, 41 s ago`.
[[nodiscard]] QString completenessText(const WatchStatus& status, SteadyTime now);

} // namespace lockscope
