// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/sidekeyscript.h"

#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "families/model/sidekeys.h"
#include "operations/model/operationtext.h"
#include "redis/scriptprobe.h"
#include "redis/topology/topologymap.h"

#include <QMap>
#include <QPointer>

#include <memory>
#include <vector>

namespace lockscope {

namespace {

/// One for the keys of the call, one for the keys that the script computes, and two for keys that move meanwhile.
constexpr int mostSideKeyRounds = 4;

/// A copy of a reply that outlives its handler.
class KeptScriptReply {
public:
    KeptScriptReply() = default;
    explicit KeptScriptReply(const ReplyView& reply)
    {
        add(reply);
        for (const ReplyView element : reply)
            add(element);
        m_tokens.front().span = quint32(m_tokens.size());
    }

    [[nodiscard]] ReplyView view() const { return { m_tokens.data(), m_arena.constData() }; }

private:
    /// The replies of lock scripts are flat.
    void add(const ReplyView& element)
    {
        ReplyToken& token = m_tokens.emplace_back();
        token.kind = element.kind();
        token.integer = element.isArray() ? element.size() : element.toInteger();
        token.offset = quint32(m_arena.size());
        token.size = quint32(element.bytes().size());
        m_arena += element.bytes();
    }

    std::vector<ReplyToken> m_tokens;
    QByteArray m_arena;
};

bool isOpenSlotReply(const Result<ReplyView>& reply) { return !reply && reply.error().serverCode == "TRYAGAIN"; }

bool beginsWithWord(const Result<ReplyView>& reply, QByteArrayView word)
{
    return reply && reply->at(1).isArray() && reply->at(0).bytes() == word;
}

Error splitByMigrationError(const QByteArrayList& keys, const Connection& connection)
{
    QStringList names;
    for (const QByteArray& key : keys)
        names.append(displayText(key, 80));

    Error error = makeError(ErrorKind::Loading,
        textForProgram(OperationText::tr(
                           "the lock and these related keys are on different nodes: %1. To act on the lock alone, use "
                           "--partly"),
            OperationText::tr("the lock and these related keys are on different nodes: %1"))
            .arg(names.join(QStringLiteral(", "))),
        connection.spec().endpoint().text());
    error.serverCode = "TRYAGAIN";
    return error;
}

/// The steps that follow a reply about side keys. Its pending handlers own it.
class SideKeyCompletion : public std::enable_shared_from_this<SideKeyCompletion> {
public:
    SideKeyCompletion(Connection& connection, SideKeyScript script, SideKeyHandler handler)
        : m_connection(&connection)
        , m_script(std::move(script))
        , m_handler(std::move(handler))
        , m_isCluster(connection.spec().memberOf == Topology::Cluster)
    {
    }

    void onReply(const Result<ReplyView>& reply);

private:
    enum class Place : quint8 { Here, Nowhere, OtherNode };

    [[nodiscard]] const QByteArray& lock() const { return m_script.call.keys.first(); }
    [[nodiscard]] QByteArrayList keysAt(Place place) const;
    void locateAll();
    void locate(const QByteArray& key);
    void onLocalType(const QByteArray& key, const Result<QByteArray>& type);
    void onLocated(const QByteArray& key, const Result<Place>& place);
    void sendAgain();
    void takeDeferred(const ReplyView& commands);
    void sendDeferred();
    void sendRemovals();

    QPointer<Connection> m_connection;
    SideKeyScript m_script;
    SideKeyHandler m_handler;
    const bool m_isCluster;
    int m_rounds = 0;
    qsizetype m_awaited = 0;
    QMap<QByteArray, Place> m_places; ///< of the keys in doubt
    std::optional<Error> m_openSlot; ///< the last TRYAGAIN
    std::optional<Error> m_failure; ///< of a lookup
    QList<QByteArrayList> m_deferred;
    QList<QByteArrayList> m_removals; ///< of guessed pushes; they follow `m_deferred`
    KeptScriptReply m_reply;
    QByteArrayList m_left;
};

void SideKeyCompletion::onReply(const Result<ReplyView>& reply)
{
    if (beginsWithWord(reply, deferredWritesWord)) {
        takeDeferred(reply->at(1));
        m_reply = KeptScriptReply(reply->at(2));
        return sendDeferred();
    }

    if (beginsWithWord(reply, wantsSideKeysWord)) {
        for (const ReplyView key : reply->at(1))
            m_places.insert(key.toByteArray(), Place::Here);
    } else if (isOpenSlotReply(reply) && m_script.inOpenSlot != SideKeyScript::InOpenSlot::Fail) {
        m_openSlot = reply.error();
        for (const QByteArray& key : std::as_const(m_script.call.keys))
            m_places.insert(key, Place::Here);
    } else if (!reply && mayRejectScripts(reply.error()) && m_connection) {
        return probeScriptRefusal(*m_connection, lock(), reply.error(),
            [self = shared_from_this()](Error error) { self->m_handler(fail(std::move(error)), {}); });
    } else {
        return m_handler(reply, m_left);
    }

    if (++m_rounds <= mostSideKeyRounds && m_connection)
        return locateAll();
    const QString unreachable = OperationText::tr("the server does not let a script access the lock's related keys");
    m_handler(fail(m_openSlot.value_or(makeError(ErrorKind::NotSupported, unreachable))), {});
}

QByteArrayList SideKeyCompletion::keysAt(Place place) const { return m_places.keys(place); }

void SideKeyCompletion::locateAll()
{
    const QByteArrayList keys = m_places.keys();
    m_awaited = keys.size();
    for (const QByteArray& key : keys)
        locate(key);
}

/// TYPE instead of EXISTS, because every documented ACL allows it.
void SideKeyCompletion::locate(const QByteArray& key)
{
    if (m_isCluster && clusterSlotOf(key) != clusterSlotOf(lock()))
        return onLocated(key, Place::Nowhere);
    SideKeyRouter::sendDirectly(*m_connection, { "TYPE", key },
        [self = shared_from_this(), key](const Result<QByteArray>& type) { self->onLocalType(key, type); });
}

void SideKeyCompletion::onLocalType(const QByteArray& key, const Result<QByteArray>& type)
{
    // A denied key must not be declared, or the server would reject the whole script.
    if (!type && type.error().kind == ErrorKind::Permission && !m_script.call.keys.contains(key))
        return onLocated(key, Place::Nowhere);
    if (type && (*type != "none" || !m_isCluster))
        return onLocated(key, Place::Here);

    const bool isRedirect = !type && (type.error().serverCode == "ASK" || type.error().serverCode == "MOVED");
    if (isRedirect && !m_isCluster && m_openSlot && key != lock()) {
        Error error = *m_openSlot;
        error.detail = OperationText::tr("to reach both nodes of the migration, connect to redis-cluster://%1")
                           .arg(error.endpoint);
        return onLocated(key, fail(error));
    }
    if ((!type && !isRedirect) || !m_isCluster || !m_connection)
        return onLocated(key, fail(type ? makeError(ErrorKind::ConnectionLost) : type.error()));
    if (isRedirect && key == lock())
        return onLocated(key, fail(type.error()));

    SideKeyRouter::send(
        *m_connection, { "TYPE", key }, [self = shared_from_this(), key](const Result<QByteArray>& there) {
            self->onLocated(
                key, there ? Result<Place>(*there == "none" ? Place::Nowhere : Place::OtherNode) : fail(there.error()));
        });
}

void SideKeyCompletion::onLocated(const QByteArray& key, const Result<Place>& place)
{
    if (place)
        m_places.insert(key, *place);
    else if (!m_failure || key == lock())
        m_failure = place.error();

    if (--m_awaited == 0)
        sendAgain();
}

void SideKeyCompletion::sendAgain()
{
    if (m_failure)
        return m_handler(fail(*m_failure), {});
    if (!m_connection || (m_script.isWanted && !m_script.isWanted()))
        return m_handler(fail(ErrorKind::Cancelled), {});

    const Place lockPlace = m_places.value(lock(), Place::Here);
    if (lockPlace == Place::OtherNode)
        return m_handler(fail(m_openSlot.value_or(makeError(ErrorKind::Loading))), {});

    m_left = lockPlace == Place::Here ? keysAt(Place::OtherNode) : QByteArrayList();
    if (!m_left.isEmpty() && m_script.inOpenSlot != SideKeyScript::InOpenSlot::RunPartly)
        return m_handler(fail(splitByMigrationError(m_left, *m_connection)), {});

    // If the lock is gone, the script only has to confirm that.
    QByteArrayList declared { lock() };
    for (const QByteArrayList keys = m_script.call.keys + m_places.keys(); const QByteArray& key : keys) {
        if (lockPlace == Place::Here && m_places.value(key, Place::Here) == Place::Here && !declared.contains(key))
            declared.append(key);
    }
    QByteArrayList absent = keysAt(Place::Nowhere) + m_left;
    absent.removeAll(lock());

    const ActCall call = withPlacedSideKeys(m_script.call, declared, absent);
    runScript(
        *m_connection, LuaScript(call.source), call.keys, call.arguments,
        [self = shared_from_this()](const Result<ReplyView>& reply) { self->onReply(reply); }, Milliseconds(0),
        m_script.isWanted, m_script.onSent);
}

void SideKeyCompletion::takeDeferred(const ReplyView& commands)
{
    QByteArrayList unsentKeys;
    for (const ReplyView words : commands) {
        QByteArrayList command;
        for (const ReplyView word : words)
            command.append(word.toByteArray());

        // A list in another slot is only a guess at the library. Looking for its node would slow down ordinary
        // releases. The script itself reaches such a list if this node has the slot.
        const QByteArray key = command.value(1);
        const bool isRemoval = command.value(0) == "LREM";
        if (!isRemoval && m_isCluster && clusterSlotOf(key) != clusterSlotOf(lock()))
            unsentKeys.append(key);
        if (!unsentKeys.contains(key))
            (isRemoval ? m_removals : m_deferred).append(command);
    }
}

/// In one round trip.
void SideKeyCompletion::sendRemovals()
{
    if (m_removals.isEmpty() || !m_connection)
        return m_handler(m_reply.view(), m_left);

    m_awaited = m_removals.size();
    for (const QByteArrayList& command : std::as_const(m_removals)) {
        SideKeyRouter::send(*m_connection, command, [self = shared_from_this()](const Result<QByteArray>& /*count*/) {
            if (--self->m_awaited == 0)
                self->m_handler(self->m_reply.view(), self->m_left);
        });
    }
}

/// One after another, so that a key of another type, which rejects the push, does not get the TTL.
void SideKeyCompletion::sendDeferred()
{
    if (m_deferred.isEmpty() || !m_connection)
        return sendRemovals();

    const QByteArrayList command = m_deferred.takeFirst();
    SideKeyRouter::send(
        *m_connection, command, [self = shared_from_this(), key = command.value(1)](const Result<QByteArray>& reply) {
            self->m_left.removeAll(key);
            if (!reply) {
                self->m_deferred.removeIf([&key](const QByteArrayList& later) { return later.value(1) == key; });
                if (self->m_script.call.keys.contains(key))
                    self->m_left.append(key);
            }
            self->sendDeferred();
        });
}

} // namespace

SideKeyRouter::SideKeyRouter(Sender sender, Connection& parent)
    : QObject(&parent)
    , m_sender(std::move(sender))
{
}

void SideKeyRouter::send(Connection& connection, const QByteArrayList& command, Handler handler)
{
    if (const auto* router = connection.findChild<SideKeyRouter*>(QString(), Qt::FindDirectChildrenOnly))
        router->m_sender(command, std::move(handler));
    else
        sendDirectly(connection, command, std::move(handler));
}

void SideKeyRouter::sendDirectly(Connection& connection, const QByteArrayList& command, Handler handler)
{
    connection.send(Command(command), [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        handler(reply ? Result<QByteArray>(reply->toByteArray()) : fail(reply.error()));
    });
}

void completeSideKeyScript(
    Connection& connection, SideKeyScript script, const Result<ReplyView>& reply, SideKeyHandler handler)
{
    std::make_shared<SideKeyCompletion>(connection, std::move(script), std::move(handler))->onReply(reply);
}

void runOwnLockScript(
    Connection& connection, const OwnLockCall& call, ReplyHandler handler, const std::function<bool()>& isWanted)
{
    auto replied = [&connection, call, isWanted, handler = std::move(handler)](Result<ReplyView> first) mutable {
        // Nearly every reply is a number, which needs no further step.
        if (first && !first->isArray())
            return handler(std::move(first));

        SideKeyScript script { .call = { call.script.source(), call.keys, call.arguments }, .isWanted = isWanted };
        completeSideKeyScript(connection, std::move(script), first,
            [handler = std::move(handler)](
                Result<ReplyView> reply, const QByteArrayList& /*left*/) mutable { handler(std::move(reply)); });
    };
    runScript(connection, call.script, call.keys, call.arguments, std::move(replied), Milliseconds(0), isWanted);
}

} // namespace lockscope
