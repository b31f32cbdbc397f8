// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/changelistener.h"

#include "base/text/globpattern.h"

namespace lockscope {

ChangeListener::ChangeListener(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate,
    ConnectionOptions options, QList<QByteArray> globs, EventHandler handler, QObject* parent)
    : QObject(parent)
    , m_subscriber(spec, std::move(gate), std::move(options))
    , m_database(spec.database)
    , m_globs(std::move(globs))
    , m_batch(std::move(handler))
{
    m_subscriber.setMessageHandler([this](const PubSubMessage& message) { receive(message); });
    m_subscriber.setRunEndHandler([this] { m_batch.deliver(); });
    connect(&m_subscriber, &Subscriber::subscribed, this, &ChangeListener::subscribed);
    connect(&m_subscriber, &Subscriber::lost, this, &ChangeListener::handleLoss);
}

void ChangeListener::hear(const KeyEvent& event, bool isMatched)
{
    ++m_announcedKeys;
    if (isMatched || m_globs.isEmpty() || globsMatch(m_globs, event.key))
        m_batch.add(event);
}

void ChangeListener::hearFlush()
{
    m_batch.deliver();
    Q_EMIT flushed();
}

} // namespace lockscope

#include "moc_changelistener.cpp"
