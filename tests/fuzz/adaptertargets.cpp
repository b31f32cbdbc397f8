// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/fuzztargets.h"

#include "lab/adapters/adapterprotocol.h"

#include <QJsonDocument>

namespace lockscope {

void fuzz::adapter(QByteArrayView bytes)
{
    const QByteArray line = bytes.toByteArray();
    const Result<AdapterReply> reply = parseAdapterReply(line);
    if (!reply)
        return require(reply.error().kind == ErrorKind::Adapter && !reply.error().detail.isEmpty(), "it says why");
    require(reply->id > 0 && reply->fence >= -1, "the numbers are in range");
    const QJsonDocument document = QJsonDocument::fromJson(line);
    require((reply->kind == AdapterReply::Kind::Yes) == document[u"ok"].toBool(), "only an explicit true is a grant");
    require((reply->kind == AdapterReply::Kind::Error) == document[u"error"].isString(), "an error stays unknown");
}

} // namespace lockscope
