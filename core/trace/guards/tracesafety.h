// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracerequest.h"

namespace lockscope {

// The limits that protect a server from MONITOR. No I/O.

/// The free memory that covers a burst on a server that is quiet during the preflight.
inline constexpr qint64 leastTraceHeadroom = qint64(16) * 1024 * 1024;

/// Derives the load from two INFO replies taken `interval` apart. The rates leave out `ownCommands` and `ownBytes`,
/// which Lockscope sent in between.
[[nodiscard]] TraceNodeLoad traceLoadOf(QByteArrayView infoBefore, QByteArrayView infoAfter, Milliseconds interval,
    qint64 ownCommands = 0, qint64 ownBytes = 0);
/// A generous estimate of the MONITOR output at this load.
[[nodiscard]] qint64 monitorBytesPerSecond(const TraceNodeLoad& load);
/// Bytes left below maxmemory, or below the machine's memory without one; -1 if INFO does not say.
[[nodiscard]] qint64 traceFreeBytesOf(QByteArrayView info);
/// The hard limit for normal clients in a value of client-output-buffer-limit; 0 if unlimited, -1 if not found.
[[nodiscard]] qint64 normalBufferLimitOf(const QByteArray& setting);
/// The longest trace for which the free memory suffices even if the server cannot end it; may be 0.
[[nodiscard]] Milliseconds longestUnguardedTrace(const TraceNodeLoad& load);
/// Why any trace would overload the server's CPU, in translated sentences.
[[nodiscard]] QStringList traceCpuRisksOf(const TraceNodeLoad& load);
/// Why a trace of this duration would endanger a server that cannot end it, in translated sentences.
[[nodiscard]] QStringList traceRisksOf(const TraceNodeLoad& load, Milliseconds duration);
/// The size of the MONITOR connection's output buffer at which a trace stops.
[[nodiscard]] qint64 traceBufferLimitOf(const TraceNodeLoad& load);

} // namespace lockscope
