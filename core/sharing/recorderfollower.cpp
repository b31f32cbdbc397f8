// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/recorderfollower.h"

#include "base/async/singleshot.h"
#include "deployment/deployment.h"
#include "errors/errortext.h"
#include "memory/recall.h"
#include "sharing/recorderclient.h"
#include "sharing/sharingtext.h"

#include <QFutureWatcher>

namespace lockscope {

namespace {

/// A copy that is three seconds old no longer counts as a running recording.
constexpr Milliseconds recorderUpdateInterval { 700 };
constexpr Milliseconds recorderDocumentInterval { 2000 };
constexpr Milliseconds recorderRetryInterval { 15'000 };
constexpr Milliseconds followedRecorderTimeout { 15'000 };
constexpr qint64 followedRecordingBytes = 32 * mebibyte;

RecorderAlerts alertsForWindow(
    const RecorderClient::Alerts& fetched, const RecordedServers& recorded, const CommandTarget& target)
{
    if (!recorded.evaluatesAlerts)
        return { .remark = SharingText::tr("The shared recorder does not evaluate alert rules.") };
    RecorderAlerts alerts { presentNotices(fetched.state, QDateTime::currentMSecsSinceEpoch(), target),
        fetched.silences, recorded.rules, SharingText::tr("The alerts of the shared recorder are included.") };
    for (Notice& notice : alerts.notices) {
        notice.id.prepend(u"recorder-");
        notice.evidence
            = QString(notice.evidence + u'\n' + SharingText::tr("Reported by the shared recorder.")).trimmed();
    }
    return alerts;
}

} // namespace

RecorderFollower::RecorderFollower(Deployment& deployment, Options options)
    : m_deployment(&deployment)
    , m_options(std::move(options))
{
    setUpSingleShot(m_retry, this, &RecorderFollower::start);
    setUpSingleShot(m_update, this, &RecorderFollower::update);
    m_retry.start(0);
}

RecorderFollower::~RecorderFollower() = default;

void RecorderFollower::start()
{
    const Result<RecorderAddress> address = parseRecorderAddress(m_options.address);
    if (!address)
        return reportFailure(address.error().detail);
    m_client = std::make_unique<RecorderClient>(*address, followedRecorderTimeout);
    m_client->open([this](const Status& opened) {
        if (check(opened))
            choose();
    });
}

void RecorderFollower::choose()
{
    if (!m_deployment)
        return;
    auto* facts = new QFutureWatcher<Result<ServerFacts>>(this);
    connect(facts, &QFutureWatcherBase::finished, this, [this, facts] {
        facts->deleteLater();
        const Result<bool> isConfirmed
            = m_client->choose(m_options.masters, m_options.databases, facts->result().value_or(ServerFacts()));
        if (!m_deployment || !check(isConfirmed.transform([](bool) {})))
            return;
        if (!*isConfirmed)
            Q_EMIT warned(SharingText::tr("The history comes from a recorder that watches %1. Lockscope cannot confirm "
                                          "that this is the same server.")
                              .arg(m_client->deployment().name));
        if (!m_hasHoldTimes)
            m_client->fetchHoldTimes(
                m_deployment->holdHistory(), [this](const Status& fetched) { m_hasHoldTimes = check(fetched); });
        update();
    });
    facts->setFuture(m_deployment->inspectServer());
}

void RecorderFollower::update()
{
    const bool isFirst = m_recording.isEmpty();
    // Replies arrive in order, so the incidents are there when the first part of the recording is.
    if (isFirst || steadyNow() >= m_documentsDueAt)
        updateDocuments();
    const auto grown = [this, isFirst] {
        if (m_retry.isActive())
            return;
        if (std::exchange(m_recording, m_client->recording()).isEmpty())
            Q_EMIT recordingChanged();
        else if (isFirst)
            Q_EMIT extended();
    };
    m_client->fetchRecording({ .mostBytes = followedRecordingBytes, .mostSegmentBytes = 1024 * mebibyte }, grown,
        [this](const Status& fetched) {
            if (!check(fetched))
                return;
            m_update.start(recorderUpdateInterval);
            if (m_deployment)
                m_deployment->useRecorder({ m_client->recording(), m_client->clockOffset(), m_client->troubles() });
            if (!m_failure.isEmpty())
                Q_EMIT recovered(std::exchange(m_failure, {}));
        });
}

void RecorderFollower::updateDocuments()
{
    m_documentsDueAt = steadyNow() + recorderDocumentInterval;
    m_client->open([this](const Status& opened) { // its rules may have changed
        if (check(opened))
            reportTroubles();
    });
    m_client->fetchIncidents([this](const Status& fetched) { check(fetched); });
    m_client->fetchAlerts(m_options.target, [this](const Result<RecorderClient::Alerts>& fetched) {
        if (check(fetched.transform([](const auto&) {})))
            Q_EMIT alertsFetched(alertsForWindow(*fetched, m_client->deployment(), m_options.target));
    });
}

/// Dropped announcements are noted only in the timeline, because a flood would raise a warning every few seconds.
void RecorderFollower::reportTroubles()
{
    const bool isUnsaved = m_client->deployment().troubles.unsavedSinceMs > 0;
    const QString troubles = isUnsaved ? QString(capitalized(m_client->troubles().value(0)) + u'.') : QString();
    if (troubles == m_troubles)
        return;
    if (const QString former = std::exchange(m_troubles, troubles); !former.isEmpty())
        Q_EMIT recovered(former);
    if (isUnsaved)
        Q_EMIT warned(troubles);
}

void RecorderFollower::reportFailure(const QString& sentence)
{
    if (m_deployment)
        m_deployment->useRecorder(
            { .recording = {}, .troubles = { SharingText::tr("The shared recorder is unavailable") } });
    Q_EMIT alertsFetched({ .remark = SharingText::tr("The alerts of the shared recorder are unavailable.") });
    const QString failure = SharingText::tr("%1. The window shows only its own history.").arg(capitalized(sentence));
    if (std::exchange(m_failure, failure) != failure)
        Q_EMIT warned(failure);
}

bool RecorderFollower::check(const Status& status)
{
    if (status || m_retry.isActive())
        return !m_retry.isActive();
    m_update.stop();
    m_retry.start(recorderRetryInterval);
    if (!std::exchange(m_recording, {}).isEmpty())
        Q_EMIT recordingChanged();
    reportFailure(m_client->explain(status.error()));
    return false;
}

void RecorderFollower::addSilence(const Silence& silence)
{
    const QString warning = SharingText::tr("The recorder has not confirmed this change to the silences, so the change "
                                            "may apply only to this computer.");
    if (m_recording.isEmpty()) {
        Q_EMIT warned(warning);
        return;
    }
    m_client->addSilence(silence, [this, warning](const Status& added) {
        if (!added)
            Q_EMIT warned(warning + u' ' + capitalized(m_client->explain(added.error())));
    });
}

} // namespace lockscope

#include "moc_recorderfollower.cpp"
