// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programprocess.h"

#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "base/text/urlpasswords.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

constexpr qsizetype programOutputKept = qsizetype(32) * 1024;
constexpr qsizetype programLinesShown = 20;
constexpr int programLineCharacters = 200;
constexpr int unstartableExitCode = 127;
constexpr int signaledExitBase = 128;

/// Masks the values of variables such as DB_PASSWORD, and whatever the text itself labels as a secret.
QString withoutProgramSecrets(QString text, const QProcessEnvironment& environment)
{
    constexpr qsizetype shortestSecret = 4;
    static const QRegularExpression secretName(
        QStringLiteral("PASS|SECRET|TOKEN|AUTH$|_KEY|_PWD"), QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression labeled(
        QStringLiteral(R"((?:password|passwd|secret|token)["']? ?(?:=>|[=:]) ?\K(?:"[^"\n]*"|'[^'\n]*'|\S+))"),
        QRegularExpression::CaseInsensitiveOption);

    const QString mask = QString::fromLatin1(passwordMask);
    const QStringList names = environment.keys().filter(secretName);
    for (const QString& name : names) {
        if (const QString value = environment.value(name); value.size() >= shortestSecret)
            text.replace(value, mask);
    }
    return text.replace(labeled, mask);
}

} // namespace

ProgramProcess::ProgramProcess(const ProgramConfig& config, quint16 port, const std::function<void()>& onExit)
    : m_process({ .group = ChildGroup::Session, .guardsGroup = true, .killsLeftovers = true })
    , m_mark(m_process)
{
    QProcessEnvironment environment = m_process.processEnvironment();
    QStringList command = config.command;
    const auto tell = [&](const QString& name, const QString& value) {
        environment.insert(QStringLiteral("REDIS_") + name.toUpper(), value);
        command.replaceInStrings(QStringLiteral("{%1}").arg(name), value);
    };
    tell(QStringLiteral("url"), QStringLiteral("redis://127.0.0.1:%1").arg(port));
    tell(QStringLiteral("host"), QStringLiteral("127.0.0.1"));
    tell(QStringLiteral("port"), QString::number(port));

    connect(&m_process, &QProcess::readyReadStandardOutput, this, &ProgramProcess::readOutput);
    connect(&m_process, &QProcess::finished, this, [this, onExit](int status, QProcess::ExitStatus how) {
        m_exitCode = how == QProcess::CrashExit ? signaledExitBase + status : status;
        m_mark.killAll();
        onExit();
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this, onExit](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        m_output = QStringLiteral("%1: %2").arg(m_process.program(), m_process.errorString()).toUtf8();
        m_exitCode = unstartableExitCode;
        onExit();
    });

    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(config.folder);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.launch(command.constFirst(), command.mid(1));
}

ProgramProcess::~ProgramProcess() { kill(); }

void ProgramProcess::kill()
{
    if (std::exchange(m_isKilled, true) || m_exitCode)
        return;
    m_process.stop();
    m_mark.killAll();
}

void ProgramProcess::readOutput()
{
    m_output += m_process.readAllStandardOutput();
    if (m_output.size() > programOutputKept) {
        m_output = m_output.right(programOutputKept);
        m_isOutputCut = true;
    }
}

QStringList ProgramProcess::lastOutput() const
{
    // The cut may have split a password, which could then not be masked.
    const QString text = withoutProgramSecrets(QString::fromUtf8(m_output), m_process.processEnvironment());
    QStringList lines = text.split(u'\n', Qt::SkipEmptyParts).mid(m_isOutputCut ? 1 : 0);

    lines = lines.last(std::min(lines.size(), programLinesShown));
    for (QString& line : lines)
        line = displayText(withoutSecrets(line).toUtf8().replace('\t', "    "), programLineCharacters);
    return lines;
}

} // namespace lockscope
