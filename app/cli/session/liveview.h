// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "cli/session/enterkey.h"

#include <QStringList>
#include <QTimer>

namespace lockscope::cli {

class Session;

/// Shows on standard error what a running command knows so far, above a line with its activity. The lines are redrawn
/// in place, and any other output erases them, so the command's report replaces them. Main thread.
class LiveView {
public:
    /// Returns translated lines for a terminal of this width, the most important first.
    using Content = std::function<QStringList(int cells)>;

    /// `session`, and whatever `content` refers to, outlive this object.
    LiveView(Session& session, Content content);
    Q_DISABLE_COPY_MOVE(LiveView)
    ~LiveView(); ///< erases the lines

    /// Whether standard error is a terminal that can redraw lines, and --quiet is not given. Otherwise a view is
    /// silent.
    [[nodiscard]] static bool isPossible(const Session& session);

    /// Starts or continues the updates. `activity` is a translated phrase, and `limit` its longest duration, or 0.
    void show(const QString& activity, Milliseconds limit = Milliseconds(0));
    /// Sets a translated sentence that stays above the activity.
    void setRemark(const QString& remark) { m_remark = remark; }
    /// Calls `handler` once if the operator presses Enter before stop().
    void finishOnEnter(const std::function<void()>& handler);
    /// Ends the updates. The lines stay until the next output.
    void stop();

    /// Prints the content, `explanation` and `question`, and returns the answer as TerminalPrompt::ask() does. Then
    /// erases them all, unless they have scrolled or the terminal was resized. Call it before finishOnEnter().
    [[nodiscard]] std::optional<QByteArray> ask(const QStringList& explanation, const QString& question);

private:
    void update();
    [[nodiscard]] QString statusLine() const;

    Session& m_session;
    Content m_content;
    QTimer m_timer;
    QString m_activity;
    QString m_remark;
    SteadyTime m_begin {};
    Milliseconds m_limit { 0 };
    std::optional<EnterKey> m_enter;
    bool m_isDrawn = false;
};

} // namespace lockscope::cli
