// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracerequest.h"

namespace lockscope {

// The limits that protect a server from MONITOR. No I/O.

/// Derives the load from two INFO replies taken `interval` apart. The command rate leaves out `ownCommands`, which
/// Lockscope sent in between.
[[nodiscard]] TraceNodeLoad traceLoadOf(
    QByteArrayView infoBefore, QByteArrayView infoAfter, Milliseconds interval, qint64 ownCommands = 0);
/// Bytes left below maxmemory, or below the machine's memory without one; -1 if INFO does not say.
[[nodiscard]] qint64 traceFreeBytesOf(QByteArrayView info);
/// The hard limit for normal clients in a value of client-output-buffer-limit; 0 if unlimited, -1 if not found.
[[nodiscard]] qint64 normalBufferLimitOf(const QByteArray& setting);
/// Why a trace of this duration would endanger the server, in translated sentences.
[[nodiscard]] QStringList traceRisksOf(const TraceNodeLoad& load, Milliseconds duration);
/// The size of the MONITOR connection's output buffer at which a trace stops.
[[nodiscard]] qint64 traceBufferLimitOf(const TraceNodeLoad& load);

} // namespace lockscope
