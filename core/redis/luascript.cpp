// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/luascript.h"

#include "base/diagnosis.h"
#include "redis/link/linkwaiter.h"

#include <QCryptographicHash>

namespace lockscope {

namespace {

/// How long the end of a link is looked into.
constexpr Milliseconds cutPatience { 500 };

Command scriptCommand(
    const QByteArray& name, const QByteArray& script, const QList<QByteArray>& keys, const QList<QByteArray>& arguments)
{
    QList<QByteArray> words { name, script, QByteArray::number(keys.size()) };
    words += keys;
    words += arguments;
    return Command(words);
}

/// Refused before anything ran, and EVAL may still pass: the script is not cached, or EVALSHA is renamed or not
/// permitted.
bool mayRunByText(const Error& error)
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

/// A link has ended of `lost`, a script: it may have run, unless the peer closes at any. `handler` gets the one or the
/// other when the link is there again.
void judgeCut(Connection& connection, const Error& lost, ReplyHandler handler)
{
    auto back = [&connection, lost, handler = std::move(handler)](const Status& link) mutable {
        if (!link)
            return handler(fail(lost));
        auto tried = [&connection, lost, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (reply || !wasClosedByPeer(connection))
                return handler(fail(lost)); // scripts pass
            Error closed = makeError(ErrorKind::NotSupported, {}, lost.endpoint);
            closed.trouble = Trouble::ClosedAtCommand;
            closed.command = lost.command;
            new LinkWaiter(
                connection, cutPatience, LinkWaiter::Until::Ready,
                [closed, handler = std::move(handler)](const Status&) mutable { handler(fail(closed)); }, &connection);
        };
        connection.send(emptyScript(lost.command), std::move(tried));
    };
    new LinkWaiter(connection, cutPatience, LinkWaiter::Until::Ready, std::move(back), &connection);
}

/// `wasCut` becomes true where the link ended before the answer: the script may have run, whatever is found later.
void sendScript(Connection& connection, const Command& command, const std::shared_ptr<bool>& wasCut,
    ReplyHandler handler, Milliseconds timeout)
{
    auto answered = [&connection, wasCut, handler = std::move(handler)](Result<ReplyView> reply) mutable {
        const bool isCut = !reply && reply.error().kind == ErrorKind::OutcomeUnknown && connection.findsClosedCommands()
            && wasClosedByPeer(connection);
        *wasCut = isCut;
        if (isCut)
            judgeCut(connection, reply.error(), std::move(handler));
        else
            handler(std::move(reply));
    };
    connection.send(command, std::move(answered), timeout);
}

} // namespace

LuaScript::LuaScript(QByteArray source)
    : m_source(std::move(source))
    , m_sha1(QCryptographicHash::hash(m_source, QCryptographicHash::Sha1).toHex())
{
}

void runScript(Connection& connection, const LuaScript& script, const QList<QByteArray>& keys,
    const QList<QByteArray>& arguments, ReplyHandler handler, Milliseconds timeout, std::function<bool()> isWanted,
    const std::function<void()>& onSent)
{
    const auto wasCut = std::make_shared<bool>(false);
    auto withFallback = [&connection, wasCut, source = script.source(), keys, arguments, handler = std::move(handler),
                            timeout, onSent, isWanted = std::move(isWanted)](Result<ReplyView> reply) mutable {
        if (reply || !mayRunByText(reply.error()) || *wasCut || (isWanted && !isWanted()))
            return handler(std::move(reply));
        sendScript(connection, scriptCommand("EVAL", source, keys, arguments), wasCut, std::move(handler), timeout);
        if (onSent)
            onSent();
    };
    sendScript(
        connection, scriptCommand("EVALSHA", script.sha1(), keys, arguments), wasCut, std::move(withFallback), timeout);
    if (onSent)
        onSent();
}

} // namespace lockscope
