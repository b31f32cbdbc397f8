// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/clifixture.h"

#include "base/clock.h"
#include "support/testsupport.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace lockscope {

namespace {

constexpr int longestRun = 90000;

QByteArray peekStandardError(QProcess& process)
{
    const QProcess::ProcessChannel previous = process.readChannel();
    process.setReadChannel(QProcess::StandardError);
    QByteArray text = process.peek(process.bytesAvailable());
    process.setReadChannel(previous);
    return text;
}

bool hasProgressLine(const QByteArray& log, const QByteArray& step, SteadyTime since)
{
    static const QRegularExpression line(QStringLiteral(R"(lockscope-progress: (\d+) (.*))"));
    for (auto matches = line.globalMatch(QString::fromUtf8(log)); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const SteadyTime asOf(Milliseconds(match.captured(1).toLongLong()));
        if (asOf >= since && match.captured(2).startsWith(QLatin1StringView(step)))
            return true;
    }
    return false;
}

bool waitForProgressLine(QProcess& process, const QByteArray& step, SteadyTime since)
{
    const auto isLogged = [&] { return hasProgressLine(peekStandardError(process), step, since); };
    if (QTest::qWaitFor([&] { return isLogged() || process.state() == QProcess::NotRunning; }, 60'000) && isLogged())
        return true;

    qWarning().noquote() << "the process did not log" << step << peekStandardError(process).right(1000);
    return false;
}

} // namespace

QJsonObject CliResult::json() const { return QJsonDocument::fromJson(out).object(); }

QJsonObject CliResult::error() const
{
    return QJsonDocument::fromJson(err).object().value(QLatin1StringView("error")).toObject();
}

QList<QJsonObject> CliResult::lines() const
{
    QList<QJsonObject> objects;
    const QList<QByteArray> texts = out.split('\n');
    for (const QByteArray& text : texts) {
        if (!text.isEmpty())
            objects += QJsonDocument::fromJson(text).object();
    }
    return objects;
}

CliFixture::CliFixture(QString program)
    : m_program(std::move(program))
    , m_environment(QProcessEnvironment::systemEnvironment())
{
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start();
    if (!server)
        qFatal("%s", qPrintable(errorMessage(server.error())));
    m_server = std::move(*server);
    m_client = std::make_unique<BlockingClient>(m_server->socketPath());
    setEnvironment(QStringLiteral("LOCKSCOPE_URI"), uri());
    setEnvironment(QStringLiteral("LOCKSCOPE_AUDIT_FILE"), auditFile());
    setEnvironment(QStringLiteral("XDG_DATA_HOME"), path(QStringLiteral("data")));
    setEnvironment(QStringLiteral("LC_ALL"), QStringLiteral("C.UTF-8"));
    clearEnvironment(QStringLiteral("REDISCLI_AUTH"));
    clearEnvironment(QStringLiteral("VALKEYCLI_AUTH"));
}

QString CliFixture::uri() const { return QStringLiteral("unix://") + m_server->socketPath(); }

QByteArray CliFixture::ask(const QList<QByteArray>& arguments)
{
    const BlockingClient::Answer answer = m_client->run(arguments);
    if (answer.type == 0)
        return "nil";
    if (answer.type == '*') {
        QByteArrayList texts;
        for (const BlockingClient::Answer& item : answer.items)
            texts += item.text;
        return texts.join(' ');
    }
    return answer.type == ':' ? QByteArray::number(answer.number) : answer.text;
}

std::unique_ptr<QProcess> CliFixture::start(const QStringList& arguments)
{
    auto process = std::make_unique<QProcess>();
    process->setProcessEnvironment(m_environment);
    process->start(m_program, arguments);
    return process;
}

QProcessEnvironment CliFixture::progressEnvironment() const
{
    QProcessEnvironment logging = m_environment;
    logging.insert(QStringLiteral("QT_LOGGING_RULES"), QStringLiteral("lockscope-progress=true"));
    logging.insert(QStringLiteral("QT_FORCE_STDERR_LOGGING"), QStringLiteral("1"));
    logging.remove(QStringLiteral("QT_MESSAGE_PATTERN"));
    return logging;
}

std::unique_ptr<QProcess> CliFixture::startWithProgress(const QStringList& arguments)
{
    auto process = std::make_unique<QProcess>();
    process->setProcessEnvironment(progressEnvironment());
    process->start(m_program, arguments);
    return process;
}

bool CliFixture::waitUntilWatching(QProcess& process) { return waitForProgressLine(process, "watching", steadyNow()); }

bool CliFixture::waitUntilRecorded(QProcess& process)
{
    return waitUntilWatching(process) && waitForProgressLine(process, "saved recording", steadyNow());
}

bool CliFixture::waitUntilSaved(QProcess& process, const QByteArray& what)
{
    return waitForProgressLine(process, "saved " + what, SteadyTime());
}

CliResult CliFixture::finish(QProcess& process)
{
    CliResult result;
    if (!QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, longestRun))
        process.kill();
    else if (process.exitStatus() == QProcess::NormalExit)
        result.status = process.exitCode();
    result.out = process.readAllStandardOutput();
    result.err = process.readAllStandardError();
    return result;
}

CliResult CliFixture::run(const QStringList& arguments, const QByteArray& input)
{
    const std::unique_ptr<QProcess> process = start(arguments);
    process->write(input);
    process->closeWriteChannel();
    return finish(*process);
}

} // namespace lockscope
