// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/kube/kubectl.h"

#include "base/logging.h"
#include "base/platform/childprocess.h"
#include "base/text/bytetext.h"
#include "redis/redistext.h"

#include <QRegularExpression>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype longestKubectlOutput = 128 * 1024 * 1024;
constexpr qsizetype longestKubectlErrors = 16 * 1024;
constexpr int longestKubectlLine = 500;

bool mentionsAny(const QByteArray& words, std::initializer_list<const char*> signs)
{
    return std::ranges::any_of(signs, [&words](const char* sign) { return words.contains(sign); });
}

/// The last line that gives a cause, without the header of a log line. If a login plugin failed, it is the first line,
/// which has the plugin's own message or says that the plugin is missing.
QString kubectlCause(const QByteArray& words)
{
    static const QRegularExpression logHeader(QStringLiteral("^[EWIF]\\d{4} [^\\]]*\\] |^error: "));
    const bool isPluginFailure = words.contains("getting credentials");
    QString cause;
    for (const QByteArray& line : words.split('\n')) {
        // A log entry of several lines is enclosed in `err=<` and `>`.
        const bool isBracket = line.trimmed().endsWith("err=<") || line.trimmed() == ">" || line.startsWith(" > ");
        const bool isRemark = isBracket || line.trimmed().isEmpty() || line.startsWith("Defaulted container")
            || line.startsWith("Warning:");
        const bool isSummary = mentionsAny(line, { "lost connection to pod", "command terminated with exit code" });
        if (!isRemark && (cause.isEmpty() || (!isSummary && !isPluginFailure)))
            cause = QString::fromUtf8(line.trimmed()).remove(logHeader);
    }
    return cause.isEmpty() ? cause : displayText(cause.toUtf8(), longestKubectlLine);
}

/// One run of kubectl whose output is read at the end.
class KubectlQuery final : public ChildProcess {
public:
    explicit KubectlQuery(QObject* parent)
        : ChildProcess(kubectlChild, parent)
    {
        setStandardInputFile(nullDevice());
        connect(this, &QProcess::readyReadStandardOutput, this, [this] {
            m_output += readAllStandardOutput();
            if (m_output.size() > longestKubectlOutput)
                closeReadChannel(StandardOutput);
        });
        connect(this, &QProcess::readyReadStandardError, this, [this] {
            m_errors += readAllStandardError();
            m_errors = m_errors.right(longestKubectlErrors);
        });
    }

    void run(const QStringList& arguments)
    {
        qCDebug(logRedis).noquote() << "kubectl" << arguments.join(u' ');
        launch(QStringLiteral("kubectl"), arguments, ReadOnly);
    }
    /// While kubectl still runs, the result is a timeout.
    [[nodiscard]] Result<QByteArray> result() const
    {
        if (error() == FailedToStart)
            return fail(missingKubectlError());
        if (m_output.size() > longestKubectlOutput)
            return fail(ErrorKind::Kube, RedisText::tr("the output of kubectl is too large"));
        if (state() == NotRunning && exitStatus() == NormalExit && exitCode() == 0)
            return m_output;
        const QString silence
            = state() == NotRunning ? RedisText::tr("%1 exited").arg(u"kubectl") : RedisText::tr("kubectl timed out");
        return fail(errorOfKubectl(m_errors, false).value_or(makeError(ErrorKind::Connect, silence)));
    }

private:
    QByteArray m_output;
    QByteArray m_errors;
};

} // namespace

Result<QByteArray> runKubectl(const QStringList& arguments)
{
    KubectlQuery query(nullptr);
    query.run(arguments);
    query.waitForFinished(int(kubectlTimeout.count()));
    return query.result();
}

void startKubectl(const QStringList& arguments, QObject* parent, UniqueFunction<void(Result<QByteArray>)> handler,
    Milliseconds timeout)
{
    auto* query = new KubectlQuery(parent);
    auto* end = new QTimer(query);
    end->setSingleShot(true);
    const auto pending = std::make_shared<decltype(handler)>(std::move(handler));
    QObject::connect(end, &QTimer::timeout, query, [query, pending] {
        Result<QByteArray> result = query->result();
        query->stop();
        query->setParent(nullptr); // the handler may delete the parent
        query->deleteLater();
        (*pending)(std::move(result));
    });
    QObject::connect(query, &QProcess::stateChanged, end, [end](QProcess::ProcessState state) {
        if (state == QProcess::NotRunning)
            end->start(0);
    });
    end->start(timeout);
    query->run(arguments);
}

std::optional<Error> errorOfKubectl(const QByteArray& words, bool carried)
{
    const QString cause = kubectlCause(words);
    if (cause.isEmpty())
        return {};
    const auto refusal = [&cause](const QString& text) { return makeError(ErrorKind::Kube, text.arg(cause)); };
    if (mentionsAny(words, { "Unauthorized", "must be logged in", "provide credentials", "getting credentials" }))
        return refusal(RedisText::tr("you are not logged in to Kubernetes, or your login has expired: %1"));
    const bool isForbidden = mentionsAny(words, { "(Forbidden)", "is forbidden" });
    if (isForbidden && words.contains("pods/exec"))
        return refusal(RedisText::tr("the address does not belong to a pod or service in this namespace, so the target "
                                     "pod must relay the connection. However, a Kubernetes permission is missing: %1"));
    if (isForbidden)
        return refusal(RedisText::tr("a Kubernetes permission is missing: %1"));
    if (mentionsAny(words, { noRelayMarker.data(), "executable file not found" }))
        return makeError(ErrorKind::Kube,
            RedisText::tr("the address does not belong to a pod or service in this namespace, and the target pod "
                          "cannot relay the connection. Specify a pod that has sh, plus socat, bash or nc"));
    if (mentionsAny(words,
            { "context was not found", "error: context \"", "current-context is not set", "error loading config",
                "invalid configuration", "x509:", "secrets \"" }))
        return makeError(ErrorKind::Kube, cause);
    static const QRegularExpression refusedPort(
        QStringLiteral("error occurred forwarding \\d+ -> (\\d+):.*[Rr]efused"));
    const QString port = refusedPort.match(QString::fromUtf8(words)).captured(1);
    return makeError(carried ? ErrorKind::ConnectionLost : ErrorKind::Connect,
        port.isEmpty() ? QString(QStringLiteral("kubectl: ") + cause)
                       : RedisText::tr("nothing listens on port %1 in the pod").arg(port));
}

Error missingKubectlError()
{
    return makeError(ErrorKind::Kube, RedisText::tr("kubectl is not installed, or is not in $PATH"));
}

} // namespace lockscope
