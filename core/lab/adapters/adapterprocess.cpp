// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterprocess.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/text/programtext.h"
#include "base/text/urlpasswords.h"
#include "lab/model/stresstext.h"
#include "redis/link/passwordprovider.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds adapterWatchdogInterval { 100 };
constexpr qsizetype adapterLogKept = qsizetype(16) * 1024;
constexpr qsizetype adapterLogLinesShown = 20;
constexpr qint64 adapterLogFloodMiB = 16;
constexpr int adapterQuoteCharacters = 200;
constexpr qint64 adapterInitId = 1;

/// A JVM needs many times longer to start than to reply. A timeout that is already generous is not multiplied.
Milliseconds adapterStartLimit(Milliseconds replyLimit)
{
    return std::max(replyLimit, std::min(6 * replyLimit, Milliseconds(60'000)));
}

} // namespace

AdapterProcess::AdapterProcess(AdapterSetup setup, Hooks hooks)
    : m_setup(std::move(setup))
    , m_hooks(std::move(hooks))
    , m_process({ .guardsGroup = true, .killsLeftovers = true })
{
    for (ConnectionSpec& server : m_setup.servers) {
        if (server.passwordProvider)
            server.password = server.passwordProvider->state().password;
    }
    connect(&m_process, &QProcess::readyReadStandardOutput, this, &AdapterProcess::readReplies);
    connect(&m_process, &QProcess::readyReadStandardError, this, &AdapterProcess::readLog);
    connect(&m_process, &QProcess::finished, this, &AdapterProcess::onExit);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            abort(StressText::tr("cannot start %1: %2")
                      .arg(quoted(m_process.program().toUtf8()), m_process.errorString()));
    });
    connect(&m_watchdog, &QTimer::timeout, this, &AdapterProcess::checkSilence);
}

AdapterProcess::~AdapterProcess() { m_process.disconnect(this); }

void AdapterProcess::start(const QStringList& command, ReplyHandler onReady)
{
    m_open.push_back({ ++m_lastId, QLatin1StringView("init"),
        [this, onReady = std::move(onReady)](const AdapterReply& reply) mutable {
            if (reply.kind == AdapterReply::Kind::Yes)
                return onReady(reply);
            abort(StressText::tr("init failed: %1")
                      .arg(reply.error.isEmpty() ? QStringLiteral(R"("ok": false)") : quoted(reply.error)));
        } });
    m_checkedAt = steadyNow();
    m_watchdog.start(adapterWatchdogInterval);
    m_process.launch(command.first(), command.mid(1));
    if (!m_isDead)
        m_process.write(adapterInitRequest(m_lastId, m_setup));
}

void AdapterProcess::request(const AdapterRequest& request, ReplyHandler handler)
{
    if (m_isDead)
        return;
    m_open.push_back({ ++m_lastId, adapterOperationName(request.phase), std::move(handler), request.thread });
    m_process.write(adapterLockRequest(m_lastId, request, m_setup.ttl));
}

void AdapterProcess::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    if (isPaused)
        m_process.pause();
    else
        m_process.resume();
}

void AdapterProcess::kill()
{
    if (!std::exchange(m_isDead, true))
        m_process.killAll();
    m_open.clear();
}

void AdapterProcess::readReplies()
{
    const QByteArray bytes = std::exchange(m_partialLine, {}) + m_process.readAllStandardOutput();
    for (qsizetype from = 0; !m_isDead && from < bytes.size();) {
        const qsizetype end = bytes.indexOf('\n', from);
        if ((end < 0 ? bytes.size() : end) - from > longestAdapterLine)
            return abort(
                StressText::tr("a line on standard output is longer than %1 KiB").arg(longestAdapterLine / 1024));
        if (end < 0) {
            m_partialLine = bytes.mid(from);
            return;
        }
        handleLine(bytes.mid(from, end - from));
        from = end + 1;
    }
}

void AdapterProcess::handleLine(const QByteArray& line)
{
    const auto reject = [&](const QString& mistake) {
        abort(StressText::tr("%1. The adapter wrote '%2'").arg(mistake, quoted(line)));
    };
    Result<AdapterReply> reply = parseAdapterReply(line);
    if (!reply)
        return reject(reply.error().detail);
    if (m_open.empty() || reply->id < m_open.front().id)
        return reject(
            StressText::tr("the adapter must send exactly one reply to each request, with the same id as the request"));

    const auto answered = std::ranges::find(m_open, reply->id, &Request::id);
    const auto due
        = answered == m_open.end() ? m_open.begin() : std::ranges::find(m_open, answered->thread, &Request::thread);
    if (answered != due)
        return reject(StressText::tr("the reply to the %1 request must have id %2")
                          .arg(due->operation, QString::number(due->id)));

    for (QByteArray* text : { &reply->error, &reply->name, &reply->token })
        *text = masked(*text);
    m_silence = {};
    m_logBytes = 0;
    ReplyHandler handler = std::move(answered->handler);
    m_open.erase(answered);
    handler(*reply);
}

void AdapterProcess::readLog()
{
    const QByteArray bytes = m_process.readAllStandardError();
    m_logTail += bytes;
    if (m_logTail.size() > adapterLogKept) {
        m_logTail = m_logTail.right(adapterLogKept);
        m_isLogCut = true;
    }
    m_logBytes += bytes.size();
    if (m_logBytes > adapterLogFloodMiB * 1024 * 1024)
        abort(StressText::tr("the adapter wrote more than %1 MiB to standard error without replying")
                  .arg(adapterLogFloodMiB));
}

void AdapterProcess::checkSilence()
{
    if (m_isDead)
        return reportFailure();
    // If this thread was itself suspended or starved, the adapter is not to blame for the time that has passed.
    const SteadyTime now = steadyNow();
    m_silence += std::min<SteadyTime::duration>(now - std::exchange(m_checkedAt, now), 3 * adapterWatchdogInterval);
    const std::optional<Milliseconds> limit = m_hooks.replyLimit();
    if (m_open.empty() || m_isPaused || !limit) {
        m_silence = {};
        return;
    }
    const Milliseconds allowed = m_open.front().id == adapterInitId ? adapterStartLimit(*limit) : *limit;
    if (m_silence < allowed)
        return;
    const QString silence
        = StressText::tr("no reply to %1 within %2.").arg(m_open.front().operation, durationText(allowed));
    abort(silence + u' '
        + (m_partialLine.isEmpty() ? textForProgram(
               StressText::tr("Flush standard output after each reply, and do not block if a lock is already held. "
                              "If the adapter is just slow, increase --timeout"),
               StressText::tr("Flush standard output after each reply, and do not block if a lock is already held. If "
                              "the adapter is just slow, increase “Timeout”"))
                                   : StressText::tr("A reply must end with a line feed. The adapter wrote '%1'")
                                         .arg(quoted(m_partialLine))));
}

void AdapterProcess::onExit(int status, QProcess::ExitStatus how)
{
    readLog();
    QString reason = how == QProcess::CrashExit ? StressText::tr("the process was killed by signal %1").arg(status)
                                                : StressText::tr("the process exited with status %1").arg(status);
    if (!m_open.empty())
        reason = StressText::tr("%1 before replying to the %2 request").arg(reason, m_open.front().operation);
    abort(reason);
    reportFailure();
}

// The report waits until the process has exited, or for one more tick, so that it includes the last log lines.
void AdapterProcess::abort(const QString& reason)
{
    if (m_isDead)
        return;
    m_failure = reason;
    kill();
    m_watchdog.start(adapterWatchdogInterval);
}

void AdapterProcess::reportFailure()
{
    m_watchdog.stop();
    if (!m_failure.isEmpty())
        m_hooks.onFailure(makeError(ErrorKind::Adapter, std::exchange(m_failure, {}) + logExcerpt()));
}

// Covers the forms in which the init request carries a password.
QByteArray AdapterProcess::masked(QByteArray text) const
{
    for (const ConnectionSpec& server : m_setup.servers) {
        if (server.password.isEmpty() || text.isEmpty())
            continue;
        const QByteArray& password = server.password.reveal();
        JsonWriter json;
        json.string(QString::fromUtf8(password));
        for (const QByteArray& form : { password.toPercentEncoding(), json.take().sliced(1).chopped(1), password })
            text.replace(form, passwordMask);
    }
    return text;
}

QString AdapterProcess::quoted(const QByteArray& text) const
{
    return displayText(masked(text), adapterQuoteCharacters);
}

QString AdapterProcess::logExcerpt() const
{
    // The cut may have split a password, which could then not be masked.
    const QByteArray log = masked(m_logTail).mid(m_isLogCut ? adapterLogKept / 2 : 0).trimmed();
    if (log.isEmpty())
        return {};
    const QByteArrayList lines = log.split('\n');
    QString text = u'\n' + StressText::tr("Adapter's standard error:");
    for (qsizetype i = std::max<qsizetype>(0, lines.size() - adapterLogLinesShown); i < lines.size(); ++i)
        text
            += QStringLiteral("\n  ") + displayText(QByteArray(lines[i]).replace('\t', "    "), adapterQuoteCharacters);
    return text + u'\n';
}

} // namespace lockscope
