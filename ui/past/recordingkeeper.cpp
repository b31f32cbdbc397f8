// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/recordingkeeper.h"

#include "common/session.h"
#include "common/settings.h"
#include "memory/recordingplace.h"

#include <QFileInfo>

namespace lockscope {

RecordingKeeper::RecordingKeeper(const Session& session, Settings& settings, bool records, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_settings(settings)
    , m_records(records)
{
    connect(&session, &Session::deploymentChanged, this, &RecordingKeeper::followDeployment);
}

RecordingKeeper::~RecordingKeeper() = default;

// The former deployment lets go of its file before the next one may want it.
void RecordingKeeper::followDeployment()
{
    if (m_recorded && m_records)
        (void)m_recorded->record(std::nullopt);
    m_recorded = m_session.deployment();
    m_folder.reset();
    m_follower.reset();
    m_file.clear();
    if (m_recorded && m_recorded->isSandbox() && m_records) {
        m_folder = std::make_unique<QTemporaryDir>();
        m_file = m_folder->filePath(QStringLiteral("sandbox.lockrec"));
    } else if (m_recorded && !m_servers.isEmpty()) {
        m_file = standardRecording(m_servers);
    }
    if (m_recorded)
        connect(m_recorded, &Deployment::recordingChanged, this, &RecordingKeeper::changed);
    if (m_recorded && !m_servers.isEmpty() && !m_recorder.address.isEmpty()) {
        m_recorder.masters = m_servers;
        m_follower = std::make_unique<RecorderFollower>(*m_recorded, m_recorder);
        connect(m_follower.get(), &RecorderFollower::recordingChanged, this, &RecordingKeeper::sharedChanged);
        connect(m_follower.get(), &RecorderFollower::extended, this, &RecordingKeeper::sharedExtended);
        connect(m_follower.get(), &RecorderFollower::warned, this, &RecordingKeeper::recorderWarned);
        connect(m_follower.get(), &RecorderFollower::recovered, this, &RecordingKeeper::recorderRecovered);
        connect(m_follower.get(), &RecorderFollower::alertsFetched, this, &RecordingKeeper::recorderAlertsFetched);
        connect(m_follower.get(), &RecorderFollower::recordingChanged, this, &RecordingKeeper::changed);
        connect(m_follower.get(), &RecorderFollower::warned, this, &RecordingKeeper::changed);
    }
    record();
}

void RecordingKeeper::shareSilence(const Silence& silence)
{
    if (m_follower)
        m_follower->addSilence(silence);
}

void RecordingKeeper::record()
{
    if (m_recorded && m_records) {
        std::optional<RecordingOptions> options;
        if (isWantedAtAll() && isWantedHere())
            options = RecordingOptions { m_file, limits(), true, keepsTokenPrefixes() ? usualTokenPrefix : 0 };
        (void)m_recorded->record(options); // a patient one fails only where nothing can be recorded
    }
    Q_EMIT changed();
}

QString RecordingKeeper::name() const { return QFileInfo(m_file).completeBaseName(); }

std::optional<RecorderStatus> RecordingKeeper::status() const
{
    return m_recorded ? m_recorded->recorderStatus() : std::nullopt;
}

bool RecordingKeeper::isWantedHere() const
{
    return !m_settings.value(Setting::RecordingExcept).toStringList().contains(name());
}

bool RecordingKeeper::isWantedAtAll() const { return !m_settings.value(Setting::RecordingOff).toBool(); }

RecordingLimits RecordingKeeper::limits() const
{
    RecordingLimits limits;
    if (const int megabytes = m_settings.value(Setting::RecordingMegabytes).toInt(); megabytes > 0)
        limits.bytes = megabytes * mebibyte;
    if (const int days = m_settings.value(Setting::RecordingDays).toInt(); days > 0)
        limits.age = std::chrono::hours(24) * days;
    return limits;
}

bool RecordingKeeper::keepsTokenPrefixes() const { return m_settings.value(Setting::RecordingTokenPrefix).toBool(); }

void RecordingKeeper::setWantedHere(bool wanted)
{
    QStringList except = m_settings.value(Setting::RecordingExcept).toStringList();
    except.removeAll(name());
    if (!wanted)
        except.append(name());
    m_settings.setValue(Setting::RecordingExcept, except);
    record();
}

} // namespace lockscope
