// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/factreader.h"

#include "deployment/deployment.h"

namespace lockscope {

namespace {

LockInspection inspectionOfSize(const ValuePage& page)
{
    LockInspection seen;
    seen.key = page.key;
    seen.type = page.type;
    seen.exists = page.exists();
    seen.valueBytes = page.isString() ? page.size : 0;
    seen.elements = page.isString() ? 0 : quint64(page.size);
    seen.ttlMs = page.ttlMs;
    seen.at = steadyNow();
    return seen;
}

} // namespace

FactReader::FactReader(Deployment& deployment, const QList<FactSubject>& subjects, QObject* parent)
    : QObject(parent)
    , m_subjects(subjects)
    , m_awaited(subjects.size())
{
    for (qsizetype i = 0; i < m_subjects.size(); ++i) {
        FactSubject& subject = m_subjects[i];
        subject.isReadingSizeOnly = !subject.mayHaveValueRead();

        if (subject.isReadingSizeOnly) {
            ValueRequest request;
            request.key = subject.key;
            request.database = subject.database;
            onFinished(deployment.readValue(request), this, [this, i](const Result<ValuePage>& page) {
                take(i, page ? std::optional(inspectionOfSize(*page)) : std::nullopt);
            });
        } else {
            onFinished(deployment.inspect({ subject.key, { subject.database, {} } }), this,
                [this, i](const Result<LockInspection>& seen) { take(i, seen ? std::optional(*seen) : std::nullopt); });
        }
    }
}

void FactReader::take(qsizetype index, const std::optional<LockInspection>& reading)
{
    m_subjects[index].reading = reading;
    if (--m_awaited == 0)
        Q_EMIT finished();
}

} // namespace lockscope
