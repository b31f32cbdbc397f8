// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSocketNotifier>

#include <functional>
#include <optional>

namespace lockscope::cli {

/// For as long as it lives, calls a handler once when the operator presses Enter. It does nothing unless standard input
/// and standard error are a terminal, and the process is in its foreground. No question may be open meanwhile.
class EnterKey {
public:
    explicit EnterKey(const std::function<void()>& handler);
    Q_DISABLE_COPY_MOVE(EnterKey)
    ~EnterKey() = default;

    [[nodiscard]] bool isAwaited() const { return m_input && m_input->isEnabled(); }

private:
    std::optional<QSocketNotifier> m_input;
};

} // namespace lockscope::cli
