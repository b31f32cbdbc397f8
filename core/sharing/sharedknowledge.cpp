// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/sharedknowledge.h"

#include "base/files/textfile.h"
#include "base/text/programtext.h"
#include "problems/incidentfile.h"
#include "recording/announcements/announcementfile.h"
#include "recording/segmentfile.h"
#include "sharing/sharingtext.h"
#include "watch/holds/holdhistory.h"

#include <QFileInfo>
#include <QJsonArray>

namespace lockscope {

namespace {

/// However often clients ask, a document is built only once in this time.
constexpr Milliseconds sharedDocumentLife { 500 };
/// Every silence costs time in each evaluation of the rules.
constexpr qsizetype mostSharedSilences = 200;
constexpr qint64 largestSharedAlertState = 256 * mebibyte;

Result<QByteArray> readSharedPart(const QString& recording, qint64 offset, qint64 length)
{
    QFile file(recording);
    if (!file.exists())
        return QByteArray();
    if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered) || !file.seek(offset))
        return fail(ErrorKind::Unreadable, QStringLiteral("%1: %2").arg(recording, file.errorString()));
    return file.read(length);
}

Result<QByteArray> readSharedFile(const QString& path, qint64 largest)
{
    return QFileInfo::exists(path) ? readText(path, largest) : QByteArray();
}

/// A recorder that cannot even mark its recording still knows that it cannot save.
RecorderTroubles sharedTroubles(const SharedDeployment& deployment)
{
    RecorderTroubles troubles = troublesOfRecording(deployment.recording);
    troubles.unsavedSinceMs = std::max(troubles.unsavedSinceMs, deployment.about.troubles.unsavedSinceMs);
    return troubles;
}

/// Without the evaluator's private memory, and without the output of hooks, which may contain a webhook's secret.
Result<QByteArray> sharedAlertState(const AlertFiles& files)
{
    Result<QByteArray> text = readSharedFile(files.state, largestSharedAlertState);
    if (!text || text->isEmpty())
        return text;
    QJsonObject state = QJsonDocument::fromJson(*text).object();
    state.remove(u"memory");
    state.remove(u"open");
    QJsonArray runs;
    for (const QJsonArray all = state.value(u"hook_runs").toArray(); const QJsonValue& stored : all) {
        QJsonObject run = stored.toObject();
        run.remove(u"output");
        runs += run;
    }
    state.insert(u"hook_runs", runs);
    if (isAlertStateMarkedOutdated(files))
        state.insert(u"save_failed", true); // the mark is a file time, which a copy does not have
    return QJsonDocument(state).toJson(QJsonDocument::Compact);
}

Result<QByteArray> sharedDocument(const SharedDeployment& deployment, ShareRequest::Kind kind)
{
    if (kind == ShareRequest::Kind::Incidents)
        return readSharedFile(incidentFileOf(deployment.recording), longestShareReply);
    if (kind == ShareRequest::Kind::Actions)
        return readSharedFile(announcementFileOf(deployment.recording), longestShareReply);
    if (kind == ShareRequest::Kind::Holds)
        return deployment.holds ? deployment.holds->toJson() : QByteArray();
    return sharedAlertState(deployment.alerts);
}

Status addSharedSilence(const SharedDeployment& deployment, Silence silence)
{
    if (!deployment.about.evaluatesAlerts)
        return fail(ErrorKind::NotSupported,
            textForProgram(
                SharingText::tr("the recorder does not evaluate alert rules, because it runs without --alerts"),
                SharingText::tr("the recorder does not evaluate alert rules")));
    // The client's clock may differ from the recorder's.
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    silence.untilMs = nowMs + (silence.untilMs - silence.madeMs);
    silence.madeMs = nowMs;
    QList<Silence> others = readSilences(deployment.alerts, nowMs).value_or(QList<Silence>());
    others.removeIf([&silence](const Silence& other) { return other.match == silence.match; });
    if (silence.untilMs > nowMs && others.size() >= mostSharedSilences)
        return fail(ErrorKind::Usage,
            SharingText::tr("the recorder already has %1 silences. Remove one first").arg(others.size()));
    return addSilence(deployment.alerts, silence);
}

} // namespace

void SharedKnowledge::setDeployments(QList<SharedDeployment> deployments)
{
    const std::lock_guard guard(m_mutex);
    m_deployments = std::move(deployments);
}

Result<QByteArray> SharedKnowledge::reply(const ShareRequest& request)
{
    using Kind = ShareRequest::Kind;
    std::unique_lock lock(m_mutex);
    const QList<SharedDeployment> deployments = m_deployments;
    lock.unlock();
    if (request.deployment >= deployments.size())
        return fail(ErrorKind::Protocol, SharingText::tr("the request is malformed or too long"));
    const SharedDeployment& deployment = deployments[request.deployment];
    switch (request.kind) {
    case Kind::About: {
        RecorderAbout about { QDateTime::currentMSecsSinceEpoch(), {} };
        for (const SharedDeployment& one : deployments)
            about.deployments.emplace_back(one.about).troubles = sharedTroubles(one);
        return encodeRecorderAbout(about);
    }
    case Kind::Head:
        return readSharedPart(deployment.recording, 0, segmentfile::dataStart).transform([&](const QByteArray& head) {
            return markedHead(head, sharedTroubles(deployment));
        });
    case Kind::Read:
        return readSharedPart(deployment.recording, request.offset, request.length);
    case Kind::Silences:
        return readSharedFile(deployment.alerts.silences, longestShareReply);
    case Kind::Silence:
        return addSharedSilence(deployment, request.silence).transform([] { return QByteArray(); });
    case Kind::Incidents:
    case Kind::Actions:
    case Kind::Holds:
    case Kind::Alerts:
        break;
    }
    Document& document = m_documents[{ request.deployment, request.kind }];
    if (steadyNow() >= document.staleAt) {
        document.text = sharedDocument(deployment, request.kind);
        document.digest = shareDigest(document.text.value_or(QByteArray()));
        document.staleAt = steadyNow() + sharedDocumentLife;
    }
    return document.text && document.digest == request.knownDigest ? QByteArray() : document.text;
}

} // namespace lockscope
