// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

class ChildProcess;

/// Marks a child and everything that it starts, so that even a daemon with a new session, parent and environment can be
/// found. Without Linux, it marks nothing. One thread.
class ProcessMark {
public:
    /// Call it before the child is launched.
    explicit ProcessMark(ChildProcess& child);

    /// The marked processes of this user.
    [[nodiscard]] QList<qint64> processes() const;
    /// Kills every marked process that this user may signal, without waiting.
    void killAll() const;

private:
    [[maybe_unused]] quint64 m_value = 0;
};

} // namespace lockscope
