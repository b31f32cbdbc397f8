// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/stresstrial.h"

#include "lab/like/stresslike.h"

namespace lockscope {

StressTrial::StressTrial() = default;

StressTrial::~StressTrial() = default;

Result<std::unique_ptr<StressTrial>> StressTrial::create(const StressConfig& config, const LikePlan* like)
{
    std::unique_ptr<StressTrial> trial(new StressTrial);
    if (like)
        trial->m_like = std::make_unique<const LikePlan>(*like);
    if (const Status added = trial->addRun(trial->m_main, config); !added)
        return fail(added.error());
    if (!like || !like->comparedTtl)
        return trial;

    StressConfig compared = config;
    compared.ttl = *like->comparedTtl;
    compared.historyFile.clear();
    compared.recordingFile.clear();
    if (const Status added = trial->addRun(trial->m_compared, compared); !added)
        return fail(added.error());
    return trial;
}

Status StressTrial::addRun(std::unique_ptr<StressRun>& place, const StressConfig& config)
{
    Result<std::unique_ptr<StressRun>> run = StressRun::create(config);
    if (!run)
        return fail(run.error());

    place = std::move(*run);
    ++m_unfinished;
    connect(place.get(), &StressRun::finished, this, [this] {
        if (--m_unfinished == 0)
            Q_EMIT finished();
    });
    return {};
}

void StressTrial::start()
{
    m_main->start();
    if (m_compared)
        m_compared->start();
}

void StressTrial::stop()
{
    m_main->stop();
    if (m_compared)
        m_compared->stop();
}

Result<std::shared_ptr<const StressReport>> StressTrial::result() const
{
    const auto resultOf = [](const StressRun& run) { return run.result().value_or(fail(ErrorKind::Internal)); };
    Result<std::shared_ptr<const StressReport>> main = resultOf(*m_main);
    if (!main || !m_like)
        return main;

    LikeResult like { *m_like };
    if (m_compared) {
        Result<std::shared_ptr<const StressReport>> compared = resultOf(*m_compared);
        if (!compared)
            return compared;
        like.compared = *compared;
    }

    StressReport report = **main;
    report.like = std::make_shared<const LikeResult>(std::move(like));
    return std::make_shared<const StressReport>(std::move(report));
}

} // namespace lockscope
