// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/unknownagecounter.h"

#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "locktable/locktablemodel.h"
#include "table/locksearch.h"

namespace lockscope {

UnknownAgeCounter::UnknownAgeCounter(const LockTableModel& model, QObject* parent)
    : QObject(parent)
    , m_model(model)
{
    setUpSingleShot(m_next, this, &UnknownAgeCounter::count);
}

void UnknownAgeCounter::setFilter(const LockFilter& filter)
{
    m_filter = filter;
    ++m_filters;
    m_next.stop();
    Q_EMIT counted(0);
    if (filter.dependsOnTime())
        count();
}

void UnknownAgeCounter::count()
{
    LockCensus census = m_model.census();
    census.filter = m_filter;
    runInPool<LockCensus>(this, std::move(census), countFigures, [this, filters = m_filters](const LockCensus& done) {
        if (filters != m_filters)
            return;
        m_next.start(std::chrono::seconds(1));
        Q_EMIT counted(done.result.unknownAge);
    });
}

} // namespace lockscope

#include "moc_unknownagecounter.cpp"
