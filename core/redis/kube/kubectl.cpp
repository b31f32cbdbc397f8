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

/// The last line that gives a cause, without the header of a log line.
QString kubectlCause(const QByteArray& words)
{
    static const QRegularExpression logHeader(QStringLiteral("^[EWIF]\\d{4} [^\\]]*\\] |^error: "));
    QString cause;
    for (const QByteArray& line : words.split('\n')) {
        const bool isRemark
            = line.trimmed().isEmpty() || line.startsWith("Defaulted container") || line.startsWith("Warning:");
        const bool isSummary = mentionsAny(line, { "lost connection to pod", "command terminated with exit code" });
        if (!isRemark && (!isSummary || cause.isEmpty()))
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
        const QString silence = state() == NotRunning ? RedisText::tr("%1 exited").arg(u"kubectl")
                                                      : RedisText::tr("kubectl did not finish in time");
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
        return refusal(RedisText::tr("the Kubernetes login is missing or has expired: %1"));
    if (mentionsAny(words, { "(Forbidden)", "is forbidden" }))
        return refusal(RedisText::tr("a Kubernetes permission is missing: %1"));
    if (mentionsAny(words, { noRelayMarker.data(), "executable file not found" }))
        return makeError(ErrorKind::Kube,
            RedisText::tr("the address is not that of a pod or service in this namespace, and the pod cannot relay "
                          "the connection. Name a pod that has sh and one of socat, bash or nc"));
    if (mentionsAny(words,
            { "context was not found", "error: context \"", "current-context is not set", "error loading config",
                "invalid configuration", "x509:", "secrets \"" }))
        return makeError(ErrorKind::Kube, cause);
    return makeError(carried ? ErrorKind::ConnectionLost : ErrorKind::Connect, QStringLiteral("kubectl: ") + cause);
}

Error missingKubectlError()
{
    return makeError(ErrorKind::Kube, RedisText::tr("kubectl is not installed, or is not in $PATH"));
}

} // namespace lockscope
