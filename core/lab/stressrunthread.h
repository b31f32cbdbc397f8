// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/objectthread.h"
#include "lab/stressdirector.h"

namespace lockscope {

/// The thread of a run's director, and the box in which its progress waits.
class StressRunThread final : public ObjectThread<StressDirector> {
    Q_OBJECT
public:
    explicit StressRunThread(StressConfig config)
        : m_config(std::move(config))
    {
    }
    [[nodiscard]] const RunProgress& box() const { return m_box; }
    [[nodiscard]] const StressConfig& config() const { return m_config; }

Q_SIGNALS:
    void progressed();
    void ended();

protected:
    void live() override
    {
        StressDirector director(m_config, m_box);
        connect(&director, &StressDirector::progressed, &director, [this] { Q_EMIT progressed(); });
        connect(&director, &StressDirector::finished, &director, [this] {
            Q_EMIT ended();
            quit();
        });
        QMetaObject::invokeMethod(&director, &StressDirector::start, Qt::QueuedConnection);
        lead(director);
    }

private:
    const StressConfig m_config;
    RunProgress m_box;
};

} // namespace lockscope
