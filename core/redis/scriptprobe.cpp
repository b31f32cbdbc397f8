// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/scriptprobe.h"

#include <algorithm>
#include <array>
#include <memory>

namespace lockscope {

bool isProvenScriptRefusal(const Error& error) { return error.specialCase == ErrorCase::ScriptsRefused; }

bool mayRejectScripts(const Error& error)
{
    static constexpr auto definedCodes = std::to_array<QByteArrayView>(
        { "ASK", "CROSSSLOT", "EXECABORT", "MISCONF", "MOVED", "NOSCRIPT", "WRONGTYPE" });
    return error.kind == ErrorKind::Server && !error.serverCode.isEmpty()
        && std::ranges::find(definedCodes, QByteArrayView(error.serverCode)) == definedCodes.end();
}

void probeScriptRefusal(
    Connection& connection, const QByteArray& key, const Error& error, UniqueFunction<void(Error)> handler)
{
    // A proxy that has lost its server rejects every command, and may have lost only the reply to the script. The reads
    // before and after the probe rule that out.
    struct Probe {
        Error error;
        UniqueFunction<void(Error)> handler;
        int awaited = 3;
        bool isRefusal = true;

        void take(bool supportsRefusal)
        {
            isRefusal = isRefusal && supportsRefusal;
            if (--awaited > 0)
                return;

            if (isRefusal)
                error.specialCase = ErrorCase::ScriptsRefused;
            handler(std::move(error));
        }
    };

    const auto probe = std::make_shared<Probe>(Probe { error, std::move(handler) });
    const auto takeRead = [probe](const Result<ReplyView>& reply) { probe->take(reply.has_value()); };
    connection.send({ "TYPE", key }, takeRead);
    connection.send({ "EVAL", "return 0", "1", key }, [probe](const Result<ReplyView>& reply) {
        probe->take(!reply && reply.error().serverCode == probe->error.serverCode);
    });
    connection.send({ "TYPE", key }, takeRead);
}

} // namespace lockscope
