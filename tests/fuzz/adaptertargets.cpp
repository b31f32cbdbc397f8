// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/fuzztargets.h"

#include "lab/adapters/adapterprotocol.h"
#include "lab/checks/proxiedcommand.h"
#include "lab/checks/respframe.h"
#include "lab/programs/programevidence.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace lockscope {

namespace {

/// What an adapter sends to its server passes through the checks' proxy.
void readAsProxiedTraffic(QByteArrayView bytes)
{
    const qsizetype length = respFrameLength(bytes);
    fuzz::require(length >= -1 && length <= bytes.size(), "a frame lies within its input");
    if (length <= 0)
        return;
    const QByteArrayView frame = bytes.first(length);
    fuzz::require(respFrameLength(frame) == length, "a frame does not depend on what follows it");

    const QByteArrayList words = respCommandWords(frame);
    if (isHousekeeping(words))
        return;
    const std::vector commands { std::make_shared<ProxiedCommand>(ProxiedCommand { words, {}, frame.toByteArray() }) };
    const QString text = proxiedCommandsText(commands, "lock", Milliseconds(1000));
    fuzz::require(std::ranges::all_of(text, [](QChar c) { return c.isPrint(); }), "commands are shown as plain text");
    fuzz::require(possibleKeys(words).size() < words.size(), "only arguments are keys");
}

/// The commands of a program become steps, and their arguments become keys and tokens.
void readAsProgramTraffic(QByteArrayView bytes)
{
    ProgramStepReader reader({ "SET", "DEL" });
    for (qsizetype length = respFrameLength(bytes); length > 0; length = respFrameLength(bytes)) {
        const QByteArrayList words = respCommandWords(bytes.first(length));
        bytes = bytes.sliced(length);

        const ProgramStep step = reader.read(1, words);
        fuzz::require(!step.commands.empty() && !step.shape.isEmpty(), "every frame is a step");
        fuzz::require(step.database >= 0 && step.database < 16, "the sandbox has the step's database");
        fuzz::require(!step.hasWritten(), "a step without a reply has written nothing");
        fuzz::require(!isNamedAfterPeriod(words.value(1), Milliseconds(0), QDateTime::currentDateTimeUtc()),
            "no period fits into no time");
    }
}

} // namespace

void fuzz::adapter(QByteArrayView bytes)
{
    readAsProxiedTraffic(bytes);
    readAsProgramTraffic(bytes);

    const QByteArray line = bytes.toByteArray();
    const Result<AdapterReply> reply = parseAdapterReply(line);
    if (!reply)
        return require(reply.error().kind == ErrorKind::Adapter && !reply.error().detail.isEmpty(), "it says why");
    require(reply->id > 0 && reply->fence >= -1, "the numbers are in range");
    const QJsonDocument document = QJsonDocument::fromJson(line);
    require((reply->kind == AdapterReply::Kind::Yes) == document[u"ok"].toBool(), "only an explicit true is a grant");
    require((reply->kind == AdapterReply::Kind::Error) == document[u"error"].isString(), "an error stays unknown");
    const QJsonArray features = document[u"features"].toArray();
    require(reply->features.canWait == features.contains(QLatin1StringView("wait"))
            && reply->features.hasThreads == features.contains(QLatin1StringView("threads")),
        "only listed features are used");
}

} // namespace lockscope
