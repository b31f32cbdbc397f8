// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/model/lockfamily.h"

// The name of the job that a lock protects. The job's arguments are never kept.

namespace lockscope {

class Connection;

/// False if no family has a JobSource for a key of this name. Cheaper than recognizing the key.
[[nodiscard]] bool mayHaveJobName(QByteArrayView key);

/// The top-level string `member` of a JSON object, ready for display; empty if there is none. If the text is truncated,
/// only a leading member is found.
[[nodiscard]] QString jobNameIn(const QByteArray& json, const QByteArray& member);

/// What a library stores about the job that holds a lock.
struct StoredJob {
    QString name {}; ///< empty if the source has none or cannot be read
    qint64 startedMs = 0; ///< when the current run began, by the worker's clock, in ms since the epoch; 0: unknown
};

/// Sends at most one command. Calls `handler` exactly once, possibly before returning.
void readStoredJob(Connection& connection, const JobSource& source, UniqueFunction<void(StoredJob)> handler);

/// `hints` with the hint `job_name`, unless `job` is empty.
[[nodiscard]] QList<OwnerHint> withJobName(QList<OwnerHint> hints, const QString& job);
/// The value of the hint `job_name`; empty if there is none.
[[nodiscard]] QString jobNameOf(const QList<OwnerHint>& hints);

} // namespace lockscope
