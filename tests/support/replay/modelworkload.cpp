// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelworkload.h"

namespace lockscope::replay {

namespace {

constexpr qint64 longestScenarioPastMs = 86'400'000;

} // namespace

ModelWorkload::ModelWorkload(const Scenario& scenario, qint64 originMs)
    : m_server(originMs - longestScenarioPastMs)
    , m_commands(scenario.commands)
    , m_duration(scenario.duration)
    , m_endMs(originMs + never)
{
    for (const Settings& settings : scenario.workers) {
        for (int i = 0; i < settings.text("count", "1").toInt(); ++i)
            m_workers.emplace_back(settings, int(m_workers.size()) + 1, originMs + i * settings.time("stagger", 70));
    }
    for (TimedCommand& command : m_commands) {
        command.atMs += originMs;
        command.untilMs += originMs;
    }
    std::optional<qint64> shiftUs;
    for (const QByteArrayList lines = scenario.capture.split('\n'); const QByteArray& line : lines) {
        const qsizetype space = line.indexOf(' ');
        if (space < 0)
            continue;
        const qint64 capturedUs = line.left(space).replace('.', "").toLongLong();
        shiftUs = shiftUs.value_or((originMs + scenario.captureStartMs) * 1000 - capturedUs);
        const qint64 timeUs = capturedUs + *shiftUs;
        if (!line.contains(" lua] ") || m_captured.isEmpty())
            m_captured.emplace_back(timeUs / 1000, QByteArray());
        QByteArray time = QByteArray::number(timeUs);
        m_captured.last().second += time.insert(time.size() - 6, '.') + line.mid(space) + '\n';
        m_endMs = timeUs / 1000;
    }
}

/// Performs one action that is due, if there is one.
QByteArray ModelWorkload::act()
{
    const qint64 nowMs = m_server.nowMs();
    m_out.wait(double(nowMs - m_out.nowMs()));
    if (!m_captured.isEmpty() && m_captured.first().first <= nowMs)
        return m_captured.takeFirst().second;
    const auto worker
        = std::ranges::find_if(m_workers, [nowMs](const ModelWorker& one) { return one.nextMs() <= nowMs; });
    const auto command
        = std::ranges::find_if(m_commands, [nowMs](const TimedCommand& one) { return one.atMs <= nowMs; });
    if (worker != m_workers.end()) {
        worker->act(m_server, m_out);
    } else if (command != m_commands.end()) {
        m_out.command(command->client, command->words);
        command->atMs += command->atMs + command->everyMs > command->untilMs ? never : command->everyMs;
    }
    return m_out.take();
}

void ModelWorkload::shutDown()
{
    m_workers.clear();
    m_captured.clear();
    m_endMs = m_server.nowMs() + never;

    const auto commandOf = [this](const QByteArrayList& words) {
        return TimedCommand { .atMs = m_server.nowMs(), .client = "127.0.0.1:2", .words = words };
    };
    m_commands = { commandOf({ "!info", "role:master" }) };
    for (const QByteArrayList keys = m_server.keys(); const QByteArray& key : keys)
        m_commands += commandOf({ "DEL", key });
}

void ModelWorkload::runUntil(qint64 untilMs, const std::function<void(const QByteArray&)>& observe)
{
    for (;;) {
        qint64 nextMs
            = std::min(m_server.nextExpiryMs(), m_captured.isEmpty() ? untilMs + 1 : m_captured.first().first);
        for (const ModelWorker& worker : m_workers)
            nextMs = std::min(nextMs, worker.nextMs());
        for (const TimedCommand& command : std::as_const(m_commands))
            nextMs = std::min(nextMs, command.atMs);
        m_server.advanceTo(std::min(nextMs, untilMs));
        if (nextMs > untilMs)
            break;
        observe({}); // the expiries
        observe(m_server.run(act()));
    }
    m_out.wait(double(untilMs - m_out.nowMs()));
    m_out.command("127.0.0.1:1", { "PING" }); // as a trace does, to advance the time of the stream
    observe(m_out.take());
}

} // namespace lockscope::replay
