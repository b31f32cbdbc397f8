// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "base/result.h"
#include "locks/status/serveridentity.h"
#include "recording/recordertroubles.h"

#include <optional>

// The protocol between `record --share` and `--recorder`. The recorder greets with `LOCKSCOPE-SHARE VERSION` and a line
// feed. The client then sends one JSON object per line, and receives one reply to each, in order: `ok LENGTH` or
// `error LENGTH`, a line feed, and that many bytes. No file name or command crosses the socket. Any thread.

namespace lockscope {

inline constexpr int shareProtocolVersion = 1;
inline constexpr qsizetype longestShareRequest = 32 * 1024; ///< bytes
inline constexpr qint64 longestShareRead = 256 * 1024; ///< bytes
inline constexpr qsizetype longestShareReply = 16 * 1024 * 1024; ///< bytes

struct ShareRequest {
    enum class Kind : quint8 {
        About, ///< RecorderAbout
        Head, ///< the recording's header and segment table; empty if there is no recording yet
        Read, ///< a part of the recording
        // These return a document in the format of its file, or nothing if there is none or the client has it.
        Incidents,
        Actions,
        Holds,
        Alerts,
        Silences,
        Silence, ///< adds or removes a silence; the only request that changes anything
    };
    Kind kind = Kind::About;
    int deployment = 0; ///< index into RecorderAbout::deployments
    qint64 offset = 0; ///< Read
    qint64 length = 0; ///< Read
    Silence silence {}; ///< Silence; only the difference between its times counts
    QByteArray knownDigest {}; ///< of the document that the client already has, which is then not sent again
};
/// For ShareRequest::knownDigest.
[[nodiscard]] QByteArray shareDigest(const QByteArray& document);

/// With its line feed.
[[nodiscard]] QByteArray encodeShareRequest(const ShareRequest& request);
/// Errors: Protocol, or Usage for an unacceptable silence.
[[nodiscard]] Result<ShareRequest> parseShareRequest(const QByteArray& line);

/// One deployment that a recorder watches. A value.
struct RecordedServers {
    QString name; ///< the addresses, as the recorder spells them
    QList<ServerIdentity> servers {}; ///< those that are reachable at present
    QList<qint32> databases {}; ///< empty: all
    bool evaluatesAlerts = false;
    QStringList rules {}; ///< the names of the alert rules
    RecorderTroubles troubles {}; ///< recorders of version 0.4.0 report none
};
struct RecorderAbout {
    qint64 nowMs = 0; ///< the recorder's wall clock
    QList<RecordedServers> deployments;
};
[[nodiscard]] QByteArray encodeRecorderAbout(const RecorderAbout& about);
/// The texts of the result are safe to print. Errors: Protocol.
[[nodiscard]] Result<RecorderAbout> parseRecorderAbout(const QByteArray& text);

/// A JSON object from a recorder, with the control characters of its texts escaped. Keys stay as they are, because
/// they are escaped when they are shown. Errors: Protocol.
[[nodiscard]] Result<QByteArray> printableDocument(const QByteArray& text);

[[nodiscard]] QByteArray shareGreeting();
/// What precedes the bytes of a reply.
[[nodiscard]] QByteArray shareReplyHeader(bool isOk, qsizetype length);
/// The error for anything from a recorder that breaks the protocol.
[[nodiscard]] std::unexpected<Error> malformedShareReply();

/// Splits what a recorder sends into replies. After an error, it must not be used again.
class ShareReplyReader {
public:
    struct Reply {
        bool isOk = false;
        QByteArray bytes;
    };

    void add(QByteArrayView bytes) { m_buffer += bytes; }
    /// No value: more bytes are needed. Errors: Protocol, or NotSupported for another protocol version.
    [[nodiscard]] Result<std::optional<Reply>> next();
    [[nodiscard]] bool isGreeted() const { return m_isGreeted; }

private:
    [[nodiscard]] Status readGreeting();

    QByteArray m_buffer;
    bool m_isGreeted = false;
};

} // namespace lockscope
