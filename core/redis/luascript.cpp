// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/luascript.h"

#include "errors/diagnosis.h"
#include "redis/link/linkwaiter.h"

#include <QCryptographicHash>
#include <QHash>

namespace lockscope {

namespace {

/// How long the end of a link is looked into.
constexpr Milliseconds cutPatience { 500 };

Command scriptCommand(
    const LuaScript& script, bool sendsText, const QList<QByteArray>& keys, const QList<QByteArray>& arguments)
{
    QList<QByteArray> words { sendsText ? "EVAL" : "EVALSHA", sendsText ? script.source() : script.sha1(),
        QByteArray::number(keys.size()) };
    words += keys;
    words += arguments;
    return Command(words);
}

/// Nothing ran, and the other of EVAL and EVALSHA may still pass: the script is not cached, or the command is renamed
/// or not permitted.
bool mayRunInOtherForm(const Error& error)
{
    return error.serverCode == "NOSCRIPT" || error.serverCode == "NOPERM" || error.kind == ErrorKind::NotSupported;
}

/// Does nothing, and is answered wherever the real one would be.
Command emptyScript(const QByteArray& name)
{
    return { name, name == "EVALSHA" ? QByteArray(40, '0') : QByteArray("return 0"), "0" };
}

[[nodiscard]] bool wasClosedByPeer(const Connection& connection)
{
    return connection.state() == Connection::State::BackingOff
        && connection.lastError().kind == ErrorKind::ConnectionLost;
}

/// The connection was closed while a script was awaited, so its outcome stays unknown. If an empty script closes the
/// connection too, `handler` gets `lost` with that hint: a proxy may reject scripts, or may have restarted twice.
void judgeCut(Connection& connection, const Error& lost, ReplyHandler handler)
{
    auto back = [&connection, lost, handler = std::move(handler)](const Status& link) mutable {
        if (!link)
            return handler(fail(lost));
        auto tried = [&connection, lost, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (reply || !wasClosedByPeer(connection))
                return handler(fail(lost)); // scripts pass
            Error closed = lost;
            closed.trouble = Trouble::ClosedAtCommand;
            new LinkWaiter(
                connection, cutPatience, LinkWaiter::Until::Ready,
                [closed, handler = std::move(handler)](const Status&) mutable { handler(fail(closed)); }, &connection);
        };
        connection.send(emptyScript(lost.command), std::move(tried));
    };
    new LinkWaiter(connection, cutPatience, LinkWaiter::Until::Ready, std::move(back), &connection);
}

void sendScript(Connection& connection, const Command& command, ReplyHandler handler, Milliseconds timeout)
{
    auto answered = [&connection, handler = std::move(handler)](Result<ReplyView> reply) mutable {
        const bool isCut = !reply && reply.error().kind == ErrorKind::OutcomeUnknown && connection.findsClosedCommands()
            && wasClosedByPeer(connection);
        if (isCut)
            judgeCut(connection, reply.error(), std::move(handler));
        else
            handler(std::move(reply));
    };
    connection.send(command, std::move(answered), timeout);
}

/// The calls of one script that are awaited on one connection at the same time. Their handlers own it.
struct ScriptBurst {
    quint64 calls = 0;
};

/// A child of the connection whose bursts it knows.
class ScriptBursts final : public QObject {
public:
    using QObject::QObject;

    /// Counts one more call.
    [[nodiscard]] static std::shared_ptr<ScriptBurst> join(Connection& connection, const QByteArray& sha1)
    {
        const QString name = QStringLiteral("scriptBursts");
        auto* bursts = static_cast<ScriptBursts*>(connection.findChild<QObject*>(name, Qt::FindDirectChildrenOnly));
        if (!bursts) {
            bursts = new ScriptBursts(&connection);
            bursts->setObjectName(name);
        }

        std::weak_ptr<ScriptBurst>& current = bursts->m_bySha1[sha1];
        std::shared_ptr<ScriptBurst> burst = current.expired() ? std::make_shared<ScriptBurst>() : current.lock();
        current = burst;
        ++burst->calls;
        return burst;
    }

private:
    QHash<QByteArray, std::weak_ptr<ScriptBurst>> m_bySha1;
};

/// If EVALSHA cannot replace a refused EVAL, that refusal is the error that the operator can fix.
ReplyHandler reportingEvalRefusal(const Error& refusal, ReplyHandler handler)
{
    return [refusal, handler = std::move(handler)](Result<ReplyView> reply) mutable {
        if (!reply && reply.error().serverCode == "NOSCRIPT")
            handler(fail(refusal));
        else
            handler(std::move(reply));
    };
}

} // namespace

LuaScript::LuaScript(QByteArray source)
    : m_source(std::move(source))
    , m_sha1(QCryptographicHash::hash(m_source, QCryptographicHash::Sha1).toHex())
{
}

LuaScript LuaScript::asText() const
{
    LuaScript script = *this;
    script.m_isSentAsText = true;
    return script;
}

void runScript(Connection& connection, const LuaScript& script, const QList<QByteArray>& keys,
    const QList<QByteArray>& arguments, ReplyHandler handler, Milliseconds timeout, std::function<bool()> isWanted,
    const std::function<void()>& onSent)
{
    // The second call of a burst sends the text, which caches the script for all calls that are pipelined behind it.
    // Otherwise, each of them would add a NOSCRIPT error to the server's statistics, and take another round trip.
    std::shared_ptr<ScriptBurst> burst = ScriptBursts::join(connection, script.sha1());
    const bool sendsText = burst->calls == 2 || script.isSentAsText();

    auto withFallback
        = [&connection, burst = std::move(burst), sendsText, script, keys, arguments, handler = std::move(handler),
              timeout, onSent, isWanted = std::move(isWanted)](Result<ReplyView> reply) mutable {
              burst.reset();
              if (reply || !mayRunInOtherForm(reply.error()) || (isWanted && !isWanted()))
                  return handler(std::move(reply));

              if (sendsText)
                  handler = reportingEvalRefusal(reply.error(), std::move(handler));
              sendScript(connection, scriptCommand(script, !sendsText, keys, arguments), std::move(handler), timeout);
              if (onSent)
                  onSent();
          };
    sendScript(connection, scriptCommand(script, sendsText, keys, arguments), std::move(withFallback), timeout);
    if (onSent)
        onSent();
}

} // namespace lockscope
