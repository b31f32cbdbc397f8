// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/activityreport.h"

#include "assessment/assessmenttext.h"
#include "base/durationtext.h"

#include <QCoreApplication>

#include <cmath>

namespace lockscope {

namespace {

struct KeyActivityText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::KeyActivity)
};

QString commandOutcomeText(CommandOutcome outcome)
{
    switch (outcome) {
    case CommandOutcome::Unknown:
        break;
    case CommandOutcome::Acquired:
        return KeyActivityText::tr("acquired");
    case CommandOutcome::Refused:
        return KeyActivityText::tr("refused");
    case CommandOutcome::Renewed:
        return KeyActivityText::tr("renewed");
    case CommandOutcome::Released:
        return KeyActivityText::tr("released");
    case CommandOutcome::Deleted:
        return KeyActivityText::tr("released another's hold");
    case CommandOutcome::Overwrote:
        return KeyActivityText::tr("overwrote the token");
    case CommandOutcome::NoEffect:
        return KeyActivityText::tr("no effect");
    case CommandOutcome::Failed:
        return KeyActivityText::tr("failed");
    }
    return {};
}

/// Two decimals below 1, one below 10, and none above.
double roundedAccessRate(double perSecond)
{
    const double scale = perSecond < 1 ? 100 : (perSecond < 10 ? 10 : 1);
    return std::round(perSecond * scale) / scale;
}

void writeKeyAccess(JsonWriter& json, const KeyAccess& access)
{
    const std::optional<double> rate = access.perSecond();
    json.beginObject();
    json.fieldOrNull("client", access.client.address.isEmpty() ? QString() : clientNameText(access.client));
    json.field("command", access.command);
    json.field("count", access.count);
    json.field("per_second", rate ? std::optional(roundedAccessRate(*rate)) : std::nullopt);

    json.beginObject("outcomes");
    for (size_t i = 1; i < commandOutcomeCount; ++i) {
        const QLatin1StringView name = commandOutcomeName(CommandOutcome(i));
        if (access.outcomes[i] > 0)
            json.field(QByteArrayView(name.data(), name.size()), access.outcomes[i]);
    }
    json.endObject();

    json.timeField("last_at", access.lastMs);
    json.field("connected", access.isConnected);
    json.field("connection_age_ms", access.connectionAgeMs);
    json.endObject();
}

} // namespace

void writeKeyCommandFields(JsonWriter& json, const KeyCommand& command)
{
    json.timeField("at", command.atMs);
    json.field("client", clientNameText(command.client));
    json.field("text", command.text);
    json.field("count", command.count);
    json.timeField("last_at", command.untilMs);
    json.fieldOrNull("outcome", commandOutcomeName(command.outcome));
    json.field("anomaly", command.isAnomaly);
    json.field("other_clients", command.hasOtherClients);
    json.field("other_arguments", command.hasOtherArguments);
    json.field("omitted_before", command.omittedBefore);
}

void writeKeyActivity(JsonWriter& json, const std::optional<KeyActivity>& activity)
{
    if (!activity) {
        json.field("accesses", std::nullopt);
        json.field("commands", std::nullopt);
        return;
    }

    json.array("accesses", activity->accesses, writeKeyAccess);

    json.objects(
        "commands", activity->commands, [&](const KeyCommand& command) { writeKeyCommandFields(json, command); });
}

QString accessClientText(const KeyAccess& access)
{
    if (access.client.address.isEmpty())
        return KeyActivityText::tr("other clients");
    const QString name = clientNameText(access.client);
    return access.isSeveralConnections ? KeyActivityText::tr("%1 (several connections)").arg(name) : name;
}

QString accessCommandText(const KeyAccess& access)
{
    QString text = access.count == 1
        ? access.command
        : KeyActivityText::tr("%1 %2 times").arg(access.command, QString::number(access.count));
    if (const std::optional<double> rate = access.perSecond())
        text += QStringLiteral(", %1/s").arg(roundedAccessRate(*rate));

    QStringList outcomes;
    for (size_t i = 1; i < commandOutcomeCount; ++i) {
        const QString word = commandOutcomeText(CommandOutcome(i));
        if (access.outcomes[i] == access.count)
            outcomes += word;
        else if (access.outcomes[i] > 0)
            outcomes += QStringLiteral("%1 %2").arg(QString::number(access.outcomes[i]), word);
    }
    return outcomes.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, outcomes.join(u", "));
}

QString keyAccessText(const KeyAccess& access)
{
    QString client = accessClientText(access);
    if (access.isConnected == false)
        client = KeyActivityText::tr("%1, disconnected").arg(client);
    else if (access.connectionAgeMs)
        client = KeyActivityText::tr("%1, connected for %2")
                     .arg(client, wholeSecondsText(Milliseconds(*access.connectionAgeMs)));
    return QStringLiteral("%1: %2").arg(client, accessCommandText(access));
}

QString commandClientText(const KeyCommand& command)
{
    const QString name = clientNameText(command.client);
    return command.hasOtherClients ? KeyActivityText::tr("%1 and others").arg(name) : name;
}

QString commandResultText(const KeyCommand& command)
{
    QStringList parts;
    if (command.outcome != CommandOutcome::Unknown)
        parts += commandOutcomeText(command.outcome);
    if (command.count > 1) {
        parts += KeyActivityText::tr("%1 times in %2")
                     .arg(QString::number(command.count), durationText(Milliseconds(command.untilMs - command.atMs)));
    }
    if (command.hasOtherArguments)
        parts += KeyActivityText::tr("arguments vary");
    return parts.join(u", ");
}

QString omittedCommandsText(qint64 count) { return KeyActivityText::tr("(commands omitted: %1)").arg(count); }

QString ownCommandsNote()
{
    return KeyActivityText::tr("Some reads may be Lockscope's own, because its connections could not be identified.");
}

QStringList keyCommandLines(const QList<KeyCommand>& commands)
{
    QStringList lines;
    for (const KeyCommand& command : commands) {
        if (command.omittedBefore > 0)
            lines += omittedCommandsText(command.omittedBefore);
        const QString line
            = QStringLiteral("%1  %2  %3").arg(wallTimeText(command.atMs), commandClientText(command), command.text);
        const QString result = commandResultText(command);
        lines += result.isEmpty() ? line : QStringLiteral("%1  (%2)").arg(line, result);
    }
    return lines;
}

} // namespace lockscope
