// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/trackinglistener.h"

#include "base/text/globpattern.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

/// The server compares each of them with every key that is written.
constexpr qsizetype maximumPrefixes = 32;

QByteArray commonHead(const QByteArray& a, const QByteArray& b)
{
    const auto differs = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    return QByteArray(a.begin(), differs.first - a.begin());
}

/// Without those that lie within another one.
QList<QByteArray> reduced(QList<QByteArray> prefixes)
{
    std::sort(prefixes.begin(), prefixes.end()); // what lies within another one comes somewhere behind it
    QList<QByteArray> result;
    for (const QByteArray& prefix : std::as_const(prefixes)) {
        if (result.isEmpty() || !prefix.startsWith(result.last()))
            result.append(prefix);
    }
    return result;
}

} // namespace

QList<QByteArray> trackingPrefixes(const QList<QByteArray>& globs)
{
    auto heads = globs | std::views::transform(globLiteralHead) | std::ranges::to<QList<QByteArray>>();
    QList<QByteArray> prefixes = reduced(std::move(heads));
    while (prefixes.size() > maximumPrefixes) {
        // The two neighbours that have most in common become one.
        qsizetype best = 0;
        qsizetype longest = -1;
        for (qsizetype i = 0; i + 1 < prefixes.size(); ++i) {
            const qsizetype length = commonHead(prefixes[i], prefixes[i + 1]).size();
            if (length > longest) {
                longest = length;
                best = i;
            }
        }
        prefixes[best] = commonHead(prefixes[best], prefixes[best + 1]);
        prefixes.removeAt(best + 1);
        prefixes = reduced(std::move(prefixes));
    }
    return prefixes.contains(QByteArray()) ? QList<QByteArray>() : prefixes;
}

TrackingListener::TrackingListener(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate,
    ConnectionOptions options, QList<QByteArray> globs, EventHandler handler, QObject* parent)
    : ChangeListener(spec, std::move(gate), std::move(options), std::move(globs), std::move(handler), parent)
{
}

void TrackingListener::open() { m_subscriber.openTracking(trackingPrefixes(m_globs)); }

void TrackingListener::handleLoss(const Error& error)
{
    if (!isRefusal(error)) {
        Q_EMIT lost(error);
        return;
    }
    m_subscriber.close();
    Q_EMIT denied(error);
}

void TrackingListener::receive(const PubSubMessage& message)
{
    if (message.body.isNil()) {
        hearFlush();
        return;
    }
    const auto read = [this](ReplyView key) {
        if (!key.isTooLong())
            hear({ m_database, key.bytes(), KeyVerb::Touched });
    };
    if (!message.body.isArray())
        return read(message.body);
    for (const ReplyView key : message.body)
        read(key);
}

} // namespace lockscope

#include "moc_trackinglistener.cpp"
