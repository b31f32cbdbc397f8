// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/granttext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "cli/output/clitext.h"
#include "errors/errortext.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope::cli {

namespace {

/// `votes: 2 of 3 (10.0.0.3:6379: no answer in time)`; nothing for a lock on one server.
QByteArray votesText(const AcquireGrant& grant)
{
    if (grant.nodes.isEmpty())
        return {};
    qsizetype yes = 0;
    QStringList others;
    for (const NodeAnswer& node : grant.nodes) {
        if (node.vote == NodeVote::Yes)
            ++yes;
        else
            others += node.node + QStringLiteral(": ")
                + (node.error ? errorTitle(node.error->kind) : QString(nodeVoteName(node.vote)));
    }
    QString text = QStringLiteral("votes: %1 of %2").arg(yes).arg(grant.nodes.size());
    if (!others.isEmpty())
        text += QStringLiteral(" (") + others.join(QStringLiteral(", ")) + QLatin1Char(')');
    return text.toUtf8() + '\n';
}

/// Node → token or null, as in the JSON of a lock.
void writeVotes(JsonWriter& writer, const AcquireGrant& grant)
{
    writer.beginObject("votes");
    for (const NodeAnswer& node : grant.nodes)
        writer.field(node.node.toUtf8(),
            node.vote == NodeVote::Yes && isUtf8(grant.token) ? std::optional(QByteArrayView(grant.token))
                                                              : std::nullopt);
    writer.endObject();
}

/// `2 h` instead of `2 h 00 m`, as a TTL is typed.
QString grantedLengthText(Milliseconds ttl)
{
    static const QRegularExpression emptyUnit(QStringLiteral(R"( 00\D+$)"));
    const bool isWhole = ttl.count() % 1000 == 0;
    return (isWhole ? wholeSecondsText(ttl) : durationText(ttl)).remove(emptyUnit);
}

/// The time up to which the holder can rely on the lock, rounded down.
QString grantEndText(const AcquireGrant& grant)
{
    const QDateTime end = wallTimeOf(grant.validUntil, SystemClock::instance()).toLocalTime();
    const QString day = end.date() == QDate::currentDate() ? QString() : QStringLiteral("yyyy-MM-dd ");
    const bool needsSeconds = grant.ttl < std::chrono::hours(1);
    return end.toString(QString(day + (needsSeconds ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm"))));
}

} // namespace

QByteArray acquiredText(const AcquireGrant& grant, int database, const CommandTarget& target)
{
    const QString key = displayText(grant.key);
    const QString until = grantEndText(grant);
    const QString length = grantedLengthText(grant.ttl);
    const QString sentence = grant.fence
        ? Cli::tr("Acquired %1 until %2 (%3), with fence %4. To release it earlier:")
              .arg(key, until, length, QString::number(*grant.fence))
        : Cli::tr("Acquired %1 until %2 (%3). To release it earlier:").arg(key, until, length);
    const QString release = SuggestedCommand("release")
                                .key(grant.key)
                                .option("token", displayText(grant.token).toUtf8())
                                .database(database)
                                .inScope()
                                .text(target);
    return QString(sentence + u"\n  " + release + u'\n').toUtf8();
}

QByteArray missingVotesText(const AcquireGrant& grant)
{
    const auto hasGranted = [](const NodeAnswer& node) { return node.vote == NodeVote::Yes; };
    return std::ranges::all_of(grant.nodes, hasGranted) ? QByteArray() : votesText(grant);
}

QByteArray grantText(const AcquireGrant& grant, bool json)
{
    const QByteArray validity = QByteArray::number(qint64(grant.validity.count()));
    if (!json) {
        const QByteArray fence = grant.fence ? QByteArray::number(*grant.fence) : QByteArray("none");
        return "token: " + displayText(grant.token).toUtf8() + "\nvalidity: " + validity + " ms\nfence: " + fence + '\n'
            + votesText(grant);
    }
    return jsonLine([&](JsonWriter& writer) {
        writer.bytes("key", grant.key);
        writer.bytes("token", grant.token);
        writer.field("ttl_ms", grant.ttl.count());
        writer.field("validity_ms", grant.validity.count());
        writer.timeField("valid_until", wallTimeOf(grant.validUntil, SystemClock::instance()).toMSecsSinceEpoch());
        writer.field("fence", grant.fence);
        if (!grant.nodes.isEmpty())
            writeVotes(writer, grant);
    });
}

} // namespace lockscope::cli
