// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "base/text/jsonwriter.h"

#include <QJsonObject>

namespace lockscope {

/// As hooks get it and `alerts --json` prints it: `rule state since key_count keys holder cause evidence server
/// silenced`, and more.
void writeNotice(JsonWriter& json, const Notice& notice);
/// The same as one compact document without a line end.
[[nodiscard]] QByteArray noticeToJson(const Notice& notice);
/// What that tells; LockIds do not outlive a watch.
[[nodiscard]] Notice noticeFromJson(const QJsonObject& json);

void writeSilence(JsonWriter& json, const Silence& silence);
[[nodiscard]] Silence silenceFromJson(const QJsonObject& json);

/// RFC 3339 in UTC with milliseconds; 0 is null.
void writeMoment(JsonWriter& json, QByteArrayView name, qint64 ms);
[[nodiscard]] qint64 momentFromJson(const QJsonValue& value); ///< 0: none

} // namespace lockscope
