// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertstate.h"

#include "alerts/alertsetting.h"
#include "alerts/alerttext.h"
#include "alerts/noticejson.h"
#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/files/versionedjson.h"
#include "base/platform/hostsystem.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 mostStateBytes = 1024LL * 1024 * 1024;
constexpr int stateVersion = 1;
/// The modification time of a state file that its writer could not update.
constexpr qint64 outdatedMarkSeconds = 1;

NoticeState stateFrom(const QJsonValue& value)
{
    for (const NoticeState state :
        { NoticeState::Pending, NoticeState::Resolved, NoticeState::CannotTell, NoticeState::Action }) {
        if (value.toString() == noticeStateName(state))
            return state;
    }
    return NoticeState::Firing;
}

HookRun runFromJson(const QJsonObject& json)
{
    HookRun run;
    run.hook = json.value(QStringLiteral("hook")).toString();
    run.notice = json.value(QStringLiteral("notice")).toString();
    run.state = stateFrom(json.value(QStringLiteral("state")));
    run.atMs = momentFromJson(json.value(QStringLiteral("at")));
    run.tookMs = json.value(QStringLiteral("took_ms")).toInteger();
    run.hasSucceeded = json.value(QStringLiteral("ok")).toBool();
    run.result = json.value(QStringLiteral("result")).toString();
    run.output = json.value(QStringLiteral("output")).toString();
    return run;
}

/// An object that one of our own files holds; empty where there is no file.
Result<QJsonObject> readObject(const QString& path)
{
    return readVersionedJson(
        path, mostStateBytes, { .newest = stateVersion, .oldest = 0, .store = JsonStore::AlertState });
}

/// An object of this version, whose fields `write` adds.
template <typename Write> Status saveObject(const QString& path, const Write& write)
{
    if (const Status made = makeFolderOf(path); !made)
        return made;
    return saveFile(path, jsonLine([&](JsonWriter& json) {
        json.field("version", stateVersion);
        write(json);
    }));
}

/// Whether the process that wrote the state still judges: one that has just begun in its place has not written yet.
bool isJudging(const QString& path, qint64 process)
{
    FileLock lock(path);
    if (!QFileInfo::exists(path) || lock.take(std::chrono::milliseconds(0)) || !lock.isTakenElsewhere())
        return false;
    qint64 judge = 0;
    QString host;
    QString program;
    return QLockFile(path + QStringLiteral(".lock")).getLockInfo(&judge, &host, &program) && judge == process;
}

Result<QList<Silence>> allSilences(const AlertFiles& files)
{
    const Result<QJsonObject> object = readObject(files.silences);
    if (!object)
        return fail(object.error());
    QList<Silence> silences;
    for (const QJsonValue& value : object->value(QStringLiteral("silences")).toArray())
        silences += silenceFromJson(value.toObject());
    return silences;
}

void writeStoredSpot(JsonWriter& json, const BlindSpot& spot)
{
    json.beginArray();
    json.string(blindSpotName(spot.kind));
    json.string(spot.message);
    json.boolean(spot.couldChangeAnswer);
    json.endArray();
}

Coverage storedCoverage(const QJsonObject& state)
{
    const QJsonArray spots = state.value(QStringLiteral("blind_spots")).toArray();
    Coverage coverage = Coverage::complete();
    for (const QJsonValue& spot : spots)
        coverage.add({ blindSpotKind(spot[0].toString()).value_or(BlindSpot::Kind::NotAssessed), spot[1].toString(),
            spot[2].toBool(true) });
    return coverage;
}

} // namespace

void writeHookRun(JsonWriter& json, const HookRun& run)
{
    json.beginObject();
    json.field("hook", run.hook);
    json.field("notice", run.notice);
    json.field("state", noticeStateName(run.state));
    writeMoment(json, "at", run.atMs);
    json.field("took_ms", run.tookMs);
    json.field("ok", run.hasSucceeded);
    json.field("result", run.result);
    json.field("output", run.output);
    json.endObject();
}

AlertFiles AlertFiles::beside(const QString& recording)
{
    QString name = recording;
    if (name.endsWith(QLatin1StringView(".lockrec")))
        name.chop(8);
    return { name + QStringLiteral(".alerts.json"), name + QStringLiteral(".silences.json"),
        name + QStringLiteral(".holds.json") };
}

AlertFiles AlertFiles::ofWindow() const
{
    AlertFiles files = *this;
    files.state
        = state.left(state.lastIndexOf(QLatin1StringView(".alerts.json"))) + QStringLiteral(".window-alerts.json");
    return files;
}

bool AlertState::isCurrent(qint64 nowMs) const
{
    constexpr qint64 slackMs = 5000;
    return isWatched && !hasFailedSave && std::abs(nowMs - savedMs) <= 2 * heartbeatMs + slackMs;
}

// A full disk still allows changing a file's times.
void markAlertStateOutdated(const AlertFiles& files)
{
    QFile file(files.state);
    if (file.open(QIODevice::ReadOnly))
        file.setFileTime(QDateTime::fromSecsSinceEpoch(outdatedMarkSeconds), QFileDevice::FileModificationTime);
}

bool isAlertStateMarkedOutdated(const AlertFiles& files)
{
    return QFileInfo(files.state).lastModified() == QDateTime::fromSecsSinceEpoch(outdatedMarkSeconds);
}

Result<AlertState> readAlertState(const AlertFiles& files)
{
    const Result<QJsonObject> object = readObject(files.state);
    if (!object)
        return fail(object.error());
    AlertState state;
    state.savedMs = momentFromJson(object->value(QStringLiteral("saved_at")));
    state.heartbeatMs
        = std::clamp<qint64>(object->value(QStringLiteral("heartbeat_ms")).toInteger(state.heartbeatMs), 0, 3'600'000);
    state.hasFailedSave = isAlertStateMarkedOutdated(files) || object->value(QStringLiteral("save_failed")).toBool();
    state.remarks.coverage = storedCoverage(*object);
    state.remarks.lines = object->value(QStringLiteral("remarks")).toVariant().toStringList();
    state.server = object->value(QStringLiteral("server")).toString();
    state.scope = object->value(QStringLiteral("scope")).toString();
    if (const QJsonObject blind = object->value(QStringLiteral("blind")).toObject(); !blind.isEmpty())
        state.blindness = Blindness { momentFromJson(blind.value(QStringLiteral("since"))),
            blind.value(QStringLiteral("why")).toString() };
    for (const QJsonValue& value : object->value(QStringLiteral("notices")).toArray())
        state.notices += noticeFromJson(value.toObject());
    for (const QJsonValue& value : object->value(QStringLiteral("hook_runs")).toArray())
        state.runs += runFromJson(value.toObject());
    for (const QJsonValue& value : object->value(QStringLiteral("open")).toArray()) {
        HookTask task;
        task.hook.name = value[QStringLiteral("hook")].toString();
        task.notice = noticeFromJson(value[QStringLiteral("notice")].toObject());
        state.open += task;
    }
    state.memory = object->value(QStringLiteral("memory")).toObject();
    state.isWatched = isJudging(files.state, object->value(QStringLiteral("process")).toInteger());
    return state;
}

QList<Notice> presentNotices(const AlertState& state, qint64 nowMs, const CommandTarget& target)
{
    QList<Notice> notices = state.notices;
    const bool isTold = std::any_of(notices.begin(), notices.end(), [](const Notice& notice) {
        // Other alerts have the same rule, but say nothing about an outage or a stopped recorder.
        return notice.rule == QLatin1StringView("blind") && notice.state == NoticeState::CannotTell
            && notice.id.startsWith(QLatin1StringView("blind"));
    });
    const bool isCurrent = state.isCurrent(nowMs);
    if (isCurrent && (isTold || !state.blindness))
        return notices;
    for (Notice& notice : notices) {
        if (!isCurrent && notice.state != NoticeState::Resolved)
            notice.state = NoticeState::CannotTell;
    }
    if (isTold && !state.isWatched)
        return notices;
    Notice blind;
    blind.id = blind.rule = QStringLiteral("blind");
    blind.rules = { blind.rule };
    blind.state = NoticeState::CannotTell;
    blind.server = state.server;
    blind.sinceMs = blind.changedMs = state.savedMs > 0 ? state.savedMs : nowMs;
    blind.cause = state.savedMs > 0 ? AlertText::tr("Lock state is unknown: alert evaluation has stopped")
                                    : AlertText::tr("Lock state is unknown: alerts have not been evaluated yet");
    blind.look = blind.mend = SuggestedCommand("record").flag("alerts").inScope().text(target.forOthers());
    if (state.isWatched && !isCurrent) {
        blind.cause = AlertText::tr("The alert state is out of date");
        blind.evidence = state.hasFailedSave
            ? AlertText::tr(
                "The recorder cannot save the alert state. Check the free disk space and the recorder's log.")
            : AlertText::tr(
                "The recorder has stopped updating the alert state. Check whether the recorder process is suspended.");
        blind.look.clear();
        blind.mend.clear();
    } else if (state.isWatched) {
        blind.sinceMs = blind.changedMs = state.blindness->sinceMs;
        blind.cause = AlertText::tr("Lock state is unknown: %1").arg(state.blindness->why);
        blind.look = SuggestedCommand("doctor").text(target.forOthers());
        blind.mend.clear();
    }
    addPasswordCommandAdvice(blind, target.forOthers());
    notices.prepend(blind);
    return notices;
}

Status saveAlertState(const AlertFiles& files, const AlertState& state, QByteArrayView memory)
{
    return saveObject(files.state, [&](JsonWriter& json) {
        writeMoment(json, "saved_at", state.savedMs);
        json.field("heartbeat_ms", state.heartbeatMs);
        json.array("blind_spots", state.remarks.coverage.blindSpots(), writeStoredSpot);
        json.array("remarks", state.remarks.lines);
        json.field("process", QCoreApplication::applicationPid());
        json.field("server", state.server);
        json.field("scope", state.scope);
        if (state.blindness) {
            json.beginObject("blind");
            writeMoment(json, "since", state.blindness->sinceMs);
            json.field("why", state.blindness->why);
            json.endObject();
        }
        json.array("notices", state.notices, writeNotice);
        json.array("hook_runs", state.runs, writeHookRun);
        json.array("open", state.open, [](JsonWriter& to, const HookTask& task) {
            to.beginObject();
            to.field("hook", task.hook.name);
            to.name("notice");
            writeNotice(to, task.notice);
            to.endObject();
        });
        json.name("memory");
        json.written(memory);
    });
}

Result<QList<Silence>> readSilences(const AlertFiles& files, qint64 nowMs)
{
    Result<QList<Silence>> silences = allSilences(files);
    if (silences)
        silences->removeIf([nowMs](const Silence& silence) { return silence.untilMs <= nowMs; });
    return silences;
}

Status addSilence(const AlertFiles& files, const Silence& silence)
{
    if (const Status made = makeFolderOf(files.silences); !made)
        return made;
    FileLock lock(files.silences);
    if (const Status taken = lock.take(); !taken)
        return taken;
    Result<QList<Silence>> silences = readSilences(files, silence.madeMs);
    if (!silences)
        return fail(silences.error());
    silences->removeIf([&silence](const Silence& other) { return other.match == silence.match; });
    if (silence.untilMs > silence.madeMs)
        silences->append(silence);
    return saveObject(
        files.silences, [&silences](JsonWriter& json) { json.array("silences", *silences, writeSilence); });
}

QString standardAlertFile()
{
    if (const QString named = qEnvironmentVariable("LOCKSCOPE_ALERTS_FILE"); !named.isEmpty())
        return named;
    return configFolder() + QStringLiteral("/alerts.conf");
}

Result<std::optional<QByteArray>> readAlertFile(const QString& path)
{
    // In UTF-16 it has twice as many bytes.
    return readTextIfPresent(path, 2 * maximumAlertFileBytes);
}

} // namespace lockscope
