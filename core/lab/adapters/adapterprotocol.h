// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/strategy.h"
#include "redis/connectionuri.h"

namespace lockscope {

// The wire format of docs/reference/adapters.md: one JSON object per line in each direction. No I/O.

inline constexpr int adapterProtocolVersion = 1;
inline constexpr qsizetype longestAdapterLine = qsizetype(64) * 1024; ///< bytes

/// What an adapter process receives in its `init` request. A value.
struct AdapterSetup {
    QList<ConnectionSpec> servers; ///< plain TCP
    QByteArray prefix; ///< of every key that the adapter may write
    Milliseconds ttl { 0 };
    int client = 0;
};

/// An `acquire`, `extend` or `release`. A value.
struct AdapterRequest {
    LockPhase phase = LockPhase::Acquire;
    QByteArray key; ///< ASCII
    int thread = 0; ///< other than 0 only with the feature `threads`
    Milliseconds wait { 0 }; ///< how long `acquire` may block; other than 0 only with the feature `wait`
};

/// The optional features that the reply to `init` lists.
struct AdapterFeatures {
    bool canWait = false;
    bool hasThreads = false;
};

struct AdapterReply {
    enum class Kind : quint8 {
        Yes, ///< `"ok": true`
        No, ///< `"ok": false`
        Error, ///< `"error": "…"`: the outcome is unknown
    };
    qint64 id = 0;
    Kind kind = Kind::Error;
    QByteArray error;
    QByteArray name; ///< init: the library; may be empty
    QByteArray token; ///< acquire; may be empty
    qint64 fence = -1; ///< acquire; -1: none
    AdapterFeatures features; ///< init
};

/// `acquire`, `release` or `extend`.
[[nodiscard]] QLatin1StringView adapterOperationName(LockPhase phase);
/// One line, with its line feed. It contains the servers' passwords.
[[nodiscard]] QByteArray adapterInitRequest(qint64 id, const AdapterSetup& setup);
/// One line, with its line feed.
[[nodiscard]] QByteArray adapterLockRequest(qint64 id, const AdapterRequest& request, Milliseconds ttl);
/// Parses one line, without its line feed. Errors: Adapter; the detail explains the mistake without quoting the line.
[[nodiscard]] Result<AdapterReply> parseAdapterReply(const QByteArray& line);

} // namespace lockscope
