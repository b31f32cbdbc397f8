// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/reportfacts.h"

#include <QObject>

namespace lockscope {

class Deployment;

/// Reads what some keys store, for their fact sheets. Only a listed lock or a named key has its value read; any other
/// key may be a job's payload, and has only its type, size and TTL read. Use it from the deployment's thread.
class FactReader final : public QObject {
    Q_OBJECT
public:
    /// Starts all reads. Destroying the reader drops their replies.
    FactReader(Deployment& deployment, const QList<FactSubject>& subjects, QObject* parent = nullptr);

    /// With the readings so far. A key that could not be read has none.
    [[nodiscard]] const QList<FactSubject>& subjects() const { return m_subjects; }
    [[nodiscard]] bool isFinished() const { return m_awaited == 0; }

Q_SIGNALS:
    void finished(); ///< once, and only if there are subjects

private:
    void take(qsizetype index, const std::optional<LockInspection>& reading);

    QList<FactSubject> m_subjects;
    qsizetype m_awaited = 0;
};

} // namespace lockscope
