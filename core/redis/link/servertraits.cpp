// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/servertraits.h"

namespace lockscope {

ServerTraits ServerTraits::of(const QByteArray& flavour, const QByteArray& version, const QByteArray& mode)
{
    return { flavour, QVersionNumber::fromString(QLatin1StringView(version)), mode };
}

ServerTraits ServerTraits::fromHello(ReplyView reply)
{
    const auto field = [&reply](QByteArrayView name) {
        for (qsizetype i = 0; reply.isArray() && i + 1 < reply.size(); i += 2) {
            if (reply.at(i).bytes() == name)
                return reply.at(i + 1).toByteArray();
        }
        return QByteArray();
    };
    return of(field("server"), field("version"), field("mode"));
}

bool ServerTraits::isNoTouchSafe() const
{
    if (mode == "standalone")
        return version >= QVersionNumber(7, 2);
    return mode == "cluster" && version >= (flavour == "redis" ? QVersionNumber(8, 4) : QVersionNumber(9));
}

} // namespace lockscope
