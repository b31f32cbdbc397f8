// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programprocess.h"

#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "base/text/urlpasswords.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype programOutputKept = qsizetype(32) * 1024;
constexpr qsizetype programLinesShown = 20;
constexpr int programLineCharacters = 200;
constexpr int unstartableExitCode = 127;
constexpr int signaledExitBase = 128;

/// The secrets in the program's variables, options and URLs. The longest come first, because they may contain others.
QStringList secretsGivenTo(const QStringList& arguments, const QProcessEnvironment& environment)
{
    static const QRegularExpression named(
        QStringLiteral(R"(^[\w.-]*(?:PASS|SECRET|TOKEN|AUTH(?==)|[_-]KEY|_PWD)[\w.-]*=(.{4,}))"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression inUrl(QStringLiteral(R"(://[^:/@\s]*:(\S{4,})@)"));

    QStringList settings = environment.toStringList() + arguments;
    for (qsizetype i = 1; i < arguments.size(); ++i) {
        if (arguments[i - 1].startsWith(u'-'))
            settings.append(arguments[i - 1] + u'=' + arguments[i]);
    }

    QStringList secrets;
    for (const QString& setting : std::as_const(settings)) {
        const QString password = inUrl.match(setting).captured(1);
        secrets << named.match(setting).captured(1) << password << QUrl::fromPercentEncoding(password.toUtf8());
    }
    secrets.removeAll(QString());
    std::sort(secrets.begin(), secrets.end(), [](const QString& a, const QString& b) { return a.size() > b.size(); });
    return secrets;
}

/// Masks `secrets`, and whatever the text itself labels as a secret.
QString withoutProgramSecrets(QString text, const QStringList& secrets)
{
    static const QRegularExpression color(QStringLiteral(R"(\x1b\[[\d;]*m)"));
    static const QRegularExpression labeled(
        QStringLiteral(
            R"((?:pass(?:word|wd)?|pwd|secret|token|api.?key)\\?["']?\h*(?:=>|[=:])\h*\K(?:"[^"\n]*"|'[^'\n]*'|\S+))"),
        QRegularExpression::CaseInsensitiveOption);
    // An HTTP header, an AUTH command as text and as ioredis prints it, and the address of a MySQL server in Go.
    static const QRegularExpression login(QStringLiteral(
        R"(Authorization: \K.+|\bAUTH (?!<|failed)\K.+|'auth',\s*args: \[\K[^\]]+|:\K[^\s:]+(?=@tcp\())"));

    const QString mask = QString::fromLatin1(passwordMask);
    text.remove(color);
    for (const QString& secret : secrets)
        text.replace(secret, mask);
    return text.replace(labeled, mask).replace(login, mask);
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
    const QStringList secrets = secretsGivenTo(m_process.arguments(), m_process.processEnvironment());

    // The cut may have split a password, which could then not be masked.
    const QString text = withoutProgramSecrets(QString::fromUtf8(m_output), secrets);
    QStringList lines = text.split(u'\n', Qt::SkipEmptyParts).mid(m_isOutputCut ? 1 : 0);

    lines = lines.last(std::min(lines.size(), programLinesShown));
    for (QString& line : lines)
        line = displayText(withoutSecrets(line).toUtf8().replace('\t', "    "), programLineCharacters);
    return lines;
}

} // namespace lockscope
