// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "base/result.h"

#include <mutex>

namespace lockscope {

/// The file through which the commands of one user share evidence. It is read only after another process has written
/// it, because parsing a full file takes more memory than the ledger does. Thread-safe; every call blocks on I/O.
class EvidenceFile {
public:
    /// `clock` outlives this object.
    explicit EvidenceFile(QString path, const Clock& clock = SystemClock::instance());

    /// The stored entries, unless this object has already returned or written them, or is writing now. Empty on errors.
    [[nodiscard]] LedgerEntries takeChanges();
    /// The latest error of takeChanges(), even if the file has been replaced since. Same thread as takeChanges().
    [[nodiscard]] const std::optional<Error>& readError() const { return m_readError; }
    /// Keeps the entries of other processes where they are more recent. Errors are logged.
    void save(LedgerEntries entries);

private:
    using Version = std::pair<qint64, qint64>; // modification time and size

    [[nodiscard]] Version currentVersion() const;
    [[nodiscard]] Result<LedgerEntries> read() const;
    [[nodiscard]] Status merge(LedgerEntries entries);

    const QString m_path;
    const Clock& m_clock;
    std::optional<Error> m_readError;
    std::mutex m_mutex;
    Version m_known {}; // a version that contains nothing new for the caller
    bool m_isUnread = false; // the latest read of takeChanges() has failed
};

} // namespace lockscope
