// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/polledreport.h"

#include "assessment/assessmenttext.h"
#include "base/measuredtext.h"
#include "base/text/shortkey.h"
#include "locks/names/secretname.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/tracejson.h"

#include <QCoreApplication>

#include <array>

namespace lockscope {

namespace {

struct PolledWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

QString polledRequestText(const PolledKey& key)
{
    const QString command = QString::fromLatin1(key.command);
    // The server never refuses GETSET, which here writes the same value again.
    const bool rewrites = key.command == "GETSET";
    if (key.kind == PollKind::RefusedWrite && !rewrites)
        return PolledWords::tr("%1 refused", "a command").arg(command);
    return key.kind == PollKind::NoEffect || rewrites ? PolledWords::tr("%1 without an effect").arg(command) : command;
}

QString polledClientsText(const PolledKey& key)
{
    // The ports of a pool say nothing.
    const ClientDetail detail = key.clients.size() == 1 ? ClientDetail::Connection : ClientDetail::Process;
    QStringList names;
    for (const TracedClient& client : key.clients)
        names += clientNameText(client, detail);
    names.removeDuplicates();
    return names.join(u", ") + (key.hasMoreClients ? QStringLiteral(", \u2026") : QString());
}

/// Most requests reset the idle time, which then says less than the trace has seen.
QString polledAgeText(const PolledKey& key)
{
    if (key.oldestMemberMs >= 0)
        return PolledWords::tr("the oldest member is %1 old").arg(evidenceAgeText(Milliseconds(key.oldestMemberMs)));
    if (const Milliseconds idle = std::chrono::seconds(key.idleSeconds); idle.count() > key.unchangedMs)
        return PolledWords::tr("idle for at least %1").arg(evidenceAgeText(idle));
    return PolledWords::tr("unchanged for at least %1").arg(evidenceAgeText(Milliseconds(key.unchangedMs)));
}

} // namespace

QString polledKeysHeading()
{
    return PolledWords::tr("Clients keep asking for these keys, whose value or oldest member did not change:");
}

QString polledKeyText(const PolledKey& key)
{
    QString subject = shortKeyText(key.key);
    if (key.database != 0)
        subject = PolledWords::tr("%1 (db %2)").arg(subject, QString::number(key.database));
    const QString ttl = key.ttlMs < 0 ? PolledWords::tr("no TTL")
                                      : PolledWords::tr("expires in %1").arg(evidenceAgeText(Milliseconds(key.ttlMs)));
    //: A key, a command, its rate, its clients, the key's TTL and its age.
    return PolledWords::tr("%1: %2, %3, from %4; %5; %6")
        .arg(subject, polledRequestText(key), measuredRateText(key.perSecond), polledClientsText(key), ttl,
            polledAgeText(key));
}

QString polledKeyCommand(const PolledKey& key, const CommandTarget& target)
{
    const QString command = SuggestedCommand("show").key(key.key).database(key.database).text(target);
    // The name of a session's key is itself the secret.
    const bool mayBeData = key.kind == PollKind::Read || (key.kind == PollKind::Test && mayNameSecret(key.key));
    return mayBeData ? withShortKeys(command, { key.key }) : command;
}

QString polledKeysText(const QList<PolledKey>& keys, const CommandTarget& target, int cells)
{
    if (keys.isEmpty())
        return {};

    WordWrap wrap(cells);
    QString text = u'\n' + wrap.line({}, polledKeysHeading());
    for (const PolledKey& key : keys) {
        wrap.keepWhole(shortKeyText(key.key));
        text += wrap.line(QStringLiteral(" - "), polledKeyText(key));
    }
    return text + u"   " + polledKeyCommand(keys.first(), target) + u'\n';
}

void writePolledKeys(JsonWriter& json, const QList<PolledKey>& keys, const CommandTarget& target)
{
    static constexpr std::array kindNames { "refused_write", "no_effect", "test", "read" };
    static_assert(kindNames.size() == size_t(PollKind::Read) + 1);
    json.objects("polled_keys", keys, [&](const PolledKey& key) {
        json.field("key", shortKeyText(key.key));
        json.countField("db", key.database);
        json.field("kind", QLatin1StringView(kindNames[size_t(key.kind)]));
        json.field("command", QString::fromLatin1(key.command));
        json.name("per_second");
        json.number(key.perSecond);
        json.objects("clients", key.clients, [&json](const TracedClient& client) { writeTracedClient(json, client); });
        json.field("more_clients", key.hasMoreClients);
        json.countField("ttl_ms", key.ttlMs);
        json.countField("idle_ms", key.idleSeconds < 0 ? -1 : key.idleSeconds * 1000);
        json.countField("oldest_member_ms", key.oldestMemberMs);
        json.countField("unchanged_ms", key.unchangedMs);
        json.field("show_command", polledKeyCommand(key, target));
    });
}

} // namespace lockscope
