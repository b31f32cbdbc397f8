// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/segmentfile.h"
#include "redis/connectionuri.h"

#include <QObject>
#include <QPointer>
#include <QTemporaryDir>

#include <memory>
#include <optional>

namespace lockscope {

class Deployment;
class Session;
class Settings;
struct RecorderStatus;

/// Has what a window watches recorded, as far as the operator wants it: each connection into its own file, the sandbox
/// into one that goes with it. GUI thread.
class RecordingKeeper final : public QObject {
    Q_OBJECT
public:
    /// Both outlive it. Without `records` it writes nothing, and only knows where the past would be.
    RecordingKeeper(const Session& session, Settings& settings, bool records, QObject* parent = nullptr);
    ~RecordingKeeper() override;

    /// What is connected to next.
    void setServers(const QList<ConnectionSpec>& masters) { m_servers = masters; }
    /// Where the past of the connection is looked up; empty: nothing is connected. It need not be there.
    [[nodiscard]] const QString& file() const { return m_file; }
    /// Nothing: nothing is recorded.
    [[nodiscard]] std::optional<RecorderStatus> status() const;

    [[nodiscard]] bool isWantedHere() const;
    [[nodiscard]] bool isWantedAtAll() const;
    [[nodiscard]] RecordingLimits limits() const;
    [[nodiscard]] bool keepsTokenPrefixes() const;
    void setWantedHere(bool wanted);
    /// Applies the recording settings again, after they have changed. Data beyond a lower limit is deleted at once.
    void record();

Q_SIGNALS:
    void changed(); ///< any of the above

private:
    void followDeployment();
    [[nodiscard]] QString name() const; ///< by which the settings know the connection

    const Session& m_session;
    Settings& m_settings;
    const bool m_records;
    QList<ConnectionSpec> m_servers;
    QString m_file;
    std::unique_ptr<QTemporaryDir> m_folder; // of the sandbox
    QPointer<Deployment> m_recorded;
};

} // namespace lockscope
