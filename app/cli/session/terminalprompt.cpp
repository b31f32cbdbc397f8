// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/terminalprompt.h"

#include "cli/output/linebreaks.h"
#include "cli/output/terminalstyle.h"

#include <QSocketNotifier>
#include <QTimer>

#include <array>

#include <poll.h>
#include <termios.h>
#include <unistd.h>

namespace lockscope::cli {

namespace {

/// No echo for as long as it lives.
class EchoOff {
public:
    EchoOff()
    {
        m_changed = ::tcgetattr(STDIN_FILENO, &m_former) == 0;
        termios silent = m_former;
        silent.c_lflag &= ~tcflag_t(ECHO);
        if (m_changed)
            ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
    }
    ~EchoOff()
    {
        if (m_changed)
            ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &m_former);
    }
    Q_DISABLE_COPY(EchoOff)

private:
    termios m_former {};
    bool m_changed = false;
};

constexpr int longestAnswer = 4096;
constexpr Milliseconds foregroundCheckInterval { 100 };

/// The input then belongs to the shell, and reading it would stop this process.
bool isBackgroundJob()
{
    const pid_t foreground = ::tcgetpgrp(STDIN_FILENO);
    return foreground > 0 && foreground != ::getpgrp();
}

/// The input that woke the event loop may have gone to the shell while this process was stopped.
bool hasTerminalInput()
{
    pollfd input { STDIN_FILENO, POLLIN, 0 };
    return ::poll(&input, 1, 0) > 0;
}

/// In line mode one read is one line. Empty at the end of input.
std::optional<QByteArray> readTerminalLine()
{
    std::array<char, longestAnswer> line {};
    const ssize_t length = ::read(STDIN_FILENO, line.data(), line.size());
    if (length <= 0 || line[size_t(length) - 1] != '\n')
        return {};
    return QByteArray(line.data(), length - 1);
}

} // namespace

bool TerminalPrompt::isPossible() { return ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1; }

void TerminalPrompt::discardTypedInput()
{
    if (!isBackgroundJob())
        ::tcflush(STDIN_FILENO, TCIFLUSH);
}

std::optional<QByteArray> TerminalPrompt::ask(Session& session, const QString& question, Echo echo)
{
    std::optional<EchoOff> silence;
    std::optional<QByteArray> answer;
    QEventLoop loop;
    QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
    input.setEnabled(false);

    // Input is read only while the question is the last thing on the screen, so Ctrl+Z and `fg` repeat the question.
    const auto showInForeground = [&] {
        if (input.isEnabled() || isBackgroundJob())
            return;
        if (echo == Echo::Off)
            silence.emplace();
        QIODevice* err = session.streams().err;
        err->write(withSafeBreaks(question, TerminalStyle::of(err).width).toUtf8());
        input.setEnabled(true);
    };
    QTimer foregroundCheck;
    QObject::connect(&foregroundCheck, &QTimer::timeout, &loop, showInForeground);
    QObject::connect(&session.signalWatcher(), &SignalWatcher::aboutToStop, &loop, [&] { input.setEnabled(false); });
    QObject::connect(&input, &QSocketNotifier::activated, &loop, [&] {
        if (isBackgroundJob()) {
            input.setEnabled(false);
        } else if (hasTerminalInput()) {
            answer = readTerminalLine();
            input.setEnabled(false);
            foregroundCheck.stop();
            loop.quit();
        }
    });

    showInForeground();
    foregroundCheck.start(foregroundCheckInterval);
    session.run(loop);
    if (session.hearsSignal())
        answer.reset();
    if (silence || !answer)
        session.streams().err->write("\n");
    return answer;
}

} // namespace lockscope::cli
