// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/search/namelookup.h"

#include "base/async/workerpool.h"

#include <QFileInfo>

#include <atomic>

namespace lockscope {

struct NameLookup::Reading {
    std::mutex mutex;
    RecordedMatches found;
    std::atomic_bool isRunning { false };
    std::atomic_bool isWanted { true };

    void set(const RecordedMatches& latest)
    {
        const std::lock_guard guard(mutex);
        found = latest;
    }
};

NameLookup::NameLookup(Deployment& deployment, const LockQuery& query, const QString& recording, Milliseconds limit)
    : NameLookup(query, recording)
{
    if (query.mayBeName())
        m_keys = deployment.findKeys(query, limit);
}

NameLookup::NameLookup(const LockQuery& query, const QString& recording)
    : m_reading(std::make_shared<Reading>())
{
    if (recording.isEmpty() || !QFileInfo::exists(recording))
        return;
    m_reading->found.isComplete = false;
    m_reading->isRunning = true;
    runInPool([reading = m_reading, query, recording] {
        if (Result<Recording> opened = Recording::open(recording)) {
            opened->readWhile([&reading] { return reading->isWanted.load(); });
            reading->set(
                searchRecording(*opened, query, [&reading](const RecordedMatches& found) { reading->set(found); }));
        }
        reading->isRunning = false;
    });
}

NameLookup::~NameLookup() { m_reading->isWanted = false; }

bool NameLookup::isSearchingRecording() const { return m_reading->isRunning; }

FoundKeys NameLookup::keys() const
{
    if (!m_keys)
        return {};
    const FoundKeys nothing { .isComplete = false };
    return m_keys->isFinished() && m_keys->resultCount() > 0 ? m_keys->result().value_or(nothing) : nothing;
}

RecordedMatches NameLookup::recorded() const
{
    const std::lock_guard guard(m_reading->mutex);
    return m_reading->found;
}

} // namespace lockscope
