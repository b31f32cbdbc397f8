// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// A job that has lost its worker or its lock, according to its library's own records. These outlast the lock. A value
/// without the job's arguments.
struct StalledJob {
    /// The strongest evidence comes first.
    enum class Kind : quint8 {
        Failed, ///< it lost its lock, and has since failed
        Unlocked, ///< it is listed as running, but its lock or lease has expired
        Repeated, ///< it lost its lock, and was started again
        Unclaimed, ///< it has its lock, but a worker has since reported that it runs no job
    };

    Kind kind = Kind::Failed;
    QByteArray key {}; ///< the job's lock, or the job's record if it has no lock of its own
    QString name {}; ///< ready for display; empty if unknown
    qint64 atMs = 0; ///< when the job last started or ended, or its lease expired; wall clock; 0: unknown
    qint32 database = 0;
    QString ttlSetting {}; ///< LibraryHabits::ttlSetting

    friend bool operator==(const StalledJob&, const StalledJob&) = default;
};

/// A number of job queues, with one of them as an example. A value.
struct JobQueueCount {
    quint64 count = 0;
    QByteArray example {}; ///< a key or key prefix; empty if the count is 0

    void add(const JobQueueCount& other)
    {
        example = count > 0 ? example : other.example;
        count += other.count;
    }
};

} // namespace lockscope
