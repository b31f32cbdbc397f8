// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/guards/tracesafety.h"

#include "redis/serverfacts.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace lockscope {

namespace {

struct TraceSafetyText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

constexpr qint64 traceMebibyte = qint64(1024) * 1024;
constexpr qint64 mostTracedCommandsPerSecond = 100'000;
constexpr int mostTracedCpuPercent = 70;
constexpr int mostProjectedCpuPercent = 90;
// What MONITOR adds on Redis 7.0, the most expensive version.
constexpr double monitorSecondsPerCommand = 5e-6;
constexpr double monitorSecondsPerByte = 65e-9;
/// The memory must hold the stream for this long beyond the trace, in case the reader freezes and cannot disconnect.
constexpr qint64 frozenReaderSeconds = 60;

double infoCpuSeconds(QByteArrayView info)
{
    // I/O threads and background jobs do not delay commands.
    const bool hasMainThread = !infoField(info, "used_cpu_user_main_thread").isEmpty();
    return infoField(info, hasMainThread ? "used_cpu_user_main_thread" : "used_cpu_user").toDouble()
        + infoField(info, hasMainThread ? "used_cpu_sys_main_thread" : "used_cpu_sys").toDouble();
}

qint64 unguardedTraceReserve(const TraceNodeLoad& load, Milliseconds duration)
{
    const qint64 needed
        = std::max(leastTraceHeadroom, monitorBytesPerSecond(load) * (duration.count() / 1000 + frozenReaderSeconds));
    return load.bufferLimitBytes > 0 ? std::min(needed, 2 * load.bufferLimitBytes) : needed;
}

} // namespace

qint64 monitorBytesPerSecond(const TraceNodeLoad& load)
{
    // A line has a header of about 45 bytes, and escaping enlarges binary values.
    return 45 * std::max<qint64>(load.commandsPerSecond, 0) + 2 * std::max<qint64>(load.inputBytesPerSecond, 0);
}

qint64 traceFreeBytesOf(QByteArrayView info)
{
    const qint64 used = infoNumber(info, "used_memory");
    const qint64 limit = infoNumber(info, "maxmemory");
    const qint64 total = limit > 0 ? limit : infoNumber(info, "total_system_memory");
    if (used < 0 || total <= 0)
        return -1;
    const qint64 counted = limit > 0 ? used - infoNumber(info, "mem_not_counted_for_evict", 0) : used;
    return std::max<qint64>(total - counted, 0);
}

TraceNodeLoad traceLoadOf(
    QByteArrayView infoBefore, QByteArrayView infoAfter, Milliseconds interval, qint64 ownCommands, qint64 ownBytes)
{
    const double seconds = double(std::max<qint64>(interval.count(), 1)) / 1000;
    const auto rate = [&](QByteArrayView counter) -> qint64 {
        const qint64 before = infoNumber(infoBefore, counter);
        const qint64 after = infoNumber(infoAfter, counter);
        return before < 0 || after < before ? -1 : qint64(std::min(double(after - before) / seconds, 1e15));
    };
    TraceNodeLoad load;
    load.commandsPerSecond = rate("total_commands_processed");
    if (load.commandsPerSecond > 0 && ownCommands > 0)
        load.commandsPerSecond = std::max<qint64>(load.commandsPerSecond - qint64(double(ownCommands) / seconds), 0);
    load.inputBytesPerSecond = rate("total_net_input_bytes");
    if (load.inputBytesPerSecond > 0 && ownBytes > 0)
        load.inputBytesPerSecond = std::max<qint64>(load.inputBytesPerSecond - qint64(double(ownBytes) / seconds), 0);
    if (const double used = infoCpuSeconds(infoAfter); used > 0)
        load.cpuPercent = int(std::clamp((used - infoCpuSeconds(infoBefore)) / seconds * 100, 0.0, 100.0));
    load.freeBytes = traceFreeBytesOf(infoAfter);
    load.memoryLimitBytes = infoNumber(infoAfter, "maxmemory", 0);
    load.clients = infoNumber(infoAfter, "connected_clients", 0);
    load.evictionPolicy = infoField(infoAfter, "maxmemory_policy");
    return load;
}

qint64 normalBufferLimitOf(const QByteArray& setting)
{
    const QList<QByteArray> words = setting.split(' ');
    const qsizetype normal = words.indexOf("normal");
    return normal < 0 || normal + 1 == words.size() ? -1 : words[normal + 1].toLongLong();
}

Milliseconds longestUnguardedTrace(const TraceNodeLoad& load)
{
    if (load.freeBytes < 0 || load.freeBytes >= unguardedTraceReserve(load, longestTraceDuration))
        return Milliseconds::max();
    if (load.freeBytes < unguardedTraceReserve(load, Milliseconds(0)))
        return Milliseconds(0);
    // The reserve counts whole seconds.
    return Milliseconds((load.freeBytes / monitorBytesPerSecond(load) - frozenReaderSeconds) * 1000 + 999);
}

QStringList traceCpuRisksOf(const TraceNodeLoad& load)
{
    QStringList risks;
    const double addedCpu = 100
        * (double(std::max<qint64>(load.commandsPerSecond, 0)) * monitorSecondsPerCommand
            + double(std::max<qint64>(load.inputBytesPerSecond, 0)) * monitorSecondsPerByte);
    if (load.cpuPercent >= mostTracedCpuPercent) {
        risks += TraceSafetyText::tr("%1 is already using %2% of a CPU core, and MONITOR would increase the load.")
                     .arg(load.node, QString::number(load.cpuPercent));
    } else if (load.commandsPerSecond >= mostTracedCommandsPerSecond
        || load.cpuPercent + addedCpu >= mostProjectedCpuPercent) {
        risks += TraceSafetyText::tr(
            "%1 receives %2 commands per second (%3/s of incoming traffic). MONITOR could saturate the server's CPU.")
                     .arg(load.node, QLocale().toString(load.commandsPerSecond),
                         QLocale().formattedDataSize(load.inputBytesPerSecond, 1));
    }
    return risks;
}

QStringList traceRisksOf(const TraceNodeLoad& load, Milliseconds duration)
{
    QStringList risks = traceCpuRisksOf(load);
    const qint64 needed = unguardedTraceReserve(load, duration);
    if (load.freeBytes >= 0 && load.freeBytes < needed) {
        risks += TraceSafetyText::tr("%1 has %2 of free memory, but may need to buffer %3 of output if the trace "
                                     "stalls. The server would then reject writes or evict keys, including locks.")
                     .arg(load.node, QLocale().formattedDataSize(load.freeBytes, 1),
                         QLocale().formattedDataSize(needed, 1));
    }
    return risks;
}

qint64 traceBufferLimitOf(const TraceNodeLoad& load)
{
    constexpr qint64 most = 16 * traceMebibyte;
    return load.freeBytes < 0 ? most : std::clamp(load.freeBytes / 4, traceMebibyte / 4, most);
}

} // namespace lockscope
