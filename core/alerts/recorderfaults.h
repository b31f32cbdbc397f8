// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "base/error.h"

#include <optional>

namespace lockscope {

struct WatchStatus;

/// Raises and resolves the *cannot tell* alerts about the recorder itself: one for rejected rules, one for files
/// that cannot be saved, and one for polling for lack of memory. Their rule is `blind`. No I/O; one thread.
class RecorderFaults {
public:
    /// `server`: as notices name it.
    explicit RecorderFaults(QString server);

    /// The rules that are now in use. `errors` are the texts of `contents.faults`.
    void setRules(const AlertFileContents& contents, const QStringList& errors);
    /// Continues the open alerts among `saved`, which an earlier process has sent.
    void remember(const QList<Notice>& saved);
    /// Returns the messages that have to be sent now. `storage`: why a file cannot be saved at present.
    [[nodiscard]] QList<Notice> review(const std::optional<Error>& storage, const AlertMoment& moment);
    /// Returns the messages that have to be sent now for this state of the watch.
    [[nodiscard]] QList<Notice> take(const WatchStatus& status, const AlertMoment& moment);
    /// The alerts that were sent and are not resolved.
    [[nodiscard]] QList<Notice> notices() const;

private:
    struct Alert {
        QLatin1StringView idPrefix;
        QString cause {}; ///< empty: all is well
        QString evidence {};
        std::optional<Notice> sent {};
    };

    [[nodiscard]] QList<Notice> update(Alert& alert, const QString& resolution, const AlertMoment& moment) const;

    const QString m_server;
    AlertSeverity m_severity = AlertSeverity::Warning;
    Alert m_rules { QLatin1StringView("rules-") };
    Alert m_storage { QLatin1StringView("storage-") };
    Alert m_polling { QLatin1StringView("polling-") };
    SteadyTime m_storageFailedAt {};
};

} // namespace lockscope
