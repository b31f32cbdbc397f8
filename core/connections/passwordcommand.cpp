// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/passwordcommand.h"

#include "base/config/typedduration.h"
#include "base/platform/childprocess.h"
#include "base/text/bytetext.h"
#include "connections/savedconnections.h"

#include <QRegularExpression>
#include <QTimer>

namespace lockscope {

namespace {

constexpr qsizetype longestOutput = 64 * 1024;
constexpr int longestShownProgram = 200;

std::unexpected<Error> noPassword(const QString& program, const QString& why)
{
    return fail(ErrorKind::Authentication, ConnectionText::tr("the password command %1 failed: %2").arg(program, why));
}

/// One run of a password command. It may prompt on the terminal, and may leave an agent running.
class PasswordProcess final : public ChildProcess {
public:
    PasswordProcess(const QStringList& command, QObject* parent)
        : ChildProcess({ .group = ChildGroup::Foreground }, parent)
        , m_name(displayText(command.first().toUtf8(), longestShownProgram))
    {
        setStandardInputFile(nullDevice());
        setStandardErrorFile(nullDevice());
        connect(this, &QProcess::readyReadStandardOutput, this,
            [this] { m_output += readAllStandardOutput().left(longestOutput - m_output.size()); });
    }

    [[nodiscard]] Result<Secret> timeoutError(Milliseconds timeout) const
    {
        return fail(ErrorKind::Timeout,
            ConnectionText::tr("the password command %1 did not finish within %2 s")
                .arg(m_name, QString::number(double(timeout.count()) / 1000)));
    }
    /// Valid once the program has exited or has failed to start.
    [[nodiscard]] Result<Secret> password() const
    {
        if (error() == FailedToStart)
            return noPassword(m_name, errorString());
        if (exitStatus() != NormalExit || exitCode() != 0)
            return noPassword(m_name, ConnectionText::tr("exited with status %1").arg(exitCode()));
        QByteArray line = m_output.split('\n').constFirst();
        if (line.endsWith('\r'))
            line.chop(1);
        if (line.isEmpty())
            return noPassword(m_name, ConnectionText::tr("the output contained no password"));
        return Secret(line);
    }

private:
    const QString m_name;
    QByteArray m_output;
};

} // namespace

Result<Secret> runPasswordCommand(const QStringList& command, Milliseconds timeout)
{
    if (command.isEmpty() || command.first().isEmpty())
        return fail(ErrorKind::Usage, ConnectionText::tr("the password command is empty"));
    PasswordProcess process(command, nullptr);
    process.launch(command.first(), command.mid(1), QIODevice::ReadOnly);
    if (process.waitForStarted(int(timeout.count())) && !process.waitForFinished(int(timeout.count())))
        return process.timeoutError(timeout);
    return process.password();
}

void startPasswordCommand(const QStringList& command, Milliseconds timeout, QObject* parent,
    std::function<void(const Result<Secret>&)> handler)
{
    auto* process = new PasswordProcess(command, parent);
    auto* deadline = new QTimer(process);
    const auto finish = [process, deadline, handler = std::move(handler)](const Result<Secret>& result) {
        deadline->stop();
        process->disconnect();
        process->deleteLater();
        handler(result);
    };
    QObject::connect(deadline, &QTimer::timeout, process, [=] { finish(process->timeoutError(timeout)); });
    QObject::connect(process, &QProcess::finished, process, [=] { finish(process->password()); });
    QObject::connect(process, &QProcess::errorOccurred, process, [=](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish(process->password());
    });
    deadline->start(timeout);
    process->launch(command.first(), command.mid(1), QIODevice::ReadOnly);
}

QStringList passwordCommandOfText(const QString& text)
{
    static const QRegularExpression shellSyntax(QStringLiteral(R"re([|&;<>()$`\\"'*?\[#~\n]|^\s*\w+=)re"));
    if (text.contains(shellSyntax))
        return { QStringLiteral("/bin/sh"), QStringLiteral("-c"), text };
    return QProcess::splitCommand(text);
}

Result<Milliseconds> parsePasswordRefresh(const QString& text)
{
    const std::optional<Milliseconds> interval
        = text == QLatin1StringView("off") ? std::optional(0ms) : typedDuration(text, 1s);
    if (!interval || (*interval != 0ms && (*interval < 1s || *interval > 24h)))
        return fail(
            ErrorKind::Usage, ConnectionText::tr("the password refresh interval must be off or between 1s and 24h"));
    return *interval;
}

QString passwordRefreshText(Milliseconds interval)
{
    const qint64 ms = interval.count();
    if (ms == 0)
        return QStringLiteral("off");
    if (ms % 60'000 == 0)
        return QStringLiteral("%1m").arg(ms / 60'000);
    return ms % 1000 == 0 ? QStringLiteral("%1s").arg(ms / 1000) : QStringLiteral("%1ms").arg(ms);
}

} // namespace lockscope
