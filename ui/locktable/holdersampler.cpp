// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/holdersampler.h"

#include "base/async/workerpool.h"
#include "common/session.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "operations/release/holdercensus.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds holderSampleInterval { 1000 };
/// The rest after a census in a worker is at least this many times as long.
constexpr int restOfHolderCensus = 20;

/// Whether there are so few locks that assessing them fits between two frames.
bool isHolderCensusQuick(const LockRows& rows)
{
    constexpr qsizetype mostLocks = 300;
    constexpr quint32 mostSlots = 100'000; // slots stay after their locks have ended
    return rows.count() <= mostLocks && rows.slotEnd() <= mostSlots;
}

} // namespace

HolderSampler::HolderSampler(const Session& session, LockTableModel& model, const LockTableView& view)
    : QObject(&model)
    , m_session(session)
    , m_model(model)
    , m_view(view)
{
    connect(&model, &LockTableModel::groupingChanged, this, &HolderSampler::followGrouping);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_view.isVisible() && !m_view.isPaused() && !m_view.window()->isMinimized())
            sample();
    });
}

// The release dialog judges a hold by the present time.
bool HolderSampler::isWanted() const { return m_model.grouping() == ListGrouping::Holder && !m_session.past(); }

void HolderSampler::followGrouping()
{
    if (m_model.grouping() != ListGrouping::Holder) {
        m_timer.stop();
        return m_model.setHolderRows({});
    }
    m_timer.start(holderSampleInterval);
    sample();
}

void HolderSampler::sample()
{
    if (!isWanted() || m_isSampling)
        return;

    HolderCensus census { m_model.census().rows };
    if (isHolderCensusQuick(*census.rows)) {
        assessHolders(census);
        m_timer.start(holderSampleInterval);
        return m_model.setHolderRows(census.result);
    }

    m_isSampling = true;
    runInPool<HolderCensus>(this, census, &assessHolders, [this, start = steadyNow()](const HolderCensus& done) {
        m_isSampling = false;
        if (!isWanted())
            return;

        const auto rest = std::chrono::duration_cast<Milliseconds>(steadyNow() - start) * restOfHolderCensus;
        m_timer.start(std::max(rest, holderSampleInterval));
        m_model.setHolderRows(done.result);
    });
}

} // namespace lockscope
