// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/keyspacelistener.h"

#include <QTimer>

#include <ranges>

namespace lockscope {

KeyspaceListener::KeyspaceListener(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate,
    ConnectionOptions options, QList<QByteArray> globs, EventHandler handler, QObject* parent)
    : ChangeListener(spec, std::move(gate), std::move(options), std::move(globs), std::move(handler), parent)
{
}

QList<QByteArray> KeyspaceListener::patterns(const QByteArray& prefix) const
{
    if (m_globs.isEmpty() || m_globs.size() > maximumPatterns)
        return { prefix + '*' };
    return m_globs | std::views::transform([&](const QByteArray& glob) -> QByteArray { return prefix + glob; })
        | std::ranges::to<QList<QByteArray>>();
}

QList<QByteArray> KeyspaceListener::exactChannels() const
{
    const QByteArray prefix = "__keyevent@" + QByteArray::number(m_database) + "__:";
    const auto channelOf = [&prefix](const QByteArray& verb) -> QByteArray { return prefix + verb; };
    return lockVerbs() | std::views::transform(channelOf) | std::ranges::to<QList<QByteArray>>();
}

void KeyspaceListener::open(EventChannels channels, bool others)
{
    // An ACL compares patterns literally, and `__keyspace@*__:GLOB` is the spelling that administrators grant.
    m_channels = channels;
    const QList keyspace { Spelling::Keyspace, Spelling::KeyspaceAnyDatabase };
    const QList keyevent { Spelling::Keyevent };
    m_spellings = channels == EventChannels::Keyspace ? keyspace : keyevent;
    if (others)
        m_spellings += channels == EventChannels::Keyspace ? keyevent : keyspace;
    openNext();
}

void KeyspaceListener::openNext()
{
    if (m_spellings.isEmpty())
        return;
    const Spelling spelling = m_spellings.first();
    m_filtering = !m_globs.isEmpty() && (spelling == Spelling::Keyevent || m_globs.size() > maximumPatterns);
    if (spelling == Spelling::Keyevent)
        m_subscriber.open({}, exactChannels());
    else if (spelling == Spelling::KeyspaceAnyDatabase)
        m_subscriber.open(patterns("__keyspace@*__:"));
    else
        m_subscriber.open(patterns("__keyspace@" + QByteArray::number(m_database) + "__:"));
}

void KeyspaceListener::close()
{
    m_spellings.clear();
    m_subscriber.close();
}

void KeyspaceListener::handleLoss(const Error& error)
{
    // A proxy has words of its own for what it does not know.
    const bool isCommandMissing = error.kind == ErrorKind::NotSupported
        || (error.kind == ErrorKind::Server && error.command.endsWith("SUBSCRIBE"));
    if (error.kind != ErrorKind::Permission && !isCommandMissing) {
        Q_EMIT lost(error);
        return;
    }
    m_subscriber.close();
    if (!m_spellings.isEmpty()) {
        const bool wasExact = m_spellings.takeFirst() == Spelling::Keyevent;
        if (isCommandMissing)
            m_spellings.removeIf([wasExact](Spelling other) { return (other == Spelling::Keyevent) == wasExact; });
    }
    if (m_spellings.isEmpty())
        Q_EMIT denied(error);
    else
        QTimer::singleShot(0, this, [this] { openNext(); });
}

void KeyspaceListener::receive(const PubSubMessage& message)
{
    const std::optional<KeyEvent> event = parseKeyspaceMessage(message.channel, message.payload);
    if (event && event->database == m_database && event->verb != KeyVerb::Ignored)
        hear(*event, !m_filtering);
}

} // namespace lockscope

#include "moc_keyspacelistener.cpp"
